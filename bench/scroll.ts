/** Measures frame times while a live table of 1,000 members is scrolled. */
import type { Browser, Page } from 'playwright';
import { newVisitor, openUntilRows, startBrowser } from './actors/browser.ts';
import { startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { atMost } from './harness/budget.ts';
import { runBenchmark } from './harness/command.ts';
import { figure, percent } from './harness/format.ts';
import { frameFigures } from './harness/frames.ts';
import type { BenchmarkResults } from './harness/report.ts';
import { interleave } from './harness/rounds.ts';
import { servePlainPage } from './page/plain-page.ts';
import { type ScrollFindings, scrollMembers } from './page/scroll.ts';

const MEMBERS = 1000;
const SCROLL = { forMs: 10_000, pxPerSecond: 4000 };
/** The browser reports only tasks that take longer. */
const LONG_TASK_MS = 50;
const MAX_TASK_MS = 650;

type ScrollSample = ScrollFindings & { heapBefore: number; heapAfter: number };

/** Returns the heap size in bytes after garbage collection. */
async function usedHeap(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize;
}

/** Matches once the virtualized rows have replaced the server-rendered rows. */
const STARTED = 'tbody[style]';

/** Waits for the `after` selector before scrolling. */
async function scroll(browser: Browser, url: string, after = 'tbody'): Promise<ScrollSample> {
  const visitor = await newVisitor(browser);
  const { page } = await openUntilRows(visitor, url);
  await page.waitForSelector(after);
  const heapBefore = await usedHeap(page);
  const findings = await page.evaluate(scrollMembers, SCROLL);
  const heapAfter = await usedHeap(page);
  await visitor.close();
  if (findings.travelledPx === 0) throw new Error(`${url} could not be scrolled`);
  return { ...findings, heapBefore, heapAfter };
}

function rowOf(name: string, samples: readonly ScrollSample[]): string[] {
  const { p50, p95, max, dropped } = frameFigures(samples.flatMap(({ frames }) => frames));
  const longTasks = samples.flatMap((sample) => sample.longTasks);
  const per = (sum: number): string => figure(sum / samples.length);
  const mebibytes = (of: (sample: ScrollSample) => number): string =>
    per(samples.reduce((sum, each) => sum + of(each), 0) / 2 ** 20);
  return [
    name,
    figure(p50),
    figure(p95),
    figure(max),
    percent(dropped),
    per(longTasks.length),
    longTasks.length === 0 ? '–' : figure(Math.max(...longTasks)),
    per(samples.reduce((sum, { mutations }) => sum + mutations, 0)),
    mebibytes(({ heapBefore }) => heapBefore),
    mebibytes(({ heapBefore, heapAfter }) => heapAfter - heapBefore),
  ];
}

await runBenchmark({
  name: 'scroll',
  summary: `Frames, long tasks and memory while ${MEMBERS} members are scrolled for ${SCROLL.forMs / 1000} s, live.`,
  option: ['rounds', 2],
  async measure(rounds, scope, progress): Promise<BenchmarkResults> {
    const plainUrl = await servePlainPage(scope, MEMBERS);
    const rollcall = await startRollcall(scope, await startSimulated(scope, MEMBERS));
    const browser = await startBrowser(scope);
    const url = `${rollcall.url}/clusters/${rollcall.key}`;
    const scenarios = [
      { name: 'after hydration', measure: () => scroll(browser, url, STARTED) },
      { name: 'from first paint', measure: () => scroll(browser, url) },
    ];
    const samples = await interleave(
      [...scenarios, { name: 'plain page', measure: () => scroll(browser, plainUrl) }],
      rounds,
      progress,
    );
    return {
      budgets: scenarios.map(({ name }) => {
        const tasks = (samples.get(name) ?? []).flatMap(({ longTasks }) => longTasks);
        const metric = `longest task while ${figure(MEMBERS)} members are scrolled, ${name}`;
        return atMost(metric, Math.max(LONG_TASK_MS, ...tasks), MAX_TASK_MS, 'ms');
      }),
      tables: [
        {
          title: `${MEMBERS} members`,
          columns: [
            '',
            'frame p50, ms',
            'p95, ms',
            'longest, ms',
            'frames dropped',
            'tasks over 50 ms',
            'longest task, ms',
            'DOM mutations',
            'heap, MiB',
            'heap growth, MiB',
          ],
          rows: [...samples].map(([name, of]) => rowOf(name, of)),
        },
      ],
      series: [...samples].flatMap(([name, of]) => [
        { name: `${name}, frames`, unit: 'ms', samples: of.flatMap(({ frames }) => frames) },
        { name: `${name}, long tasks`, unit: 'ms', samples: of.flatMap(({ longTasks }) => longTasks) },
        {
          name: `${name}, heap growth`,
          unit: 'bytes',
          samples: of.map((each) => each.heapAfter - each.heapBefore),
        },
      ]),
      notes: [
        `${SCROLL.pxPerSecond} px/s down and up again; counts are per round of ${SCROLL.forMs / 1000} s. Chromium uses software rendering and shares its cores ` +
          'with the simulator and Rollcall. The static plain page is the baseline.',
        'The heap is measured after a forced garbage collection, before and after scrolling.',
      ],
    };
  },
});
