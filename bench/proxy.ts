/** Measures what an idle Rollcall costs its host and a simulated cluster. */

import { setTimeout as sleep } from 'node:timers/promises';
import { MINUTE_MS } from '../proxy/core/domain/time.ts';
import { requestsSent, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { VERSIONS, prepareCheckouts } from './harness/baseline.ts';
import { compared } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { type Scope, inScope } from './harness/scope.ts';
import { meanOf } from './harness/statistics.ts';

const SIZES = [
  { label: '3 members', members: 3, instances: 15 },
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
    const checkouts = prepareCheckouts();
    const sides = SIZES.flatMap((size) =>
      VERSIONS.map((version) => ({ size, version, costs: [] as Costs[] })),
    );
    for (let round = 1; round <= rounds; round += 1) {
      progress(`round ${round} of ${rounds}`);
      await inScope((scope) =>
        Promise.all(
          sides.map(async ({ size, version, costs }) =>
            costs.push(await measureCosts(scope, size, checkouts[version])),
          ),
        ),
      );
    }
    const budgets = SIZES.flatMap((size) =>
      (['memory', 'CPU', 'requests'] as const).map((cost) =>
        compared(`${size.label}: ${cost}`, UNITS[cost], (version) =>
          sides.flatMap((side) =>
            side.size === size && side.version === version ? side.costs.map((each) => each[cost]) : [],
          ),
        ),
      ),
    );
    return { budgets, notes: ['Memory is the mean resident size, after one page has been rendered.'] };
  },
});
