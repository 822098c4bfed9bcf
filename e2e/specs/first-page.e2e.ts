/** Server rendering: pages without JavaScript, and hydration. */

import type { Page } from '@playwright/test';
import { accessSettings, expect, openAs, test } from '../fixtures.ts';
import { dashboardOf } from '../fixtures/dashboard.ts';
import { HEALTHY, waitUntilHealthy } from '../fixtures/healthy.ts';
import { siteWallOf } from '../fixtures/site-wall.ts';

test.use({ plans: { prod: { members: 3, speed: 10 }, lab: { members: 2, speed: 10 } } });

const AS_OF = /as of \d\d:\d\d:\d\d UTC/;
/** The refresh interval in browsers that cannot run the app. */
const REFRESH_INTERVAL_MS = 10_000;

/**
 * `gone` counts the frames in which the title was missing after it first appeared. `movedPx` is the largest
 * shift of the member table while the content was unchanged.
 */
type HydrationStats = { gone: number; movedPx: number };

async function watchHydration(page: Page): Promise<() => Promise<HydrationStats>> {
  await page.addInitScript(`
    window.takeover = { gone: 0, movedPx: 0 };
    let seen = false;
    const places = new Map();
    const look = () => {
      const title = document.querySelector('#root h1');
      if (title !== null) seen = true;
      else if (seen) window.takeover.gone += 1;
      const top = document.querySelector('#root table')?.getBoundingClientRect().top;
      // A fallback font can wrap differently, so wait for the fonts to load.
      if (top !== undefined && document.readyState === 'complete' && document.fonts.status === 'loaded')
      {
        const said = title?.textContent + document.querySelectorAll('#root section').length;
        if (!places.has(said)) places.set(said, top);
        window.takeover.movedPx = Math.max(window.takeover.movedPx, Math.abs(top - places.get(said)));
      }
      requestAnimationFrame(look);
    };
    look();
  `);
  return () => page.evaluate<HydrationStats>('window.takeover');
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('overview, member, wall and cluster list show the status and its time', async ({ page, rollcall }) => {
    const board = dashboardOf(page);
    await waitUntilHealthy(rollcall);
    await expect.poll(async () => (await rollcall.cluster('lab')).verdict.level).toBe('ok');
    await page.goto('/clusters/prod');
    await expect(board.title).toHaveText(HEALTHY);
    await expect(board.names).toHaveText(['node-1', 'node-2', 'node-3']);
    await expect(board.header).toContainText(AS_OF);

    await board.row('node-2').getByRole('link').click();
    await expect(board.title).toHaveText('node-2');
    await expect(board.verdict).toContainText('node-2 is online');

    await page.goto('/wall/prod');
    await expect(board.title).toHaveText(HEALTHY);
    await expect(page.getByRole('list', { name: 'Members' }).getByRole('listitem')).toHaveCount(3);
    await expect(page.getByRole('paragraph').filter({ hasText: AS_OF })).toBeVisible();

    await page.goto('/');
    await expect(page.getByRole('main').getByRole('rowheader')).toHaveText([
      'prod',
      'node-1',
      'node-2',
      'node-3',
      'lab',
      'node-1',
      'node-2',
    ]);
    await page.goto('/wall');
    const { title, age } = siteWallOf(page);
    await expect(title).toHaveText('All 5 servers are online');
    await expect(page.getByRole('list', { name: /^Servers/ }).getByRole('listitem')).toHaveText(
      ['prodnode-1', 'prodnode-2', 'prodnode-3', 'labnode-1', 'labnode-2'].map(
        (start) => new RegExp(`^${start}`),
      ),
    );
    await expect(age).toContainText(AS_OF);
  });

  test.describe('on a phone', () => {
    test.use({
      viewport: { width: 360, height: 740 },
      plans: { 'production-eu': { members: 3, speed: 10 } },
    });

    test("the header has room for the cluster's name and the time", { tag: '@slow' }, async ({ page }) => {
      await page.goto('/clusters/production-eu');
      const { header } = dashboardOf(page);
      await expect(header).toContainText(AS_OF);
      const name = header.getByRole('button', { name: /^Cluster:/ }).getByText('production-eu');
      await expect.poll(() => name.evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
    });
  });

  test('the page refreshes automatically', { tag: '@slow' }, async ({ page, sim }) => {
    const board = dashboardOf(page);
    await page.goto('/clusters/prod');
    await expect(board.title).toBeVisible();
    await sim.control.freeze('node-3');
    await expect(board.title).toContainText('node-3');
  });
});

test("hydrates the server-rendered page in the user's theme and time zone", async ({
  newVisitor,
  rollcall,
}) => {
  const { page } = await newVisitor({
    colorScheme: 'dark',
    timezoneId: 'America/New_York',
    baseURL: rollcall.url,
  });
  await page.addInitScript(`localStorage['rollcall appearance'] = 'zone=local&theme=dark'`);
  await page.goto('/help');
  await expect.poll(() => page.evaluate('document.cookie')).toContain('rollcall-appearance');
  const takeover = await watchHydration(page);
  for (const path of ['/wall', '/wall/prod', '/clusters/prod/members/node-1', '/clusters/prod']) {
    await page.goto(path);
    await expect(page.getByText(/^live · /).first()).toBeVisible();
    const { gone, movedPx } = await takeover();
    expect([path, gone]).toEqual([path, 0]);
    expect(movedPx).toBeLessThan(3);
  }
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.goto('/clusters/prod/activity');
  await expect(page.getByRole('region', { name: 'Activity' })).toContainText(/\d\d:\d\d:\d\d GMT-[45]/);
});

test(
  'a past view is server-rendered and unchanged by hydration',
  { tag: '@slow' },
  async ({ page, board, rollcall, sim }) => {
    const atMs = await waitUntilHealthy(rollcall);
    await sim.control.freeze('node-3');
    await expect.poll(async () => (await rollcall.cluster('prod')).verdict.sentence).toContain('node-3');
    const path = `/clusters/prod?at=${new Date(atMs).toISOString()}`;
    const html = await (await fetch(rollcall.url + path)).text();
    expect(html).toContain(HEALTHY);
    const takeover = await watchHydration(page);
    await page.goto(path);
    await expect(board.header).toContainText(/now/);
    await expect(board.title).toHaveText(HEALTHY);
    expect((await takeover()).gone).toBe(0);
  },
);

test.describe('with login required', () => {
  // API requests made before login are rejected.
  test.use({ settings: accessSettings, failedRequestsExpected: true });

  test("the HTML contains only the user's permitted clusters", async ({ page, rollcall }) => {
    await openAs(page, 'ana', '/clusters/prod');
    const made = await page.request.post('/api/tokens', {
      headers: { 'x-rollcall': '1' },
      data: { name: 'of the lab', clusters: ['lab'], role: 'viewer', forMs: null },
    });
    const { secret } = await made.json();
    const htmlAt = async (path: string, headers = {}): Promise<string> =>
      (await fetch(rollcall.url + path, { headers })).text();
    for (const path of ['/', '/clusters/lab', '/clusters/lab/members/node-1', '/wall', '/wall/lab']) {
      const theirs = await htmlAt(path, { authorization: `Bearer ${secret}` });
      expect([path, theirs.includes('first-page'), /\bprod\b/.test(theirs)]).toEqual([path, true, false]);
      expect(await htmlAt(path)).not.toMatch(/node-1|\blab\b/);
    }
  });
});

// This test expects browser errors, so it uses a page without the console check.
test(
  'an unsupported browser shows the status and refreshes it',
  { tag: '@slow' },
  async ({ browser, rollcall, sim }) => {
    const page = await browser.newPage();
    await page.addInitScript('delete Map.groupBy');
    await page.clock.install();
    const board = dashboardOf(page);
    await page.goto(`${rollcall.url}/clusters/prod`);
    await expect(board.names).toHaveCount(3);
    await expect(page.getByText('This browser may be too old.')).toContainText('Firefox 125');
    await sim.control.freeze('node-3');
    await expect.poll(async () => (await rollcall.cluster('prod')).verdict.sentence).toContain('node-3');
    await page.clock.fastForward(REFRESH_INTERVAL_MS);
    await expect(board.verdict).toContainText('node-3');
    await page.route('**/healthz', (route) => route.abort());
    await page.clock.fastForward(REFRESH_INTERVAL_MS);
    await expect(page.getByText('Rollcall is not responding')).toBeVisible();
  },
);
