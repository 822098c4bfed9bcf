/** Runs this build next to another one, each with its own clusters. */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import { MINUTE_MS } from '../proxy/core/domain/time.ts';
import { type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { type Upstream, startSimulated } from './actors/upstream.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';

const SIZES = [
  { label: '3 members', members: 3, instances: 15 },
  { label: '10,000 instances', members: 50, instances: 10_000 },
];
const MAX_GROWTH_PERCENT = 20;
const COSTS = ['mean memory, MiB', 'CPU time, s', 'requests', 'CPU time of the simulator, s'] as const;

type Side = { upstream: Upstream; rollcall: RollcallActor };

/** Resolves to the values of `COSTS`. */
async function measureCosts({ upstream, rollcall }: Side, minutes: number): Promise<number[]> {
  const logUrl = `${upstream.controlUrl}/requests`;
  const [startMs, startCpuS, ownStartS] = [Date.now(), upstream.cpuSeconds(), rollcall.cpuSeconds()];
  const sizes: number[] = [];
  for (; Date.now() < startMs + minutes * MINUTE_MS; await sleep(1000))
    sizes.push(rollcall.residentBytes() / 2 ** 20);
  const cpuS = upstream.cpuSeconds() - startCpuS;
  const ownCpuS = rollcall.cpuSeconds() - ownStartS;
  const log = z.array(z.object({ atMs: z.number() })).parse(await (await fetch(logUrl)).json());
  const requests = log.filter(({ atMs }) => atMs >= startMs).length;
  if (requests === log.length)
    throw new Error("--minutes: the simulator's request log overflowed. Use fewer minutes.");
  return [sizes.reduce((sum, size) => sum + size) / sizes.length, ownCpuS, requests, cpuS];
}

await runBenchmark({
  name: 'compare',
  summary: 'Memory, CPU and cluster load, compared with the built checkout in $BASELINE.',
  option: ['minutes', 3],
  async measure(minutes, scope, progress): Promise<BenchmarkResults> {
    const baseline = process.env['BASELINE'];
    if (!baseline) throw new Error('BASELINE is not set. Set it to the directory of a built checkout.');
    const start = async (
      { members, instances }: (typeof SIZES)[number],
      checkout?: string,
    ): Promise<Side> => {
      const upstream = await startSimulated(scope, members, instances);
      return { upstream, rollcall: await startRollcall(scope, upstream, { checkout }) };
    };
    const sides = await Promise.all(SIZES.flatMap((size) => [start(size, resolve(baseline)), start(size)]));
    progress(`warming up for a minute, then measuring for ${minutes} minutes`);
    await sleep(MINUTE_MS);
    const costs = await Promise.all(sides.map((side) => measureCosts(side, minutes)));
    const budgets = SIZES.flatMap(({ label }, size) =>
      COSTS.map((metric, index) => {
        const [before, after] = costs.slice(2 * size);
        const [was, is] = [before?.[index] ?? NaN, after?.[index] ?? NaN];
        const percent = 100 * (is / was - 1);
        return {
          metric: `${label}: ${metric}`,
          budget: `at most ${MAX_GROWTH_PERCENT}% more`,
          measured: `${figure(was)} to ${figure(is)} (${percent.toFixed(1)}%)`,
          met: percent <= MAX_GROWTH_PERCENT,
        };
      }),
    );
    return { budgets, tables: [], series: [], notes: [] };
  },
});
