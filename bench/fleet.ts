/** Measures Rollcall's CPU and memory usage with many clusters. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClustersResponse } from '../proxy/core/wire/api.ts';
import { type Actor, startActor } from './actors/actor.ts';
import { PROXY_ARGS } from './actors/rollcall.ts';
import { startViewers } from './actors/viewers.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import type { Scope } from './harness/scope.ts';
import { spreadOf } from './harness/statistics.ts';

/** Few enough to leave room on a slow core. A saturated core would hide a regression. */
const CLUSTERS = 25;
const MEMBERS = 10;
/**
 * Metrics are written and instances are polled once a minute, so a shorter window would be unrepresentative.
 */
const WINDOW_MS = 60_000;
/**
 * The result is the mean of these windows. A median would miss the certificate check, which runs every five
 * minutes.
 */
const WINDOWS = 5;
/** Excludes startup work, such as the first slow polls and JIT compilation. */
const SETTLE_MS = 120_000;
const SETTLED_DEADLINE_MS = 120_000;

/** `startMs` is the time until all clusters were OK, or until the deadline. */
type FleetProxy = Actor & { url: string; startMs: number };
/** `cpu` is a percentage of one core. */
type FleetSample = { cpu: number; residentMiB: number; clustersOk: number; failures: number };

async function startFleet(scope: Scope): Promise<FleetProxy> {
  const dir = await scope.directory();
  scope.own(
    await startActor({
      command: process.execPath,
      args: [join(import.meta.dirname, 'actors/fleet-process.ts'), dir, String(CLUSTERS), String(MEMBERS)],
      cores: 'load',
      ready: /The fleet is ready/,
    }),
  );
  const actor = scope.own(
    await startActor({
      command: process.execPath,
      args: PROXY_ARGS,
      cwd: dir,
      env: { ROLLCALL_LISTEN: '127.0.0.1:0', ROLLCALL_LOG_LEVEL: 'warn' },
      cores: 'server',
      ready: /\bRollcall .* (http:\/\/127\.0\.0\.1:\d+)\s/,
    }),
  );
  const [url, fromMs] = [actor.readyMatch[1] ?? '', Date.now()];
  // On an overloaded machine some clusters never become OK. The report shows how many did.
  while ((await countOk(url)) < CLUSTERS && Date.now() - fromMs < SETTLED_DEADLINE_MS) await sleep(500);
  const startMs = Date.now() - fromMs;
  await sleep(SETTLE_MS);
  return { ...actor, url, startMs };
}

async function countOk(url: string): Promise<number> {
  const { clusters } = ClustersResponse.parse(await (await fetch(`${url}/api/clusters`)).json());
  return clusters.filter(({ level }) => level === 'ok').length;
}

async function measure(rollcall: FleetProxy, count: number): Promise<FleetSample> {
  const viewers = await startViewers({ url: rollcall.url, key: 'cluster-1', count });
  const [cpuBefore, fromMs] = [rollcall.cpuSeconds(), performance.now()];
  await sleep(WINDOW_MS);
  const cpu = ((rollcall.cpuSeconds() - cpuBefore) / (performance.now() - fromMs)) * 100_000;
  const { failures } = await viewers.totals();
  await viewers.close();
  const residentMiB = rollcall.residentBytes() / 2 ** 20;
  return { cpu, residentMiB, clustersOk: await countOk(rollcall.url), failures };
}

const FIGURES: { name: string; unit: string; of(sample: FleetSample): number }[] = [
  { name: 'CPU of Rollcall, % of a core', unit: '%', of: ({ cpu }) => cpu },
  { name: 'memory of Rollcall, MiB', unit: 'MiB', of: ({ residentMiB }) => residentMiB },
  { name: 'clusters that are OK', unit: 'count', of: ({ clustersOk }) => clustersOk },
  { name: 'viewers disconnected', unit: 'count', of: ({ failures }) => failures },
];

/** Percentage of one core, with no viewers. */
const MAX_CPU_PERCENT = 30;

await runBenchmark({
  name: 'fleet',
  summary: `Memory and CPU usage of Rollcall for ${CLUSTERS} clusters of ${MEMBERS} members each, with and without viewers.`,
  option: ['viewers', 50],
  async measure(viewers, scope, progress): Promise<BenchmarkResults> {
    progress('starting the fleet');
    const rollcall = await startFleet(scope);
    const idle: FleetSample[] = [];
    progress('measuring with no viewer');
    while (idle.length < WINDOWS) idle.push(await measure(rollcall, 0));
    progress(`measuring with ${viewers} viewers`);
    const scenarios: [name: string, FleetSample[]][] = [
      ['0 viewers', idle],
      [`${viewers} viewers`, [await measure(rollcall, viewers)]],
    ];
    const { min, max } = spreadOf(idle.map(({ cpu }) => cpu));
    const mean = idle.reduce((sum, { cpu }) => sum + cpu, 0) / WINDOWS;
    const ok = Math.min(...idle.map(({ clustersOk }) => clustersOk));
    return {
      budgets: [
        {
          metric: `CPU with no viewers, ${CLUSTERS} clusters of ${MEMBERS} members`,
          budget: `at most ${MAX_CPU_PERCENT} % of a core`,
          measured: `${figure(mean)} % of a core; single minutes ${figure(min)} to ${figure(max)}${ok < CLUSTERS ? `, with ${ok} of them OK` : ''}`,
          met: mean <= MAX_CPU_PERCENT && ok === CLUSTERS,
        },
      ],
      tables: [
        {
          title: `${CLUSTERS} clusters of ${MEMBERS} members`,
          columns: ['', ...FIGURES.map(({ name }) => name)],
          rows: scenarios.flatMap(([name, samples]) =>
            samples.map((sample) => [name, ...FIGURES.map((each) => figure(each.of(sample)))]),
          ),
        },
      ],
      series: scenarios.flatMap(([name, samples]) =>
        FIGURES.map((each) => ({
          name: `${name}, ${each.name}`,
          unit: each.unit,
          samples: samples.map((sample) => each.of(sample)),
        })),
      ),
      notes: [
        `Time until all clusters were OK or the deadline passed: ${figure(rollcall.startMs / 1000)} s.`,
        `Windows of ${WINDOW_MS / 1000} s. Each viewer streams the cluster list and one cluster.`,
      ],
    };
  },
});
