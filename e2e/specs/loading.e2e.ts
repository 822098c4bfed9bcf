/** Which scripts and styles the browser requests, and when. */
import { gzipSync } from 'node:zlib';
import type { Page, Request } from '@playwright/test';
import { awaitKeyboard, expect, test } from '../fixtures.ts';

/** A regression guard, about 15% above the size in docs/performance.md. */
const MAX_OVERVIEW_KB = 280;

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
  let totalKb = 0;
  for (const request of requests) {
    const response = await page.request.get(request.url(), { failOnStatusCode: true });
    totalKb += gzipSync(await response.body(), { level: 9 }).length / 1000;
  }
  const files = requests.map((request) => new URL(request.url()).pathname).join(', ');
  process.stdout.write(`The overview loads ${totalKb.toFixed(1)} kB (gzip): ${files}\n`);
  expect(totalKb).toBeGreaterThan(0);
  expect(totalKb).toBeLessThanOrEqual(MAX_OVERVIEW_KB);
});

for (const intent of ['hover', 'focus'] as const) {
  test(`preloads a page's code on ${intent} of its link`, { tag: '@slow' }, async ({ board, page }) => {
    const requests = await openUntilIdle(page, '/');
    const isRequested = (): boolean => requests.some((request) => request.url().includes('/timeline-'));
    await expect(board.header).toContainText('live');
    expect(isRequested()).toBe(false);
    await menuLink(page, 'Timeline')[intent]();
    await expect.poll(isRequested).toBe(true);
  });
}

test.describe('while the proxy is unreachable', { tag: '@slow' }, () => {
  test.use({ failedRequestsExpected: true });

  for (const path of ['/clusters/prod', '/wall/prod']) {
    test(`${path} reports the outage without loading more code`, async ({ board, page, rollcall }) => {
      const requests = await openUntilIdle(page, path);
      const { length } = requests;
      await rollcall.kill();
      await expect(page).toHaveTitle(/Unknown/);
      await expect(board.title).toContainText('cannot reach Rollcall');
      expect(requests).toHaveLength(length);
    });
  }

  test('a hovered link still opens after the proxy recovers', async ({ board, page, rollcall }) => {
    await openUntilIdle(page, '/');
    await rollcall.kill();
    await expect(board.staleBanner).toBeVisible();
    await menuLink(page, 'Timeline').hover();
    await rollcall.start();
    await expect(board.staleBanner).toBeHidden();
    await menuLink(page, 'Timeline').click();
    await expect(board.title).toHaveText('Timeline');
  });

  test('a page whose code failed to load opens with "Try again"', async ({ board, page }) => {
    await openUntilIdle(page, '/');
    await page.route('**/assets/timeline-*.js', (route) => route.abort());
    await menuLink(page, 'Timeline').click();
    await expect(board.title).toHaveText('This page could not be loaded');
    await page.unrouteAll();
    await page.getByRole('button', { name: 'Try again' }).click();
    await expect(board.title).toHaveText('Timeline');
  });
});
