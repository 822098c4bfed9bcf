/** Measures what the cluster's Usage page and a member's Usage and Storage tabs cost the proxy, with a month of usage. */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { HOUR_MS } from '#core/domain/time.ts';
import { CLUSTER_KEY, type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { SITE_MEMBER, startLargest } from './actors/simulated-site.ts';
import { startSimulated } from './actors/upstream.ts';
import { SHARING_MEMBER, writeUsageMonth } from './actors/usage-history.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { inScope } from './harness/scope.ts';
import { meanOf } from './harness/statistics.ts';

const CASES = [
  { title: "the cluster's usage", path: 'usage', maxCpuS: { day: 0.3, month: 3 } },
  { title: 'usage', path: `members/${SITE_MEMBER}/usage`, maxCpuS: { day: 0.3, month: 3 } },
  { title: 'a local pool', path: `members/${SITE_MEMBER}/storage`, maxCpuS: { day: 0.3, month: 3 } },
  // It has the instances of all 24 members. These are the measured times, with 15% headroom.
  { title: 'a shared pool', path: `members/${SHARING_MEMBER}/storage`, maxCpuS: { day: 0.48, month: 7.4 } },
] as const;
const MAX_WAIT_S = 0.2;
const PROBE_INTERVAL_MS = 100;

async function read({ url }: RollcallActor, path: string): Promise<void> {
  const response = await fetch(`${url}/api/clusters/${CLUSTER_KEY}/${path}`);
  const text = await response.text();
  if (!response.ok) throw new Error(`${path}: ${text}`);
}

async function cpuOf(rollcall: RollcallActor, path: string): Promise<number> {
  const beforeS = rollcall.cpuSeconds();
  await read(rollcall, path);
  return rollcall.cpuSeconds() - beforeS;
}

/** Notes come from the store, so such a request waits for both threads. */
async function longestWaitDuring(rollcall: RollcallActor, path: string): Promise<number> {
  const done = read(rollcall, path).then(() => true);
  let longestMs = 0;
  do {
    const startMs = performance.now();
    await read(rollcall, 'notes');
    longestMs = Math.max(longestMs, performance.now() - startMs);
  } while (!(await Promise.race([done, sleep(PROBE_INTERVAL_MS, false)])));
  return longestMs / 1000;
}

const budgetOf = (metric: string, seconds: number, maxS: number): BenchmarkResults['budgets'][number] => ({
  metric,
  budget: `at most ${maxS} s`,
  measured: `${figure(seconds)} s`,
  met: seconds <= maxS,
});

await runBenchmark({
  name: 'breakdown',
  summary: "CPU time of a member's usage and storage by instance, in a month of the site's largest cluster.",
  option: ['rounds', 5],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const checkout = join(import.meta.dirname, '..');
    const dataDir = await scope.directory();
    const endMs = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
    progress('writing the month');
    await inScope(async (own) => writeUsageMonth(dataDir, await startLargest(own), endMs));
    // Polling the whole site would add to the measured CPU time.
    const rollcall = await startRollcall(scope, await startSimulated(scope, 3), { checkout, dataDir });
    const budgets = [];
    for (const { title, path, maxCpuS } of CASES) {
      progress(title);
      const pathOf = (range: string): string =>
        `${path}?range=${range}&at=${new Date(endMs - 1000).toISOString()}`;
      budgets.push(
        budgetOf(
          `${title}: longest wait of another request`,
          await longestWaitDuring(rollcall, pathOf('month')),
          MAX_WAIT_S,
        ),
      );
      for (const range of ['day', 'month'] as const) {
        const cpuS = [];
        for (let round = 0; round < rounds; round += 1) cpuS.push(await cpuOf(rollcall, pathOf(range)));
        budgets.push(budgetOf(`${title}: CPU time for a ${range}`, meanOf(cpuS), maxCpuS[range]));
      }
    }
    return { budgets, notes: [] };
  },
});
