import type { Page } from '@playwright/test';
import { awaitKeyboard, expect, expectAccessible, expectNoOverlap, test } from '../fixtures.ts';
import { SCREENS, THREE_CLUSTERS, cutOff, fontPx, wallOf } from '../fixtures/wall.ts';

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
