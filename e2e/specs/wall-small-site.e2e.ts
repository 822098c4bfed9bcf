/** The wall of a site with up to eight servers, each of which has a tile. */

import type { Locator, Page } from '@playwright/test';
import { awaitKeyboard, expect, expectAccessible, test } from '../fixtures.ts';
import { expectSiteFits, siteWallOf } from '../fixtures/site-wall.ts';
import { ALL_SCREENS, SCREENS } from '../fixtures/wall.ts';

const tilesOf = (page: Page): Locator => page.getByRole('list', { name: /^Servers/ }).getByRole('listitem');

/** Tiles have the smallest text of a cluster's wall. */
async function expectTilesFit(page: Page, screens: typeof SCREENS, state: string): Promise<void> {
  for (const screen of screens) {
    await expectSiteFits(page, screen, state, Math.min(screen.width, screen.height) / 45);
    await expect(tilesOf(page)).toHaveCount(8);
  }
}

test.use({
  certificate: 'viewer',
  viewport: { width: 1920, height: 1080 },
  settings: { alerts: { after: '1s' } },
  plans: {
    prod: { members: 4, speed: 10, instances: 0 },
    lab: { members: 3, speed: 10, instances: 0 },
    nas: { members: 1, standalone: true, speed: 10, instances: 0 },
  },
});

test('gives each server a tile, and names the instances of a dead one', async ({ page, clusters }) => {
  const { panel } = siteWallOf(page);
  const tiles = tilesOf(page);
  const nas = clusters.get('nas')?.control;
  await nas?.createInstance({ name: 'samba', member: 'node-1', status: 'Running' });
  await nas?.createInstance({ name: 'scratch', member: 'node-1', status: 'Stopped' });
  const streams: string[] = [];
  page.on('request', (request) => {
    if (request.url().includes('/api/stream')) streams.push(request.url());
  });
  await page.goto('/wall?shift=off');
  await expect(tiles.first()).toHaveText(/^prodnode-1.*load \d+%.*mem(ory)? \d+%/);
  await expect(tiles.last()).toHaveText(/^standalonenas1 runningsamba.*mem(ory)? \d+%/);
  await expectTilesFit(page, ALL_SCREENS, 'healthy');

  await nas?.cutPower('node-1');
  await expect(panel).toContainText(/nas is unreachable.*samba/);
  await expect(panel).not.toContainText(/unreachable.*unreachable|scratch|member|cluster/i);
  await expect(tiles.first()).toHaveText('standalonenasUnreachable');
  await expect(tiles.last()).toHaveText(/^labnode-3.*mem(ory)? \d+%/);
  await expectTilesFit(page, ALL_SCREENS, 'a dead server');
  await expectAccessible(page, 'a small site with a dead server');
  expect([...new Set(streams)]).toHaveLength(1);
});

test('omits the figures if `show` does', async ({ page }) => {
  await page.goto('/wall?show=clock');
  await expect(tilesOf(page)).toHaveText(
    Array.from({ length: 8 }, () => /^(\w+node-\d|standalonenas)Online$/),
  );
});

test.describe('without the proxy', () => {
  test.use({ failedRequestsExpected: true });

  test(
    "a restart does not lose a dead server's instances",
    { tag: '@slow' },
    async ({ page, rollcall, clusters }) => {
      const { panel } = siteWallOf(page);
      const nas = clusters.get('nas')?.control;
      await nas?.createInstance({ name: 'samba', member: 'node-1', status: 'Running' });
      await page.goto('/wall?shift=off');
      await expect(tilesOf(page).last()).toContainText('samba');
      await nas?.cutPower('node-1');
      await expect(panel).toContainText('samba');
      // A request for recent history waits for the pending writes.
      await page.request.get('/api/clusters/nas/events');
      await rollcall.kill();
      await rollcall.start();
      await page.reload();
      await expect(panel).toContainText(/nas is unreachable.*samba/);
    },
  );

  test('the tiles show no old value as current', { tag: '@slow' }, async ({ page, rollcall }) => {
    const tiles = tilesOf(page);
    await page.goto('/wall?shift=off');
    await expect(tiles.first()).toContainText('%');
    await awaitKeyboard(page);
    rollcall.freeze();
    await expect(siteWallOf(page).hatching).toBeVisible();
    await expect(tiles.filter({ hasText: 'was Online' })).toHaveCount(8);
    await expect(tiles.filter({ hasText: /running|%/ }).or(page.locator('.tone-online'))).toHaveCount(0);
    await expectTilesFit(page, SCREENS, 'stale');
    rollcall.thaw();
    await expect(tiles.first()).toContainText('%');
  });
});
