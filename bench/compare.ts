/** Runs this build next to another one, each with its own cluster of 10,000 instances. */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod/mini';
import { MINUTE_MS } from '../proxy/domain/time.ts';
import { type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { type Upstream, startSimulated } from './actors/upstream.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';

const MEMBERS = 50;
const INSTANCES = 10_000;
const MAX_GROWTH_PERCENT = 20;
const COSTS = ['mean memory, MiB', 'requests', 'CPU time of the simulator, s'] as const;

type Side = { upstream: Upstream; rollcall: RollcallActor };

/** Resolves to the values of `COSTS`. */
async function measureCosts({ upstream, rollcall }: Side, minutes: number): Promise<number[]> {
  const logUrl = `${upstream.controlUrl}/requests`;
  const [startMs, startCpuS] = [Date.now(), upstream.cpuSeconds()];
  const sizes: number[] = [];
  for (; Date.now() < startMs + minutes * MINUTE_MS; await sleep(1000))
    sizes.push(rollcall.residentBytes() / 2 ** 20);
  const cpuS = upstream.cpuSeconds() - startCpuS;
  const log = z.array(z.object({ atMs: z.number() })).parse(await (await fetch(logUrl)).json());
  const requests = log.filter(({ atMs }) => atMs >= startMs).length;
  if (requests === log.length)
    throw new Error("--minutes: the simulator's request log overflowed. Use fewer minutes.");
  return [sizes.reduce((sum, size) => sum + size) / sizes.length, requests, cpuS];
}

await runBenchmark({
  name: 'compare',
  summary: 'Memory and cluster load at 10,000 instances, compared with the built checkout in $BASELINE.',
  option: ['minutes', 3],
  async measure(minutes, scope, progress): Promise<BenchmarkResults> {
    const baseline = process.env['BASELINE'];
    if (!baseline) throw new Error('BASELINE is not set. Set it to the directory of a built checkout.');
    const start = async (checkout?: string): Promise<Side> => {
      const upstream = await startSimulated(scope, MEMBERS, INSTANCES);
      return { upstream, rollcall: await startRollcall(scope, upstream, { checkout }) };
    };
    const sides = await Promise.all([start(resolve(baseline)), start()]);
    progress(`warming up for a minute, then measuring for ${minutes} minutes`);
    await sleep(MINUTE_MS);
    const [before, after] = await Promise.all(sides.map((side) => measureCosts(side, minutes)));
    const budgets = COSTS.map((metric, index) => {
      const [was, is] = [before?.[index] ?? NaN, after?.[index] ?? NaN];
      const percent = 100 * (is / was - 1);
      return {
        metric,
        budget: `at most ${MAX_GROWTH_PERCENT}% more`,
        measured: `${figure(was)} to ${figure(is)} (${percent.toFixed(1)}%)`,
        met: percent <= MAX_GROWTH_PERCENT,
      };
    });
    return { budgets, tables: [], series: [], notes: [] };
  },
});
