import type { Page } from '@playwright/test';
import { expect, expectAccessible, keyboardOf } from '../fixtures.ts';
import { fakeClustersTest } from '../fixtures/fake-clusters.ts';
import {
  BEAT_MS,
  UNREADABLE,
  WALL_FAULTS,
  HEALTHY,
  coverOf,
  isMarked,
  mark,
  test,
  openUncheckedPage,
} from '../fixtures/wall-faults.ts';
import { wallOf } from '../fixtures/wall.ts';

test.use(WALL_FAULTS);

/** Three missed polls, plus the page's one-second check interval. */
const STALE_WITHIN_MS = 3 * BEAT_MS + 1000;

async function expectStale(page: Page): Promise<void> {
  const { verdict, tiles, age } = wallOf(page);
  await expect(verdict).toContainText(/No fresh data\s*since \d\d:\d\d:\d\d UTC/);
  await expect(tiles.first()).toContainText('was Online');
  await expect(page.locator('main > .wall-hatched')).toBeVisible();
  await expect(age).toContainText('not live');
  await expect(page).toHaveTitle(/Unknown/);
  // The watchdog overlay is only for pages that can no longer update themselves.
  await expect(coverOf(page)).toHaveCSS('opacity', '0');
}

/**
 * Checks that the wall is marked stale in time after `fault`. Requires `page.clock.install()`. The page clock
 * is paused, so machine load does not affect the result.
 */
async function expectStaleInTime(page: Page, fault: () => unknown): Promise<void> {
  // Wait until live data replaces the server-rendered page.
  await expect(wallOf(page).age).toContainText(/^live/);
  await page.clock.pauseAt((await page.evaluate<number>('Date.now()')) + 1000);
  await fault();
  await page.clock.runFor(STALE_WITHIN_MS);
  await expect(page.locator('main[data-stale]')).toBeVisible();
  // The age is at least three poll intervals.
  await expect(wallOf(page).age).toContainText(/^not live · (?:[3-9]|\d\d) s old/);
  await page.clock.resume();
  await expectStale(page);
}

test('a hung or stopped proxy marks the wall stale until it recovers', async ({ page, rollcall }) => {
  const { title, age } = wallOf(page);
  await page.clock.install();
  await page.goto('/wall');
  await expect(title).toHaveText(HEALTHY);
  await mark(page);
  await expectStaleInTime(page, () => rollcall.freeze());
  await expectAccessible(page, 'old data');
  rollcall.thaw();
  await expect(title).toHaveText(HEALTHY);
  await expectStaleInTime(page, () => rollcall.kill());
  await rollcall.start();
  await expect(title).toHaveText(HEALTHY);
  await expect(age).toContainText(/live · \d s old/);
  expect(await isMarked(page)).toBe(true);
});

test(
  'a silent network failure marks the wall stale until it recovers',
  { tag: '@slow' },
  async ({ page, relay }) => {
    const { title } = wallOf(page);
    const keyboard = keyboardOf(page);
    await page.clock.install();
    await page.goto(`${relay.url}/wall`);
    await expect(title).toHaveText(HEALTHY);
    await keyboard.arrived();
    await expectStaleInTime(page, () => relay.cut());
    relay.restore();
    await expect(title).toHaveText(HEALTHY);
    // Repeat in offline mode. It blocks only new connections, so the relay must cut the open one.
    await expectStaleInTime(page, async () => {
      relay.cut();
      await page.context().setOffline(true);
    });
    relay.restore();
    await page.context().setOffline(false);
    await expect(title).toHaveText(HEALTHY);
  },
);

test(
  'an unreachable cluster marks the wall stale, but quorum loss alone does not',
  { tag: '@slow' },
  async ({ page, rollcall, sim }) => {
    const { title, verdict, age, tiles, database } = wallOf(page);
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
    const members = await sim.control.members();
    await Promise.all(members.map(({ name }) => sim.control.freeze(name)));
    await expectStale(page);
    for (const { name } of members) await sim.control.thaw(name);
    await expect(title).toHaveText(HEALTHY);
    // The remaining member responds to probes, so only the member list is stale.
    await sim.control.loseQuorum();
    await expect(verdict).toContainText('Critical');
    await expect(age).toContainText('probes live · member list');
    await expect(coverOf(page)).toHaveCSS('opacity', '0');
    // The two unreachable members have a current status. The third has only its last known status.
    await expect(tiles.filter({ hasText: 'unreachable' })).toHaveCount(2);
    await expect(tiles.and(page.locator('.loud'))).toHaveCount(2);
    await expect(title).toContainText('Quorum is lost');
    await expect(database).toHaveCount(0);
    // Without the proxy, problems also become last known states.
    await rollcall.kill();
    await expect(verdict).toContainText(/No fresh data\s*since \d\d:\d\d:\d\d UTC/);
    await expect(page.locator('.loud')).toHaveCount(0);
    await expect(tiles.filter({ hasText: 'was unreachable' })).toHaveCount(2);
    await expect(database).toContainText('unknown');
  },
);

fakeClustersTest(
  'an empty member list is marked stale only after updates stop',
  { tag: '@slow' },
  async ({ page, serve }) => {
    const boards = await serve([{ key: 'prod', members: [] }]);
    const { title, verdict, age } = wallOf(page);
    const old = page.getByRole('region', { name: 'Stale data' });
    await page.clock.install();
    await page.goto(`${boards.url}/clusters/prod`);
    await expect(title).toContainText('LXD lists no members at all.');
    await expect(old).toHaveCount(0);
    const keyboard = keyboardOf(page);
    await page.goto(`${boards.url}/wall/prod`);
    await expect(title).toHaveText('LXD lists no members at all.');
    await expect(verdict).toContainText('Unknown');
    await expect(verdict).not.toContainText('No fresh data');
    await expect(age).toContainText(/^live · /);
    await expect(page.getByText('LXD lists no members.', { exact: true })).toBeVisible();
    await expect(page.locator('main[data-stale]')).toHaveCount(0);
    await keyboard.arrived();
    await boards.close();
    await page.clock.fastForward('40:00');
    await expect(verdict).toContainText(/No fresh data\s*since/);
    await expect(age).toContainText('not live');
    await expect(page.getByText('No member data yet.')).toBeVisible();
  },
);

test(
  'unreadable frames mark the wall stale until valid ones arrive',
  { tag: '@slow' },
  async ({ browser, relay }) => {
    const page = await openUncheckedPage(browser);
    const { title } = wallOf(page);
    await page.clock.install();
    await page.goto(`${relay.url}/wall`);
    await expect(title).toHaveText(HEALTHY);
    await expectStaleInTime(page, () => relay.rewrite(UNREADABLE));
    relay.rewrite(null);
    await expect(title).toHaveText(HEALTHY);
  },
);

test.describe('with instances on the tiles', () => {
  test.use({ certificate: 'viewer', viewport: { width: 1920, height: 1080 } });

  test('a last known status is not truncated', { tag: '@slow' }, async ({ page, rollcall, sim }) => {
    const tile = wallOf(page).tiles.filter({ hasText: 'node-3' });
    await page.goto('/wall');
    await expect(tile).toContainText('running');
    await sim.control.kill('node-3');
    await expect(tile).toContainText('Offline');
    await rollcall.kill();
    await expectStale(page);
    await expect(tile).toContainText('was Offline');
    await expect(tile).toHaveAccessibleName(/was unreachable/);
  });
});
