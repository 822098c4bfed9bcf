/** An unattended wall recovers by itself from updates, failed loads and configuration changes. */

import { type Page, chromium } from '@playwright/test';
import { awaitKeyboard, expect, recordText, expectAccessible, expectInside } from '../fixtures.ts';
import { closeClusters, startClusters } from '../fixtures/clusters.ts';
import { fullBrowser } from '../fixtures/full-browser.ts';
import { HEALTHY } from '../fixtures/healthy.ts';
import { startKiosk } from '../fixtures/kiosk.ts';
import { createReusableProxy } from '../fixtures/rollcall.ts';
import {
  BEAT_MS,
  UNREADABLE,
  WALL_FAULTS,
  coverOf,
  expectReplaced,
  isMarked,
  mark,
  test,
  openUncheckedPage,
} from '../fixtures/wall-faults.ts';
import { THREE_CLUSTERS, wallOf, PHONE, SCREENS, cutOff, fontPx } from '../fixtures/wall.ts';
import { withoutRendering } from '../fixtures/without-rendering.ts';

test.use(WALL_FAULTS);

/** Returns the build ID that the proxy reports. */
const buildOf = (page: Page) =>
  page.evaluate<string>(`new Promise((resolve) => {
    const source = new EventSource('/api/stream');
    source.addEventListener('hello', ({ data }) => { source.close(); resolve(JSON.parse(data).build); });
  })`);

test.describe('a newer build', () => {
  test('loads automatically while the cluster is quiet', async ({ page, relay, rollcall }) => {
    const { title } = wallOf(page);
    await page.goto(`${relay.url}/wall`);
    await expect(title).toHaveText(HEALTHY);
    // Let the lazy chunks load before stopping the proxy.
    await awaitKeyboard(page);
    await mark(page);
    const build = await buildOf(page);
    relay.rewrite({ from: build, to: build.replaceAll(/./g, 'f') });
    await rollcall.kill();
    await rollcall.start();
    await expectReplaced(page);
    await expect(title).toHaveText(HEALTHY);
  });

  test('is deferred during activity, but loads at once if the old build is incompatible', async ({
    browser,
    relay,
    rollcall,
    sim,
  }) => {
    const page = await openUncheckedPage(browser);
    const { title, tiles, age } = wallOf(page);
    await page.goto(`${relay.url}/wall`);
    await expect(title).toHaveText(HEALTHY);
    await mark(page);
    await sim.control.evacuate('node-3');
    await expect(tiles.filter({ hasText: 'node-3' })).toContainText('Evacuated');
    const build = await buildOf(page);
    relay.rewrite({ from: build, to: build.replaceAll(/./g, 'f') });
    await rollcall.kill();
    await expect(page.locator('main[data-stale]')).toBeVisible();
    await rollcall.start();
    await expect(page.locator('main[data-stale]')).toHaveCount(0);
    // The old page keeps running as long as it can parse the new build's frames.
    const seen = await recordText(age);
    await expect.poll(async () => (await seen()).length).toBeGreaterThan(5);
    expect(await isMarked(page)).toBe(true);
    relay.rewrite(UNREADABLE);
    await expectReplaced(page);
    relay.rewrite(null);
    await expect(tiles.filter({ hasText: 'node-3' })).toContainText('Evacuated');
  });
});

const ALL_WELL = /^All \d members are online$/;

test.describe('a newer build, with several clusters', () => {
  test.use({ plans: THREE_CLUSTERS });

  test('is deferred across cluster rotation and proxy outages', async ({
    browser,
    relay,
    rollcall,
    clusters,
  }) => {
    const page = await openUncheckedPage(browser);
    const { title, age } = wallOf(page);
    const current = page.getByRole('list', { name: 'Clusters' }).locator('[aria-current]');
    await page.goto(`${relay.url}/wall?rotate=5s`);
    await expect(title).toHaveText(ALL_WELL);
    await awaitKeyboard(page);
    await mark(page);
    // Cause an outage in a cluster that is not currently shown.
    const shown = (await current.textContent()) ?? '';
    const build = await buildOf(page);
    await clusters.get(shown === 'beta' ? 'gamma' : 'beta')?.control.kill('node-3');
    await expect(title).toContainText('The daemon of node-3 is not running');
    // Change the build only after the outage starts. Otherwise a reconnect would reload the page immediately.
    relay.rewrite({ from: build, to: build.replaceAll(/./g, 'f') });
    await rollcall.kill();
    await expect(page.locator('main[data-stale]')).toBeVisible();
    await rollcall.start();
    await expect(page.locator('main[data-stale]')).toHaveCount(0);
    await clusters.get(shown === 'beta' ? 'gamma' : 'beta')?.control.start('node-3');
    await expect(title).toHaveText(ALL_WELL);
    // Rotation resumes after the outage.
    await expect(current).not.toHaveText((await current.textContent()) ?? '');
    expect(await isMarked(page)).toBe(true);
    // The page must not reload while the proxy is down, because the browser's error page would stay on
    // screen.
    await rollcall.kill();
    await expect(page.locator('main[data-stale]')).toBeVisible();
    const seen = await recordText(age);
    await expect.poll(async () => (await seen()).length).toBeGreaterThan(5);
    expect(await isMarked(page)).toBe(true);
    await expect(wallOf(page).verdict).toContainText('cannot reach Rollcall');
  });
});

test('the wall reloads after a script or its styles failed to load', async ({ browser, relay }) => {
  const expectReload = async (file: string): Promise<void> => {
    const page = await openUncheckedPage(browser);
    let loads = 0;
    page.on('request', (request) => (loads += Number(request.isNavigationRequest())));
    await page.route(`**/assets/${file}`, (route) => (loads < 2 ? route.abort() : route.continue()));
    await page.goto(`${relay.url}/wall`);
    await expect.poll(() => loads, file).toBe(2);
    await expect(wallOf(page).title, file).toHaveText(HEALTHY);
    await awaitKeyboard(page);
  };
  await Promise.all(['index-*.js', 'WallFrame-*.js', 'style-*.css'].map(expectReload));
});

test('open pages find a cluster that was added, and report one that was removed', async ({
  browser,
  relay,
  rollcall,
}) => {
  const [overview, wall] = [await openUncheckedPage(browser), await openUncheckedPage(browser)];
  for (const each of [overview, wall]) await each.clock.install();
  await overview.goto(`${relay.url}/clusters/prod`);
  await wall.goto(`${relay.url}/wall/prod`);
  for (const each of [overview, wall]) await expect(each.getByText(/^live · /).first()).toBeVisible();

  const page = await openUncheckedPage(browser);
  const { title } = wallOf(page);
  await page.clock.install();
  await page.goto(`${relay.url}/wall/later`);
  await expect(title).toHaveText('Cluster not found');
  await mark(page);
  await page.clock.fastForward(21_000);
  await expectReplaced(page);
  await expect(title).toHaveText('Cluster not found');
  // The page must not reload while the proxy is down, because the browser's error page would stay on screen.
  await mark(page);
  await rollcall.kill();
  await page.clock.fastForward(60_000);
  await expect(title).toHaveText('Cluster not found');
  expect(await isMarked(page)).toBe(true);
  for (const each of [overview, wall])
    await expect(each.getByText('cannot reach Rollcall').first()).toBeVisible();
  const clusters = await startClusters({ later: { members: 3, speed: 10 } });
  const seat = await createReusableProxy();
  const other = await seat.run({ clusters, beatMs: BEAT_MS, certificate: 'restricted' });
  try {
    relay.forwardTo(other.rollcall.url);
    await page.clock.fastForward(60_000);
    await expect(title).toHaveText(HEALTHY);
    expect(await isMarked(page)).toBe(false);

    for (const each of [overview, wall]) await each.clock.fastForward(60_000);
    await expect(overview.getByRole('heading', { name: 'Cluster not found' })).toBeVisible();
    await expect(overview.getByRole('link', { name: 'later' })).toBeVisible();
    await expect(wallOf(wall).title).toHaveText('Cluster not found');
  } finally {
    await seat.close();
    await closeClusters(clusters);
  }
});

test('the wall of all clusters recovers from a proxy that is not ready yet', async ({
  browser,
  rollcall,
}) => {
  const page = await openUncheckedPage(browser);
  const { title } = wallOf(page);
  await page.clock.install();
  await page.route('**/api/clusters**', (route) => route.fulfill({ status: 503, body: '' }));
  await withoutRendering(page);
  await page.goto(`${rollcall.url}/wall`);
  await expect(title).toHaveText('This page could not be loaded');
  await page.unroute('**/api/clusters**');
  await page.clock.fastForward(21_000);
  await expect(title).toHaveText(HEALTHY);
  await expect(coverOf(page)).toHaveCSS('opacity', '0');
});

test.describe('wall error screens', () => {
  /** Checks that all text fits on the screen and is readable from 5 meters. */
  async function expectReadable(page: Page): Promise<void> {
    const main = page.getByRole('main');
    for (const screen of [...SCREENS, PHONE]) {
      await page.setViewportSize(screen);
      const [titlePx = 0] = await fontPx(wallOf(page).title);
      expect(titlePx, `title, ${screen.width} wide`).toBeGreaterThanOrEqual((2 * screen.height) / 45);
      const texts = main.locator('p, li');
      expect(Math.min(...(await fontPx(texts)))).toBeGreaterThanOrEqual(screen.height / 45);
      for (const text of [wallOf(page).title, ...(await texts.all())]) await expectInside(text, main);
      expect(await cutOff(texts)).toEqual([]);
    }
  }

  test('an unknown cluster shows a large message and the available clusters', async ({ page }) => {
    await page.goto('/wall/nope?theme=light&show=none&shift=off');
    await expect(wallOf(page).title).toHaveText('Cluster not found');
    await expect(page.getByRole('main')).toContainText('Retrying automatically');
    const link = page.getByRole('list', { name: 'Walls' }).getByRole('link', { name: 'prod' });
    await expect(link).toBeVisible();
    await expectReadable(page);
    await expectAccessible(page, 'no such cluster');
    await link.click();
    await expect(wallOf(page).title).toHaveText(/members are online/);
    await expect(page).toHaveURL(/\/wall\/prod\?theme=light&show=none&shift=off$/);
  });

  test('a proxy error shows a large message and is retried without user input', async ({ page }) => {
    await page.route('**/api/clusters**', (route) => route.fulfill({ status: 500, body: '' }));
    await withoutRendering(page);
    await page.clock.install();
    await page.goto('/wall/prod?shift=off');
    await expect(wallOf(page).title).toHaveText('This page could not be loaded');
    await expect(page.getByRole('main')).toContainText('HTTP status 500');
    await expect(page.getByRole('main')).toContainText('Retrying automatically');
    await expect(page.getByRole('button')).toHaveCount(0);
    await expectReadable(page);
    await expectAccessible(page, 'an error of the proxy');
    await page.unroute('**/api/clusters**');
    await page.clock.fastForward(21_000);
    await expect(wallOf(page).title).toHaveText(HEALTHY);
  });
});

test('a kiosk started as documented waits for Rollcall, then shows a full-screen wall with sound', async ({
  rollcall,
}) => {
  await rollcall.kill();
  const program = fullBrowser.executablePath ?? chromium.executablePath();
  const kiosk = await startKiosk(program, `${rollcall.url}/wall?sound=on&scale=1.2`);
  try {
    // The browser's error page has the host as its title.
    await expect.poll(() => kiosk.titles()).toEqual(['127.0.0.1']);
    await rollcall.start();
    // The browser retries after 1, 5 and 30 seconds.
    await expect.poll(() => kiosk.titles(), { timeout: 60_000 }).toEqual([expect.stringMatching(/^● OK\b/)]);
    const page = await kiosk.attach();
    await expect(wallOf(page).title).toHaveText(HEALTHY);
    await expect(wallOf(page).age).toContainText(/^live/);
    await expect(page.getByText('The browser has blocked sound')).toHaveCount(0);
    expect(await page.evaluate('[innerWidth, innerHeight]')).toEqual([1920, 1080]);
  } finally {
    await kiosk.close();
  }
});
