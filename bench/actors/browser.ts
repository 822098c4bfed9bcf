import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, type BrowserContext, chromium } from 'playwright';
import type { Scope } from '../harness/scope.ts';
import { reportCharts } from '../page/charts.ts';
import { reportFirstRow } from '../page/first-row.ts';
import { CHROMIUM } from './programs.ts';

const CHROMIUM_FLAGS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // Chromium otherwise rounds the heap size, which hides small growth.
  '--enable-precise-memory-info',
];
const PAINT_DEADLINE_MS = 30_000;
const BUILT_PAGE = join(import.meta.dirname, '../../dist/index.html');

function requireBuiltPage(): void {
  if (!existsSync(BUILT_PAGE)) throw new Error('the page is not built: npm run build');
}

export async function startBrowser(scope: Scope, flags: readonly string[] = []): Promise<Browser> {
  requireBuiltPage();
  // Chromium's sandbox does not work as root.
  const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  return scope.own(
    await chromium.launch({ executablePath: CHROMIUM, args: [...CHROMIUM_FLAGS, ...asRoot, ...flags] }),
  );
}

/** Creates a browser context with an empty cache and storage. */
export async function newVisitor(browser: Browser): Promise<BrowserContext> {
  const visitor = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  await visitor.addInitScript(reportFirstRow, FIRST_ROW);
  return visitor;
}

/**
 * Prefix of the console message from `reportFirstRow`. The content security policy does not restrict the
 * console.
 */
const FIRST_ROW = 'bench: first row painted, ms';
const CHARTS = 'bench: charts painted, ms';

async function reportedMs(visitor: BrowserContext, label: string): Promise<number> {
  const message = await visitor.waitForEvent('console', {
    predicate: (each) => each.text().startsWith(label),
    timeout: PAINT_DEADLINE_MS,
  });
  return Number(message.text().slice(label.length));
}

/** Opens the URL in an empty tab and measures the time from navigation start to the first painted row or title. */
export async function openUntilRows(visitor: BrowserContext, url: string): Promise<number> {
  const page = await visitor.newPage();
  const [ms] = await Promise.all([reportedMs(visitor, FIRST_ROW), page.goto(url, { waitUntil: 'commit' })]);
  return ms;
}

/** Opens an incident's page. Both times are in milliseconds since navigation start. */
export async function openUntilCharts(
  visitor: BrowserContext,
  url: string,
): Promise<{ title: number; charts: number }> {
  await visitor.addInitScript(reportCharts, CHARTS);
  const [charts, title] = await Promise.all([reportedMs(visitor, CHARTS), openUntilRows(visitor, url)]);
  return { title, charts };
}
