/** Which scripts and styles the browser requests, and when. */

import { gzipSync } from 'node:zlib';
import type { Page, Request } from '@playwright/test';
import { awaitKeyboard, expect, test } from '../fixtures.ts';

/** A regression guard, slightly above the size in docs/performance.md. */
const MAX_OVERVIEW_KB = 245;

/** With two round trips of 300 ms, this loads in less than 3 s at 50 kB/s. */
const MAX_READABLE_KB = 100;

// These options enable the optional parts of the overview.
test.use({ certificate: 'viewer', acting: true, plans: { prod: { members: 3, version: 'lxd-6' } } });

/** Opens a page until the network is idle. The returned list of script and style requests keeps growing. */
async function openUntilIdle(page: Page, path: string): Promise<readonly Request[]> {
  const requests: Request[] = [];
  page.on('request', (request) => {
    if (/\.(?:js|css)$/.test(request.url())) requests.push(request);
  });
  await page.goto(path);
  // The keyboard script loads on a timer, so it could otherwise escape the count.
  await awaitKeyboard(page);
  await page.waitForLoadState('networkidle');
  return requests;
}

const menuLink = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name });

test('a first visit to the overview stays within the size limit', async ({ board, page }) => {
  const requests = await openUntilIdle(page, '/');
  await expect(board.names).toHaveCount(3);
  const kilobytesOf = async (urls: readonly string[]): Promise<number> => {
    let bytes = 0;
    for (const url of urls) {
      const response = await page.request.get(url, { failOnStatusCode: true });
      bytes += gzipSync(await response.body(), { level: 9 }).length;
    }
    return bytes / 1000;
  };
  const urls = requests.map((request) => request.url());
  // The status is readable as soon as the document and its styles have loaded.
  expect(await kilobytesOf(['/', ...urls.filter((url) => url.endsWith('.css'))])).toBeLessThanOrEqual(
    MAX_READABLE_KB,
  );
  const totalKb = await kilobytesOf(urls);
  const files = requests.map((request) => new URL(request.url()).pathname).join(', ');
  process.stdout.write(`The overview loads ${totalKb.toFixed(1)} kB (gzip): ${files}\n`);
  // One import can bring back Zod or the problem registry, and either would fit in the limit's headroom.
  for (const url of urls)
    expect(
      (await (await page.request.get(url)).text()).match(/ZodObject|groups-failing/)?.[0],
      url,
    ).toBeUndefined();
  expect(totalKb).toBeGreaterThan(0);
  expect(totalKb).toBeLessThanOrEqual(MAX_OVERVIEW_KB);
});

for (const [path, chunks] of [
  ['members/node-1', ['MemberPage', 'OverviewTab', 'MemberOutlook', 'SilenceNote', 'shared', 'registry']],
  ['instances', ['InstancesPage', 'common', 'shared', 'registry']],
] as const)
  test(`a first visit to ${path} requests its scripts together`, async ({ page }) => {
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    const held: string[] = [];
    await page.route(/\/assets\/(?!index-).*\.js$/, async (route) => {
      held.push(
        route
          .request()
          .url()
          .replace(/.*\/(\w+)-.*/, '$1'),
      );
      await released;
      await route.continue();
    });
    await page.goto(`/clusters/prod/${path}`, { waitUntil: 'commit' });
    await expect.poll(() => held).toEqual(expect.arrayContaining([...chunks]));
    release();
    await awaitKeyboard(page);
  });

test("preloads a page's code on focus or hover of its link", { tag: '@slow' }, async ({ board, page }) => {
  for (const intent of ['focus', 'hover'] as const) {
    const requests = await openUntilIdle(page, '/');
    const isRequested = (): boolean => requests.some((request) => request.url().includes('/TimelinePage-'));
    await expect(board.header).toContainText('live');
    expect(isRequested(), intent).toBe(false);
    await menuLink(page, 'Timeline')[intent]();
    await expect.poll(isRequested, intent).toBe(true);
  }
});

test.describe('while the proxy is unreachable', { tag: '@slow' }, () => {
  test.use({ failedRequestsExpected: true });

  test('pages report the outage without more code, and a hovered link opens afterward', async ({
    board,
    newVisitor,
    page,
    rollcall,
  }) => {
    const wall = await newVisitor();
    const requests = [
      await openUntilIdle(page, '/clusters/prod'),
      await openUntilIdle(wall.page, '/wall/prod'),
    ];
    const counts = requests.map(({ length }) => length);
    await rollcall.kill();
    for (const each of [board, wall]) {
      await expect(each.page).toHaveTitle(/Unknown/);
      await expect(each.page.getByRole('main')).toContainText('cannot reach Rollcall');
    }
    expect(requests.map(({ length }) => length)).toEqual(counts);

    await menuLink(page, 'Timeline').hover();
    await rollcall.start();
    await expect(board.verdict).not.toContainText('cannot reach Rollcall');
    await menuLink(page, 'Timeline').click();
    await expect(board.title).toHaveText('Timeline');
  });

  test('a banner whose code failed to load shows its own error, and the page stays', async ({
    browser,
    rollcall,
  }) => {
    // This page is not checked for errors, because the router logs the failed import.
    const page = await browser.newPage();
    await openUntilIdle(page, `${rollcall.url}/clusters/prod`);
    await page.route('**/assets/HistoryBanner-*.js', (route) => route.abort());
    await page.evaluate(
      `history.pushState(null, '', '?at=2026-01-01T12:00:00Z'); dispatchEvent(new PopStateEvent('popstate'))`,
    );
    await expect(page.getByRole('alert')).toContainText('This page shows an earlier time');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('No data for this time');
    await page.unrouteAll();
    await page.reload();
    await expect(page.getByRole('region', { name: 'Selected time' })).toBeVisible();
  });

  test('a page whose code failed to load opens with "Try again"', async ({ board, page }) => {
    await openUntilIdle(page, '/');
    await page.route('**/assets/TimelinePage-*.js', (route) => route.abort());
    await menuLink(page, 'Timeline').click();
    await expect(board.title).toHaveText('This page could not be loaded');
    await page.unrouteAll();
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(board.title).toHaveText('Timeline');
  });
});
