/** Measures the time from navigation start to the first painted member row. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright';
import { goUntilRows, newVisitor, openUntilRows, startBrowser } from './actors/browser.ts';
import { type RollcallActor, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { type NetworkTotals, recordNetwork } from './actors/network.ts';
import { runBenchmark } from './harness/command.ts';
import { figure, withRange } from './harness/format.ts';
import type { BenchmarkResults, BudgetCheck } from './harness/report.ts';
import { interleaveAfterWarmUp } from './harness/rounds.ts';
import { inScope } from './harness/scope.ts';
import { median, ratios, spreadOf } from './harness/statistics.ts';
import { servePlainPage } from './page/plain-page.ts';

const FEW = 3;
const MANY = 1000;
const PAGES = {
  overview: (key: string) => `/clusters/${key}`,
  'member page': (key: string) => `/clusters/${key}/members/node-1`,
  wall: (key: string) => `/wall/${key}`,
} as const;
/** Maximum ratios: each page to the plain page, and the large cluster's overview to the small cluster's. */
const MAX_RATIO = { plain: 4, few: 2.4 } as const;
/** Requests made this soon after the first row count as part of the first load. */
const AFTER_ROWS_MS = 1500;

const KINDS = ['cold', 'warm'] as const;
/** Load times of the first and second visit, in milliseconds. */
type Visit = Record<(typeof KINDS)[number], number>;
type PageTimings = { name: string; visits: Visit[]; plain: Visit[] };

async function visit(browser: Browser, url: string): Promise<Visit> {
  const visitor = await newVisitor(browser);
  const cold = await openUntilRows(visitor, url);
  await cold.page.close();
  const warm = await openUntilRows(visitor, url);
  await visitor.close();
  return { cold: cold.ms, warm: warm.ms };
}

/** Uses a separate visit, because recording slows the page down. */
async function measureNetwork(browser: Browser, url: string): Promise<NetworkTotals> {
  const visitor = await newVisitor(browser);
  const page = await visitor.newPage();
  const readTotals = await recordNetwork(page);
  await goUntilRows(page, url);
  await sleep(AFTER_ROWS_MS);
  await visitor.close();
  return readTotals();
}

const timesPlain = ({ visits, plain }: PageTimings, kind: keyof Visit): number[] =>
  ratios(
    visits.map((each) => each[kind]),
    plain.map((each) => each[kind]),
  );

function checkBudgets(
  few: readonly PageTimings[],
  many: PageTimings,
  traffic: readonly NetworkTotals[],
): BudgetCheck[] {
  const [overview] = few;
  const [atRoot = 0, atCluster = 0] = traffic.map(({ requests }) => requests);
  const times = (metric: string, measured: number, max: number, baseline: string): BudgetCheck => ({
    metric: `${metric}: time to first row`,
    budget: `at most ${max} x ${baseline}`,
    measured: `${figure(measured)} x`,
    met: measured <= max,
  });
  return [
    ...few.flatMap((timings) =>
      KINDS.map((kind) =>
        times(`${timings.name}, ${kind}`, median(timesPlain(timings, kind)), MAX_RATIO.plain, 'a plain page'),
      ),
    ),
    ...KINDS.map((kind) => {
      const baseline = overview === undefined ? Number.NaN : median(timesPlain(overview, kind));
      const measured = median(timesPlain(many, kind)) / baseline;
      return times(`overview of ${figure(MANY)} members, ${kind}`, measured, MAX_RATIO.few, `that of ${FEW}`);
    }),
    {
      metric: 'requests to load `/`',
      budget: `at most ${atCluster}, as for the cluster page`,
      measured: String(atRoot),
      met: atRoot <= atCluster,
    },
  ];
}

await runBenchmark({
  name: 'first-rows',
  summary:
    'Time from navigation start to the first painted member row in headless Chromium, compared with a plain page.',
  option: ['rounds', 12],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const plainUrl = await servePlainPage(scope, FEW);
    const browser = await startBrowser(scope);

    const measure = async (
      { url, key }: RollcallActor,
      names: readonly (keyof typeof PAGES)[],
    ): Promise<PageTimings[]> => {
      const contenders = [
        ...names.map((name) => ({ name, measure: () => visit(browser, url + PAGES[name](key)) })),
        { name: 'plain page', measure: () => visit(browser, plainUrl) },
      ];
      const samples = [...(await interleaveAfterWarmUp(contenders, rounds, progress))];
      const plain = samples.at(-1)?.[1] ?? [];
      return samples.slice(0, -1).map(([name, visits]) => ({ name, visits, plain }));
    };
    const few = await inScope(async (own) => {
      const rollcall = await startRollcall(own, await startSimulated(own, FEW));
      const timings = await measure(rollcall, ['overview', 'member page', 'wall']);
      const traffic = [
        await measureNetwork(browser, rollcall.url),
        await measureNetwork(browser, rollcall.url + PAGES.overview(rollcall.key)),
      ];
      return { found: timings, wires: traffic };
    });
    const [many] = await inScope(async (own) =>
      measure(await startRollcall(own, await startSimulated(own, MANY)), ['overview']),
    );
    if (many === undefined) throw new Error('nothing was measured');

    const rows: PageTimings[] = [...few.found, { ...many, name: `overview, ${figure(MANY)} members` }];
    return {
      budgets: checkBudgets(few.found, many, few.wires),
      tables: [
        {
          title: 'Navigation to rows visible',
          columns: ['', 'cold, ms', 'warm, ms', 'cold, x plain page', 'warm, x plain page'],
          rows: rows.map((timings) => [
            timings.name,
            ...KINDS.map((kind) => withRange(spreadOf(timings.visits.map((each) => each[kind])))),
            ...KINDS.map((kind) => withRange(spreadOf(timesPlain(timings, kind)))),
          ]),
        },
      ],
      series: rows.flatMap(({ name, visits, plain }) =>
        KINDS.flatMap((kind) => [
          { name: `${name}, ${kind}`, unit: 'ms', samples: visits.map((each) => each[kind]) },
          {
            name: `plain page beside ${name}, ${kind}`,
            unit: 'ms',
            samples: plain.map((each) => each[kind]),
          },
        ]),
      ),
      notes: [
        `${rounds} interleaved rounds after one warm-up round. Each visit starts in an empty tab. Cold is the first visit with a new profile, and warm is the second. One ` +
          'browser serves all visits, so its startup time is excluded.',
        `The plain page has ${FEW} rows, and no script or style.`,
      ],
    };
  },
});
