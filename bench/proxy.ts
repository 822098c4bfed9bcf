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
import { inScope } from './harness/scope.ts';

/** Budgets are in MiB for memory, and in percent of one core for CPU with no viewers. */
const SCENARIOS = [
  { name: '3 members', members: 3, max: { memory: 180, cpu: 1.5 } },
  { name: '200 members', members: 200, max: { memory: 280, cpu: 17 } },
  { name: '200 members, 12,000 instances', members: 200, instances: 12_000 },
  { name: '1,000 members', members: 1000, max: { memory: 590, cpu: 84 } },
] as const;
type ScenarioName = (typeof SCENARIOS)[number]['name'];
/** The scenarios of a batch share one core. The largest can need most of it, so it runs alone. */
const BATCHES = [SCENARIOS.slice(0, -1), SCENARIOS.slice(-1)];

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
            115,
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
  async measure(minutes, _scope, progress): Promise<BenchmarkResults> {
    const results = new Map<ScenarioName, ScenarioResult>();
    for (const batch of BATCHES)
      await inScope(async (scope) => {
        progress(batch.map(({ name }) => name).join('; '));
        const measurements = batch.map(async (scenario) => {
          const instances = 'instances' in scenario ? scenario.instances : undefined;
          const upstream = await startSimulated(scope, scenario.members, instances);
          const result = await measure(await startRollcall(scope, upstream), minutes * 60_000, instances);
          return [scenario.name, result] as const;
        });
        for (const [name, result] of await Promise.all(measurements)) results.set(name, result);
      });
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
        `Each simulated cluster has its own proxy. It is measured after one minute. Memory is the peak resident size, ` +
          `sampled once a second. The viewers are ${VIEWERS} compressed streams.`,
      ],
    };
  },
});
