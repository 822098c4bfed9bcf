/** The selected time and the time zone, across pages. */

import type { Page } from '@playwright/test';
import { awaitKeyboard, expect, expectAccessible, pressAll, test } from '../fixtures.ts';
import { waitUntilHealthy } from '../fixtures/healthy.ts';
import { waitForIncident } from '../fixtures/incident-review.ts';
import { chooseDisplay } from '../fixtures/user-menu.ts';

test.use({
  failedRequestsExpected: true,
  plans: { prod: { members: 3, speed: 10 } },
  settings: { timeZone: 'Asia/Tokyo', alerts: { after: '1s' } },
});

const PAST = '/clusters/prod?at=2026-07-01T12:00:00Z';

const bannerOf = (page: Page) => page.getByRole('region', { name: 'Selected time' });
const timeIn = (page: Page, param: string): number =>
  Date.parse(new URL(page.url()).searchParams.get(param) ?? '');

/** All clicks happen in one task, before anything can load or render. */
async function clickThrice(page: Page, role: 'link' | 'button', name: string): Promise<void> {
  await awaitKeyboard(page);
  await page.getByRole(role, { name }).evaluate((control: { click(): void }) => {
    for (let count = 0; count < 3; count += 1) control.click();
  });
}

test('the configured zone applies until the user chooses a zone', async ({ page }) => {
  await page.goto(PAST);
  await chooseDisplay(page, 'Light');
  await page.reload();
  await awaitKeyboard(page);
  await expect(bannerOf(page)).toContainText('21:00:00 GMT+9');
  await chooseDisplay(page, 'UTC');
  expect(await (await page.reload())?.text()).not.toContain('GMT+9');
  await awaitKeyboard(page);
  await expect(bannerOf(page)).toContainText('12:00:00 UTC');
  await expect(page.getByRole('link', { name: 'Wall' })).toHaveAttribute('href', /zone=utc/);
});

test('a past overview links to its incident, and all links keep a time', async ({ page, rollcall, sim }) => {
  await waitUntilHealthy(rollcall);
  await sim.control.kill('node-3');
  const id = await waitForIncident(rollcall);
  const atMs = Date.now();
  await page.goto(`/clusters/prod?at=${new Date(atMs).toISOString()}`);
  await page.getByRole('link', { name: 'View incident' }).click();
  await expect(page).toHaveURL(new RegExp(`/incidents/${id}`));
  for (const name of [
    'Instances',
    'Usage',
    'Activity',
    'Timeline',
    'Resilience',
    'Settings',
    'Help',
    'Overview',
    'Incidents',
  ]) {
    const tab = page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name });
    await tab.click();
    await expect(tab).toHaveAttribute('aria-current', 'page');
    expect(timeIn(page, 'at'), name).toBe(atMs);
    await expect(
      page.locator('main a[href^="/"]:not([href*="at="], [href^="/wall"], [href^="/api"])'),
      name,
    ).toHaveText([]);
  }
  await expect(bannerOf(page)).toContainText('does not apply to this page');
  await expectAccessible(page, 'a page that only keeps the time');
  await pressAll(page, 'g l');
  await expect(bannerOf(page)).toBeHidden();
});

test('each click on a time step counts', async ({ board, page, rollcall, sim }) => {
  await page.goto(PAST);
  await clickThrice(page, 'link', '−10 s');
  await expect(bannerOf(page)).toContainText('20:59:30');

  await board.open('/clusters/prod');
  await waitUntilHealthy(rollcall);
  for (const text of ['one', 'two', 'three', 'four']) {
    await sim.control.setDescription('node-2', text);
    await board.expectEntry(`→ ${text}`);
  }
  const times = [...new Set((await rollcall.cluster('prod')).changes.map(({ atMs }) => atMs))];
  await page.goto(`/clusters/prod?at=${new Date(times[0] ?? 0).toISOString()}`);
  await clickThrice(page, 'link', 'Previous change');
  await expect.poll(() => timeIn(page, 'at')).toBe(times[3]);
  await clickThrice(page, 'link', 'Next change');
  await expect.poll(() => timeIn(page, 'at')).toBe(times[0]);
});

test('each click on Zoom in counts', async ({ page }) => {
  await page.goto('/clusters/prod/timeline?from=2026-07-01T12:00:00Z&to=2026-07-01T12:08:00Z');
  await clickThrice(page, 'button', 'Zoom in');
  await expect.poll(() => timeIn(page, 'to') - timeIn(page, 'from')).toBe(60_000);
});

test('the timeline moves to a time outside its range', async ({ page, rollcall }) => {
  const atMs = await waitUntilHealthy(rollcall);
  await page.goto(
    '/clusters/prod/timeline?from=2026-07-01T12:00:00Z&to=2026-07-01T12:08:00Z&at=2026-07-01T12:04:00Z',
  );
  await bannerOf(page)
    .getByRole('textbox')
    .fill(new Date(atMs - 1000).toISOString());
  await page.keyboard.press('Enter');
  await expect.poll(() => timeIn(page, 'to')).toBeGreaterThan(atMs);
});
