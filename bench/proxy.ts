/** Measures Rollcall's memory and CPU usage, with no viewers and with 50. */
import { setTimeout as sleep } from 'node:timers/promises';
import { InstancesResponse } from '../proxy/core/wire/detail.ts';
import { type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { startViewers } from './actors/viewers.ts';
import { atMost } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults, BudgetCheck } from './harness/report.ts';

/** Budgets are in MiB for memory, and in percent of one core for CPU with no viewers. */
const SCENARIOS = [
  { name: '3 members', members: 3, max: { memory: 158, cpu: 1 } },
  { name: '200 members', members: 200, max: { memory: 277, cpu: 5 } },
  { name: '200 members, 12,000 instances', members: 200, instances: 12_000 },
  // This one starts last, because its load on the shared core would delay the start of the others.
  { name: '1,000 members', members: 1000, max: { memory: 500, cpu: 15 } },
] as const;
type ScenarioName = (typeof SCENARIOS)[number]['name'];

const VIEWERS = 50;
/** Excludes the first minute, when connections are opened and the long lists are first read. */
const SETTLE_MS = 60_000;
const WITH_VIEWERS_MS = 45_000;

type ResourceUsage = {
  /** Peak resident memory in MiB, sampled once a second. */
  memory: number;
  /** Percentage of one core. */
  cpu: number;
};

async function watch({ cpuSeconds, residentBytes }: RollcallActor, forMs: number): Promise<ResourceUsage> {
  const [cpuBefore, fromMs] = [cpuSeconds(), performance.now()];
  let max = 0;
  while (performance.now() - fromMs < forMs) {
    await sleep(1000);
    max = Math.max(max, residentBytes());
  }
  const seconds = (performance.now() - fromMs) / 1000;
  return { memory: max / 2 ** 20, cpu: ((cpuSeconds() - cpuBefore) / seconds) * 100 };
}

type ScenarioResult = { idle: ResourceUsage; watched: ResourceUsage; bytesPerS: number };

async function requireInstances({ url, key }: RollcallActor, count: number): Promise<void> {
  const { value } = InstancesResponse.parse(
    await (await fetch(`${url}/api/clusters/${key}/instances`)).json(),
  );
  if (value?.length !== count)
    throw new Error(`Rollcall has read ${value?.length ?? 0} of ${count} instances`);
}

async function measure(rollcall: RollcallActor, idleMs: number, instances?: number): Promise<ScenarioResult> {
  // Request a page first, so that the measurement includes the server rendering bundle.
  await (await fetch(`${rollcall.url}/clusters/${rollcall.key}`)).text();
  await sleep(SETTLE_MS);
  const idle = await watch(rollcall, idleMs);
  const viewers = await startViewers({ url: rollcall.url, key: rollcall.key, count: VIEWERS });
  const before = await viewers.totals();
  const watched = await watch(rollcall, WITH_VIEWERS_MS);
  const after = await viewers.totals();
  await viewers.close();
  if (after.failures > 0) throw new Error(`${after.failures} streams were disconnected`);
  const bytes = (after.streamBytes - before.streamBytes) / VIEWERS;
  if (instances !== undefined) await requireInstances(rollcall, instances);
  return { idle, watched, bytesPerS: (bytes * 1000) / WITH_VIEWERS_MS };
}

function checkBudgets(results: ReadonlyMap<ScenarioName, ScenarioResult>): BudgetCheck[] {
  const sized = SCENARIOS.flatMap((scenario) => {
    const one = results.get(scenario.name);
    return 'max' in scenario && one !== undefined ? [{ ...scenario, ...one }] : [];
  });
  const [baseline, full] = [results.get('200 members'), results.get('200 members, 12,000 instances')];
  const large = results.get('1,000 members');
  return [
    ...sized.map(({ name, idle, max }) =>
      atMost(`memory of Rollcall, ${name}`, idle.memory, max.memory, 'MiB'),
    ),
    ...(baseline && full
      ? [
          atMost(
            'extra memory for 12,000 instances, 200 members',
            full.idle.memory - baseline.idle.memory,
            100,
            'MiB',
          ),
        ]
      : []),
    ...sized.map(({ name, idle, max }) =>
      atMost(`CPU with no viewers, ${name}`, idle.cpu, max.cpu, '% of a core'),
    ),
    ...sized.map(({ name, idle, watched }) =>
      atMost(`extra CPU for ${VIEWERS} viewers, ${name}`, watched.cpu - idle.cpu, 5, '% of a core'),
    ),
    ...(large
      ? [atMost('stream bandwidth per viewer, 1,000 members', large.bytesPerS / 1000, 15, 'kB/s')]
      : []),
  ];
}

await runBenchmark({
  name: 'proxy',
  summary: `Memory and CPU usage of Rollcall for several cluster sizes, with no viewers and with ${VIEWERS} viewers.`,
  option: ['minutes', 1],
  async measure(minutes, scope, progress): Promise<BenchmarkResults> {
    const pending: Promise<[ScenarioName, ScenarioResult] | null>[] = [];
    for (const { name, members, ...more } of SCENARIOS) {
      const skip = (error: unknown): null => {
        progress(`${name} was skipped: ${String(error)}`);
        return null;
      };
      progress(`starting with ${name}`);
      const instances = 'instances' in more ? more.instances : undefined;
      const rollcall = await startSimulated(scope, members, instances)
        .then((upstream) => startRollcall(scope, upstream))
        .catch(skip);
      if (rollcall !== null)
        pending.push(measure(rollcall, minutes * 60_000, instances).then((usage) => [name, usage], skip));
    }
    progress(`measuring all of them for ${figure(minutes + (SETTLE_MS + WITH_VIEWERS_MS) / 60_000)} minutes`);
    const results = new Map((await Promise.all(pending)).filter((each) => each !== null));
    if (results.size === 0) throw new Error('nothing was measured');
    return {
      budgets: checkBudgets(results),
      tables: [
        {
          title: 'Resource usage',
          columns: ['', 'memory, MiB', 'with viewers', 'CPU, % of a core', 'with viewers', 'stream, kB/s'],
          rows: [...results].map(([name, { idle, watched, bytesPerS }]) => [
            name,
            ...[idle.memory, watched.memory, idle.cpu, watched.cpu, bytesPerS / 1000].map(figure),
          ]),
        },
      ],
      series: [],
      notes: [
        `Each simulated cluster has its own proxy. All run concurrently and are measured after one minute. Memory is the peak resident size, ` +
          `sampled once a second. The viewers are ${VIEWERS} compressed streams.`,
      ],
    };
  },
});
