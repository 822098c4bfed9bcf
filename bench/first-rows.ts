/** Measures the time from navigation start to the first painted member row. */

import type { Browser } from 'playwright';
import { newVisitor, openUntilRows, startBrowser } from './actors/browser.ts';
import { CLUSTER_KEY, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { compared } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import type { BenchmarkResults, BudgetCheck } from './harness/report.ts';
import { runRounds } from './harness/rounds.ts';
import { inScope } from './harness/scope.ts';

const OVERVIEW = `/clusters/${CLUSTER_KEY}`;
const PAGES = [
  { label: 'overview', members: 3, path: OVERVIEW },
  { label: 'member page', members: 3, path: `${OVERVIEW}/members/node-1` },
  { label: 'wall', members: 3, path: `/wall/${CLUSTER_KEY}` },
  { label: 'overview of 200 members', members: 200, path: OVERVIEW },
];

async function firstVisitMs(browser: Browser, url: string): Promise<number> {
  const visitor = await newVisitor(browser);
  const ms = await openUntilRows(visitor, url);
  await visitor.close();
  return ms;
}

await runBenchmark({
  name: 'first-rows',
  summary: 'Time from navigation start to the first painted member row in headless Chromium.',
  option: ['rounds', 12],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const checkouts = prepareCheckouts();
    const browser = await startBrowser(scope);
    const budgets: BudgetCheck[] = [];
    for (const { label, members, path } of PAGES)
      await inScope(async (own) => {
        const upstream = await startSimulated(own, members);
        const contenders = await Promise.all(
          VERSIONS.map(async (name) => {
            const { url } = await startRollcall(own, upstream, { checkout: checkouts[name] });
            return { name, measure: () => firstVisitMs(browser, url + path) };
          }),
        );
        progress(label);
        // The first visit is discarded, to exclude JIT compilation.
        for (const { measure } of contenders) await measure();
        const samples: Record<Version, number[]> = { baseline: [], current: [] };
        const comparisons = await runRounds(rounds, progress, async () => {
          for (const { name, measure } of contenders) samples[name].push(await measure());
          return [compared(`${label}: time to first row`, 'ms', (version) => samples[version])];
        });
        budgets.push(...comparisons);
      });
    return {
      budgets,
      notes: ['Each visit has a new profile. One browser serves all, so its startup is excluded.'],
    };
  },
});
