/** Opens every page with an empty cache, and leaves it open. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Request } from 'playwright';
import { MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';
import { LAPTOP } from '#e2e/fixtures/long-names.ts';
import { startBrowser } from '../actors/browser.ts';
import { startMeter } from '../actors/meter.ts';
import { type Scope, inScope } from '../harness/scope.ts';
import type { Omission, Part, Visit } from './part.ts';
import { fillPath } from './paths.ts';
import { type TimedRequest, requestsInSequence } from './sequence.ts';
import { CHECKOUT } from './target.ts';

/** A test of the web app keeps this list equal to its route table. */
const ROUTES = join(CHECKOUT, 'e2e/browsers/routes.txt');
/** Each has its own renderer process and meter. Many more would saturate two cores, which delays their updates. */
const PAGES_AT_ONCE = 18;
/** Without a delay, requests that do not depend on each other would often not overlap. */
const LATENCY_MS = 100;
/** A page has loaded when it has had no request in flight for this long. */
const QUIET_MS = SECOND_MS;
const LOAD_DEADLINE_MS = MINUTE_MS;

type Totals = { atMs: number; cpuS: number; bytes: number; requests: number };
type OpenPage = { name: string; errors: string[]; firstVisit: Visit; totals(): Promise<Totals> };

/** Runs in the browser. Resource Timing starts a request before it waits for a free connection. */
const readTimings = (): TimedRequest[] =>
  performance
    .getEntries()
    .flatMap((each) =>
      each instanceof PerformanceResourceTiming ? { startMs: each.startTime, endMs: each.responseEnd } : [],
    );

async function open(scope: Scope, browser: Browser, name: string, url: URL): Promise<OpenPage> {
  const meter = await startMeter(scope, url, LATENCY_MS);
  const page = scope.own(await browser.newPage({ viewport: LAPTOP }));
  const errors: string[] = [];
  const inFlight = new Set<Request>();
  let [requests, lastEndMs] = [0, 0];
  const end = (request: Request): void => {
    if (inFlight.delete(request)) lastEndMs = performance.now();
  };
  page.on('request', (request) => {
    requests += 1;
    if (!request.url().includes('/api/stream')) inFlight.add(request);
  });
  page.on('requestfinished', end).on('requestfailed', end);
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('response', (response) => {
    if (response.status() >= 500) errors.push(`HTTP ${response.status()} from ${response.url()}`);
  });
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const totals = async (): Promise<Totals> => {
    const { metrics } = await session.send('Performance.getMetrics');
    const cpuS = metrics.find((each) => each.name === 'ProcessTime')?.value ?? NaN;
    return { atMs: performance.now(), cpuS, bytes: meter.receivedBytes(), requests };
  };

  const deadlineAtMs = performance.now() + LOAD_DEADLINE_MS;
  await page
    .goto(meter.origin + url.pathname, { timeout: LOAD_DEADLINE_MS })
    .catch((error: unknown) => errors.push(String(error).split('\n')[0] ?? ''));
  // The app sets the title when it has started. On a busy machine, that can follow a second without requests.
  while ((await page.title()) === 'Rollcall' && performance.now() < deadlineAtMs) await sleep(LATENCY_MS);
  lastEndMs = performance.now();
  const isLoading = (): boolean => inFlight.size > 0 || performance.now() - lastEndMs < QUIET_MS;
  while (isLoading() && performance.now() < deadlineAtMs) await sleep(LATENCY_MS);
  if (isLoading()) errors.push('it did not finish loading');
  const { cpuS, bytes } = await totals();
  const costs = {
    'load: CPU s': cpuS,
    'load: kB': bytes / 1000,
    'load: in sequence': requestsInSequence(await page.evaluate(readTimings)),
  };
  const { pathname } = new URL(page.url());
  const firstVisit = {
    name,
    costs,
    ...(pathname !== url.pathname && { remark: `redirects to ${pathname}` }),
  };
  return { name, errors, firstVisit, totals };
}

async function watch(
  { name, errors, firstVisit, totals }: OpenPage,
  minutes: number,
): Promise<Visit | Omission> {
  const before = await totals();
  await sleep(minutes * MINUTE_MS);
  const after = await totals();
  if (errors[0] !== undefined) return { name, reason: errors[0], isFailure: true };
  const perMinute = (key: keyof Totals): number =>
    ((after[key] - before[key]) * MINUTE_MS) / (after.atMs - before.atMs);
  const costs = {
    'kB/min': perMinute('bytes') / 1000,
    'requests/min': perMinute('requests'),
    'CPU s/min': perMinute('cpuS'),
  };
  return { ...firstVisit, costs: { ...costs, ...firstVisit.costs } };
}

export const pages: Part = {
  sortedBy: 'kB/min',
  async *visitAll({ target: { rollcall, names }, minutes, isSelected, progress }) {
    const reachable: { name: string; url: URL }[] = [];
    for (const name of (await readFile(ROUTES, 'utf8')).trim().split('\n').filter(isSelected)) {
      const filled = fillPath(name, names);
      if ('reason' in filled) yield { name, ...filled };
      else reachable.push({ name, url: new URL(filled.path, rollcall.url) });
    }
    for (let first = 0; first < reachable.length; first += PAGES_AT_ONCE) {
      const group = reachable.slice(first, first + PAGES_AT_ONCE);
      progress(`pages ${first + 1} to ${first + group.length} of ${reachable.length}`);
      yield* await inScope(async (scope) => {
        const browser = await startBrowser(scope);
        const opened = [];
        for (const { name, url } of group) opened.push(await open(scope, browser, name, url));
        return Promise.all(opened.map((each) => watch(each, minutes)));
      });
    }
  },
};
