import type { Page } from '@playwright/test';
import { awaitKeyboard, expect, expectAccessible, expectNoOverlap, test } from '../fixtures.ts';
import { SCREENS, THREE_CLUSTERS, cutOff, fontPx, wallOf } from '../fixtures/wall.ts';

test.describe('several clusters', () => {
  test.use({ plans: THREE_CLUSTERS, failedRequestsExpected: true });

  test('share one screen that features the worst, and go stale without the proxy', async ({
    page,
    clusters,
    rollcall,
  }) => {
    const { title, verdict, tiles, clock, age } = wallOf(page);
    const others = page.getByRole('complementary', { name: 'Other clusters' });
    await page.goto('/wall');
    await expect(verdict).toContainText('alpha');
    await expect(others.getByRole('heading')).toHaveText(['beta', 'gamma']);
    await expect(others.getByRole('img', { name: /^Members/ }).first()).toHaveAccessibleName(
      /node-1 online.*node-5 online$/,
    );

    await clusters.get('gamma')?.control.kill('node-3');
    await expect(verdict).toContainText('gamma');
    await expect(title).toContainText('node-3');
    await expect(tiles).toHaveCount(2);
    await expect(others.getByRole('heading')).toHaveText(['alpha', 'beta']);
    for (const screen of SCREENS) {
      await page.setViewportSize(screen);
      await expectNoOverlap(wallOf(page).members.or(verdict).or(others), `${screen.width} wide`);
      await expect.poll(() => cutOff(others.locator('p')), `cut off, ${screen.width} wide`).toEqual([]);
    }

    await clusters.get('beta')?.control.evacuate('node-5');
    await expect(others).toContainText('4 of 5 members are online');
    await expect(title).toContainText('The daemon of node-3 is not running');
    await expectAccessible(page, 'several clusters');
    await awaitKeyboard(page);
    rollcall.freeze();
    await expect(page.locator('main[data-stale]')).toBeVisible();
    await expect(others.locator('.hatched')).toHaveCount(2);
    // The same cluster stays in the main area, with all its details.
    await expect(verdict).toContainText(/No fresh data.*since \d\d:\d\d/);
    await expect(verdict).toContainText('gamma');
    await expect(wallOf(page).apart.or(tiles).filter({ hasText: 'was Offline' })).toHaveCount(1);
    await expect(clock.or(age)).toHaveCount(2);
    await expect(page).toHaveTitle(/^\? Unknown · gamma/);
    await expect(others.getByRole('heading')).toHaveText(['beta', 'alpha']);
    await expect(others).toContainText('Last known: 4 of 5 members are online');
    await expect(others).toContainText('Last known: All 3 members are online and reachable.');
    await expect(others.getByRole('img', { name: /node-5 was evacuated/ })).toBeVisible();
    await expect(others.locator('.tone-online, .tone-attention, .tone-offline')).toHaveCount(0);
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(() => cutOff(others.locator('p'))).toEqual([]);
    await expectAccessible(page, 'several clusters, old');
    rollcall.thaw();
    await expect(others).not.toContainText('Last known');
    await expect(title).toContainText('The daemon of node-3 is not running');
  });
});

const stripOf = (page: Page) => {
  const strip = page.getByRole('list', { name: 'Clusters' });
  return { strip, entries: strip.getByRole('listitem'), current: strip.locator('[aria-current]') };
};

test.describe('cluster rotation', () => {
  test.use({ plans: THREE_CLUSTERS });

  test('lists all clusters and shows each in turn', async ({ page, rollcall }) => {
    const { verdict, tiles } = wallOf(page);
    const { entries, current } = stripOf(page);
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    await page.goto('/wall?rotate=5s');
    await expect(entries).toHaveText(['alpha', 'beta', 'gamma']);
    await expect(current).not.toHaveText(await current.innerText());
    // Read both at once, because the next turn starts in 5 s.
    await expect(async () => {
      const name = await current.innerText();
      expect(await verdict.innerText()).toContain(name);
      expect(await tiles.count()).toBe(name === 'beta' ? 5 : 3);
    }).toPass();
    // The state of each cluster arrives on the stream before its turn. Only its history is fetched.
    expect(
      requests.filter(
        (url) => url.startsWith(`${rollcall.url}/api/`) && !/stream|load-trends|last-incident/.test(url),
      ),
    ).toEqual([]);
    await expectAccessible(page, 'in turns');
    for (const screen of SCREENS) {
      await page.setViewportSize(screen);
      await expectNoOverlap(page.getByRole('list').or(verdict), `${screen.width} wide`);
      const least = async (): Promise<number> => Math.min(...(await fontPx(entries)));
      await expect.poll(least).toBeGreaterThanOrEqual(screen.height / 45);
      expect(await cutOff(entries), `cut off, ${screen.width} wide`).toEqual([]);
    }
  });

  test('an unhealthy cluster interrupts and stays on screen until it recovers', async ({
    page,
    clusters,
  }) => {
    const { verdict, title } = wallOf(page);
    const { current, entries } = stripOf(page);
    await page.goto('/wall?rotate=5m');
    await expect(entries).toHaveCount(3);
    const name = await current.innerText();
    const other = name === 'beta' ? 'gamma' : 'beta';
    await clusters.get(other)?.control.kill('node-3');
    // The wall switches without waiting for the five-minute rotation.
    await expect(current).toHaveText(new RegExp(`${other}\\s*Degraded`));
    await expect(verdict).toContainText(other);
    await expect(title).toContainText('node-3');
    await expect(entries.first()).toContainText(other);
    await expect(page).toHaveTitle(/Degraded/);
    await clusters.get(other)?.control.start('node-3');
    await expect(title).toHaveText(/members are online/);
    await expect(entries).toHaveText(['alpha', 'beta', 'gamma']);
  });

  test.describe('without the proxy', () => {
    test.use({ failedRequestsExpected: true });

    test('all clusters are unknown and the last one stays on screen', async ({
      page,
      clusters,
      rollcall,
    }) => {
      const { verdict, tiles, clock } = wallOf(page);
      const { current, entries } = stripOf(page);
      await page.goto('/wall?rotate=5s');
      await expect(entries).toHaveCount(3);
      await expect(verdict).toBeVisible();
      await awaitKeyboard(page);
      rollcall.freeze();
      await expect(entries.filter({ hasText: 'Unknown' })).toHaveCount(3);
      await expect(verdict).toContainText('No fresh data');
      const name = (await current.textContent()) ?? '';
      const frozenMs = Date.parse((await clock.getAttribute('datetime')) ?? '');
      const elapsedMs = async () => Date.parse((await clock.getAttribute('datetime')) ?? '') - frozenMs;
      await expect.poll(elapsedMs).toBeGreaterThan(6000);
      await expect(current).toHaveText(name);
      await expect(tiles.first()).toContainText('was Online');
      rollcall.thaw();
      await expect(entries).toHaveText(['alpha', 'beta', 'gamma']);
      // The strip shows the last known status of a degraded cluster.
      await clusters.get('gamma')?.control.kill('node-3');
      await expect(current).toHaveText(/gamma\s*Degraded/);
      await expect(verdict).toContainText('gamma');
      rollcall.freeze();
      await expect(current).toHaveText(/gamma\s*was Degraded/);
      await expect(verdict).toContainText('No fresh data');
      await expect(page).toHaveTitle(/Unknown · gamma/);
    });
  });
});
