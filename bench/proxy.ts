/** Measures what an idle Rollcall costs its host and a simulated cluster. */

import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS } from '../proxy/core/domain/time.ts';
import { requestsSent, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { compared } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import type { BenchmarkResults, BudgetCheck } from './harness/report.ts';
import { runRounds } from './harness/rounds.ts';
import { type Scope, inScope } from './harness/scope.ts';
import { meanOf } from './harness/statistics.ts';

/** `maxRatio` caps memory and CPU more strictly, because small clusters often run Rollcall on a member. */
const SIZES = [
  { label: '3 members', members: 3, instances: 15, maxRatio: 1.05 },
  { label: '200 members, 4,000 instances', members: 200, instances: 4000 },
];
type Size = (typeof SIZES)[number];
const UNITS = { memory: 'MiB', CPU: '% of a core', requests: 'per s' } as const;
type Costs = Record<keyof typeof UNITS, number>;

async function measureCosts(scope: Scope, { members, instances }: Size, checkout: string): Promise<Costs> {
  const rollcall = await startRollcall(scope, await startSimulated(scope, members, instances), { checkout });
  // A page loads the renderer. In the first minute, connections are opened and the long lists are read.
  await (await fetch(`${rollcall.url}/clusters/${rollcall.key}`)).text();
  await sleep(MINUTE_MS);
  const sentBefore = await requestsSent(rollcall);
  const [startMs, startCpuS] = [performance.now(), rollcall.cpuSeconds()];
  const sizes: number[] = [];
  for (; performance.now() < startMs + MINUTE_MS; await sleep(1000)) sizes.push(rollcall.residentBytes());
  const seconds = (performance.now() - startMs) / 1000;
  return {
    memory: meanOf(sizes) / 2 ** 20,
    CPU: (100 * (rollcall.cpuSeconds() - startCpuS)) / seconds,
    requests: ((await requestsSent(rollcall)) - sentBefore) / seconds,
  };
}

await runBenchmark({
  name: 'proxy',
  summary: 'Memory, CPU and requests in the second minute after a start, without viewers.',
  option: ['rounds', 3],
  async measure(rounds, _scope, progress): Promise<BenchmarkResults> {
    const only = process.env['MEMBERS'];
    const sizes = SIZES.filter(({ members }) => !only || String(members) === only);
    if (sizes.length === 0)
      throw new RangeError(`MEMBERS=${only}: expected ${SIZES.map(({ members }) => members).join(' or ')}`);
    const checkouts = prepareCheckouts();
    const budgets: BudgetCheck[] = [];
    // One size at a time, because the large cluster would add noise to the small one.
    for (const size of sizes) {
      progress(size.label);
      const samples: Record<Version, Costs[]> = { baseline: [], current: [] };
      const comparisons = await runRounds(rounds, progress, async () => {
        await inScope((scope) =>
          Promise.all(
            VERSIONS.map(async (version) =>
              samples[version].push(await measureCosts(scope, size, checkouts[version])),
            ),
          ),
        );
        return (['memory', 'CPU', 'requests'] as const).map((cost) =>
          compared(
            `${size.label}: ${cost}`,
            UNITS[cost],
            (version) => samples[version].map((each) => each[cost]),
            cost === 'requests' ? undefined : size.maxRatio,
          ),
        );
      });
      budgets.push(...comparisons);
    }
    return { budgets, notes: ['Memory is the mean resident size, after one page has been rendered.'] };
  },
});
