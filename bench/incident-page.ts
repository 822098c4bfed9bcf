/** Measures the time from navigation start to the title and the charts of an incident, in a year of incidents. */

import { cp } from 'node:fs/promises';
import type { Browser, BrowserContext } from 'playwright';
import { newVisitor, openUntilCharts, openUntilRows, startBrowser } from './actors/browser.ts';
import { INCIDENTS, SEARCH, writeIncidents } from './actors/incident-history.ts';
import { CLUSTER_KEY, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { withinRatio } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { runRounds } from './harness/rounds.ts';
import { inScope } from './harness/scope.ts';

/** Both are multiples of the time to the baseline's title. */
const MAX_RATIOS = { title: 1.1, charts: 2 };

type Sample = Record<'baseline' | 'title' | 'charts', number>;
type Opener<T> = (visitor: BrowserContext, url: string) => Promise<T>;

/** A search stores what each incident affected, which would otherwise happen during the rounds. */
async function storeImpacts(url: string): Promise<void> {
  const response = await fetch(url + SEARCH);
  if (!response.ok) throw new Error(`${url}: ${await response.text()}`);
}

/** The versions share a core, so a visit lasts until its server has finished the review. */
const visit = <T>(browser: Browser, url: string, open: Opener<T>): Promise<T> =>
  inScope(async (own) => {
    const visitor = own.own(await newVisitor(browser));
    const reviewed = visitor.waitForEvent('response', (response) => response.url().includes('/review?'));
    const [times] = await Promise.all([open(visitor, url), reviewed]);
    return times;
  });

await runBenchmark({
  name: 'incident-page',
  summary: `Time to the title and the charts of the latest of ${INCIDENTS} incidents in headless Chromium.`,
  option: ['rounds', 10],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const checkouts = prepareCheckouts();
    const upstream = await startSimulated(scope, 5);
    const template = await scope.directory();
    progress('writing the incidents');
    const id = await writeIncidents(template, CLUSTER_KEY, INCIDENTS);
    progress('storing their impact');
    await inScope(async (own) => {
      const { url } = await startRollcall(own, upstream, { dataDir: template, checkout: checkouts.baseline });
      await storeImpacts(url);
    });
    const pages: Record<Version, string> = { baseline: '', current: '' };
    for (const name of VERSIONS) {
      const dataDir = await scope.directory();
      await cp(template, dataDir, { recursive: true });
      const { url } = await startRollcall(scope, upstream, { dataDir, checkout: checkouts[name] });
      // A later version can derive the impacts again.
      await storeImpacts(url);
      pages[name] = `${url}/incidents/${id}`;
    }
    const browser = await startBrowser(scope);
    const measureRound = async (): Promise<Sample> => ({
      baseline: await visit(browser, pages.baseline, openUntilRows),
      ...(await visit(browser, pages.current, openUntilCharts)),
    });
    // The first visit is discarded, to exclude JIT compilation.
    await measureRound();
    const samples: Sample[] = [];
    const budgets = await runRounds(rounds, progress, async () => {
      samples.push(await measureRound());
      return (['title', 'charts'] as const).map((part) =>
        withinRatio(
          `time to the incident's ${part}`,
          'ms',
          (version) => samples.map((each) => each[version === 'baseline' ? version : part]),
          MAX_RATIOS[part],
        ),
      );
    });
    return { budgets, notes: ["Both budgets refer to the baseline's title. Each visit has a new profile."] };
  },
});
