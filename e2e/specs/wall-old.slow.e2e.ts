import { expect, keyboardOf } from '../fixtures.ts';
import {
  fakeClustersTest as test,
  evacuated,
  memberRow,
  offline,
  online,
  silent,
} from '../fixtures/fake-clusters.ts';
import { expectInside } from '../fixtures/layout.ts';
import {
  ALL_SCREENS,
  PHONE,
  SCREENS,
  expectReadableLayout,
  expectValidLayout,
  fontPx,
  resizeWall,
  wallOf,
} from '../fixtures/wall.ts';

test.describe('with the proxy down', () => {
  test.use({ failedRequestsExpected: true });

  test("every screen shows the verdict's cluster and when the data went stale", async ({ page, serve }) => {
    const name = 'prod-eu-central-1';
    const members = memberRow(12, (each, number) => (number === 3 ? offline(each) : online(each)));
    const boards = await serve([{ key: name, members }]);
    const { verdict } = wallOf(page);
    await page.clock.install();
    const keyboard = keyboardOf(page);
    await page.goto(`${boards.url}/wall?shift=off`);
    await expect(verdict).toContainText('Degraded');
    for (const screen of ALL_SCREENS) {
      await resizeWall(page, screen);
      await expect(verdict.getByText(name)).toBeVisible();
      await expect(verdict.locator('time')).toBeVisible();
      await expectReadableLayout(page, screen, `fresh, ${screen.width} wide`);
    }
    // Let the lazy chunks load before stopping the proxy.
    await keyboard.arrived();
    await boards.close();
    await page.clock.fastForward('30:00:00');
    await expect(verdict).toContainText(/No fresh data\s*since \d+ \w+ \d{4}, \d\d:\d\d:\d\d UTC/);
    for (const screen of [...ALL_SCREENS, PHONE]) {
      await resizeWall(page, screen);
      await expectInside(verdict.locator('time').or(verdict.locator('p')), verdict);
      await expectValidLayout(page, screen, `old, ${screen.width} wide`);
      expect((await fontPx(verdict.locator('time')))[0]).toBeGreaterThanOrEqual(
        Math.min(screen.height, 2 * screen.width) / 45,
      );
    }
  });

  for (const [count, form] of [
    [12, 'tile'],
    [60, 'line'],
    [200, 'line'],
    [1000, 'heat'],
  ] as const) {
    test(`the last known state of ${count} members is shown as stale`, async ({ page, serve }) => {
      const was = new Map([
        ['node-3', offline('node-3')],
        ['node-7', online('node-7', [], { probe: silent() })],
        ['node-9', evacuated('node-9')],
      ]);
      const members = memberRow(count, (name) => was.get(name) ?? online(name));
      const boards = await serve([{ key: 'prod', members }]);
      const { title, tiles, problems, members: list } = wallOf(page);
      await page.setViewportSize({ width: 1920, height: 1080 });
      await page.clock.install();
      const keyboard = keyboardOf(page);
      await page.goto(`${boards.url}/wall?shift=off`);
      await expect(title).toContainText('node-3 has been offline');
      await expect(page.locator('.tone-online').first()).toBeVisible();
      // Let the lazy chunks load before stopping the proxy.
      await keyboard.arrived();
      await boards.close();
      await page.clock.fastForward('30:00');
      await expect(page.locator('main[data-stale]')).toBeVisible();
      await expect(list).toHaveAttribute('data-form', form);
      for (const screen of SCREENS) {
        await resizeWall(page, screen);
        await expectValidLayout(page, screen, `old, ${screen.width} wide`);
        // Members that were healthy share one icon. The others keep their icon's shape but lose its color.
        const drawn = (name: string) =>
          tiles
            .nth(Number(name.slice(5)) - 1)
            .locator('path')
            .first();
        const well = await drawn('node-1').getAttribute('d');
        expect(well).not.toBeNull();
        for (const name of ['node-3', 'node-9']) expect(await drawn(name).getAttribute('d')).not.toBe(well);
        expect(await drawn('node-12').getAttribute('d')).toBe(well);
        await expect(page.locator('.loud, .tone-online, .tone-offline, .tone-evacuated')).toHaveCount(0);
        const words = (await problems.count()) > 0 ? problems : list;
        await expect(words).toContainText(/node-3.*node-9/s);
        if (screen.width > screen.height) await expect(words).toContainText('was Offline');
      }
    });
  }
});
