/** What a page does while a response takes long or is lost. */

import type { Page, Route } from '@playwright/test';
import { expect, test } from '../fixtures.ts';

test.use({ failedRequestsExpected: true });

const USAGE = /\/api\/clusters\/prod\/usage\?/;
/** A request is repeated after 10 s. */
const REPEATED = { timeout: 30_000 };

const noticeOf = (page: Page) => page.getByRole('status').filter({ hasText: 'Waiting for Rollcall' });

/** Holds the matching requests before they reach Rollcall. */
async function hold(page: Page, url: RegExp): Promise<Route[]> {
  const held: Route[] = [];
  await page.route(url, (route) => void held.push(route));
  return held;
}

for (const [title, attempt] of [
  ['waits for a late response, and says so', 0],
  ['recovers from a connection that drops a request silently', 1],
] as const)
  test(`a page ${title}`, { tag: '@slow' }, async ({ page }) => {
    const held = await hold(page, USAGE);
    await page.goto('/clusters/prod/usage?range=30d');
    await expect.poll(() => held.length, REPEATED).toBe(2);
    await expect(noticeOf(page)).toBeVisible();
    await expect(page.getByText('cannot reach Rollcall')).toHaveCount(0);

    const response = page.waitForResponse(USAGE);
    await held[attempt]?.continue();
    expect((await response).ok()).toBe(true);
    await expect(noticeOf(page)).toBeHidden();
    await expect(page.getByText('Failed to load')).toHaveCount(0);
  });

test('a page that cannot render without a late response waits for it', { tag: '@slow' }, async ({ page }) => {
  const held = await hold(page, /\/api\/clusters\/prod(\?|$)/);
  await page.goto('/clusters/prod/timeline');
  await expect.poll(() => held.length, REPEATED).toBe(2);
  await expect(noticeOf(page)).toBeVisible();
  await held[0]?.continue();
  await expect(page).toHaveTitle(/Timeline/);
  await expect(noticeOf(page)).toBeHidden();
});

test('a page stops waiting when Rollcall hangs', { tag: '@slow' }, async ({ page, rollcall }) => {
  await hold(page, USAGE);
  await page.goto('/clusters/prod/usage?range=30d');
  await expect(noticeOf(page)).toBeVisible(REPEATED);
  rollcall.freeze();
  await expect(page.getByText('Failed to load: This page cannot reach Rollcall.')).toBeVisible(REPEATED);
  await expect(noticeOf(page)).toBeHidden();
  rollcall.thaw();
});
