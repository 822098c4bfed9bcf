import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, type BrowserContext, chromium } from 'playwright';
import type { Scope } from '../harness/scope.ts';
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
const FIRST_ROW_DEADLINE_MS = 30_000;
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

/** Opens the URL in an empty tab and measures the time from navigation start to the first painted member row. */
export async function openUntilRows(visitor: BrowserContext, url: string): Promise<number> {
  const page = await visitor.newPage();
  const painted = page.waitForEvent('console', {
    predicate: (message) => message.text().startsWith(FIRST_ROW),
    timeout: FIRST_ROW_DEADLINE_MS,
  });
  const [message] = await Promise.all([painted, page.goto(url, { waitUntil: 'commit' })]);
  return Number(message.text().slice(FIRST_ROW.length));
}
