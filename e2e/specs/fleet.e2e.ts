/** The overview and timeline of all clusters. */

import { awaitKeyboard, expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';
import { fakeClustersTest } from '../fixtures/fake-clusters.ts';
import { fakeFleet } from '../fixtures/fake-fleet.ts';

fakeClustersTest(
  'a hundred clusters: those in trouble first, groups by a label, and any member by its name',
  { tag: '@slow' },
  async ({ page, serve }) => {
    const boards = await serve(fakeFleet(100, 7));
    const main = page.getByRole('main');
    await page.goto(boards.url);
    await expect(main.getByText('100 clusters, 1,000 members')).toBeVisible();
    const rows = main.locator('tbody tr');
    const healthy = rows.filter({ has: page.getByText('OK', { exact: true }) });
    await expect(rows).toHaveCount(100);
    await expect(rows.first()).toContainText('vienna-01');
    await expect(healthy).toHaveCount(93);
    await expect(rows.nth(7).and(healthy.first())).toContainText('salzburg-08');
    await awaitKeyboard(page);
    await expectAccessible(page, 'a hundred clusters');

    await main.getByRole('combobox', { name: 'Group by' }).selectOption('site');
    await expect(page).toHaveURL(/\?group=site$/);
    await expect(main.getByRole('heading', { level: 2 })).toHaveText([
      'vienna',
      'graz',
      'linz',
      'salzburg',
      'Worth a look',
      'Activity in the last 7 days',
    ]);
    await expect(main.getByRole('region', { name: 'graz' })).toContainText('2 clusters degraded.');
    await expect(main.getByRole('table', { name: 'graz' }).getByRole('rowheader')).toHaveCount(25);
    await page.reload();
    await expect(main.getByRole('region').getByRole('table')).toHaveCount(4);
    await awaitKeyboard(page);
    await expectAccessible(page, 'in groups');
    await page.setViewportSize({ width: 390, height: 844 });
    await expectNoHorizontalScroll(page, 'a hundred clusters on a phone');

    await main.getByRole('button', { name: 'Find a server or instance' }).click();
    await page.keyboard.type('linz-99 node-7');
    const found = page.locator('[role=option][data-highlighted]');
    await expect(found).toHaveText('node-7linz-99');
    await expect(found).toHaveAttribute('href', '/clusters/linz-99/members/node-7');
  },
);

test.describe('two clusters', () => {
  test.use({ plans: { lab: { members: 1, speed: 10 }, prod: { members: 3, speed: 10 } } });

  test('have a timeline with short presets, pan and zoom', async ({ page }) => {
    await page.goto('/timeline');
    await awaitKeyboard(page);
    const presets = page.getByRole('navigation', { name: 'Time range' });
    await presets.getByRole('link', { name: '15 min' }).click();
    await expect(page.getByText('in the last 15 minutes')).toBeVisible();
    await presets.getByRole('link', { name: '6 h' }).click();
    await expect(page.getByText('in the last 6 hours')).toBeVisible();

    const timeOf = (name: string) => Date.parse(new URL(page.url()).searchParams.get(name) ?? '');
    await page.getByRole('button', { name: 'Zoom in' }).click();
    await expect.poll(() => timeOf('to') - timeOf('from')).toBe(3 * 3_600_000);
    const fromMs = timeOf('from');
    await page.getByRole('button', { name: 'Earlier', exact: true }).click();
    await expect.poll(() => fromMs - timeOf('from')).toBe(1.5 * 3_600_000);

    await page.setViewportSize({ width: 360, height: 780 });
    await expectNoHorizontalScroll(page, 'the presets on a phone');
  });

  test(
    'sort the one in trouble first, but not under the pointer',
    { tag: '@slow' },
    async ({ page, clusters }) => {
      await page.goto('/timeline');
      await awaitKeyboard(page);
      const table = page.getByRole('table', { name: 'Clusters' });
      await expect(table.getByRole('columnheader', { name: 'When' })).toContainText(/\d+ [A-Z][a-z]{2}/);
      const names = table.getByRole('rowheader');
      await expect(names).toHaveText(['lab', 'prod']);
      await names.first().hover();
      await clusters.get('prod')?.control.kill('node-3');
      await expect(async () => {
        // A pointer that rests for long releases the order.
        await names.last().hover();
        await names.first().hover();
        await expect(table.getByRole('link', { name: '1', exact: true })).toBeVisible({ timeout: 1000 });
      }).toPass({ timeout: 60_000 });
      await expect(names).toHaveText(['lab', 'prod']);
      await page.getByRole('heading', { name: 'Timeline' }).hover();
      await expect(names).toHaveText(['prod', 'lab']);
    },
  );

  test(
    'share one timeline that labels and filters changes by cluster',
    { tag: '@slow' },
    async ({ board, page, clusters }) => {
      await page.goto('/');
      await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Timeline' }).click();
      await expect(page).toHaveURL(/\/timeline$/);
      await expect(board.title).toHaveText('Timeline');
      await page.getByText('All changes', { exact: true }).click();
      const lines = page.getByRole('list', { name: /^Activity on/ }).getByRole('listitem');
      await clusters.get('prod')?.control.kill('node-3');
      await clusters.get('lab')?.control.setDescription('node-1', 'a new one');
      await expect(
        lines.filter({ hasText: 'prod' }).filter({ hasText: 'node-3' }).filter({ hasText: 'not resolved' }),
      ).toHaveCount(1, { timeout: 30_000 });
      await expect(lines.filter({ hasText: 'lab' }).filter({ hasText: 'a new one' })).toHaveCount(1);
      const prod = page.getByRole('table', { name: 'Clusters' }).getByRole('row', { name: /^prod/ });
      await expect(prod.getByRole('link', { name: '1', exact: true })).toBeVisible({ timeout: 40_000 });
      await expectAccessible(page, 'the timeline of all clusters');

      await page.getByRole('combobox', { name: 'Changes' }).selectOption('Status changed to Degraded');
      await expect(lines.filter({ hasText: 'lab' })).toHaveCount(0);
      await expect(lines.first()).toContainText(/ok → degraded.*prod$/);
      await page.getByRole('combobox', { name: 'Cluster' }).selectOption('lab');
      await expect(page).toHaveURL(/\/timeline\?level=degraded&cluster=lab$/);
      await expect(page.getByText('No changes were recorded in this time range.')).toBeVisible();

      // A filter in the URL opens the log.
      await page.reload();
      await expect(page.getByText('No changes were recorded in this time range.')).toBeVisible();

      // A time before any changes were recorded.
      await page.goto(`/timeline?at=${new Date(Date.now() - 3_600_000).toISOString()}`);
      await expect(page.getByRole('region', { name: 'Selected time' })).toBeVisible();
      await expect(page.getByText('No data in this range')).toBeVisible();
      await page.getByText('All changes', { exact: true }).click();
      await expect(page.getByText('No changes were recorded in this time range.')).toBeVisible();
    },
  );
});

test.describe('the timeline of all clusters', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'keeps an incident open in a zoomed range and without a connection',
    { tag: '@slow' },
    async ({ page, rollcall, sim }) => {
      await page.clock.install();
      await sim.control.kill('node-3');
      await page.goto('/timeline?range=1h');
      await expect(page.getByText(/^It has been open for/)).toBeVisible({ timeout: 60_000 });
      await page.getByRole('button', { name: 'Zoom in' }).click();
      await expect(page.getByText('1 incident in this range')).toBeVisible();
      await page.clock.fastForward(30_000);
      await expect(page.getByText(/^At the end of this range, it had been open for/)).toBeVisible();
      await page.getByRole('navigation', { name: 'Time range' }).getByRole('link', { name: '1 h' }).click();
      await expect(page.getByText('1 incident in the last hour')).toBeVisible();

      await rollcall.kill();
      const outdated = page.getByText(/^At the last update, it had been open for/);
      await expect(outdated).toBeVisible({ timeout: 60_000 });
      await page.clock.fastForward(120_000);
      await expect(page.getByText('Could not update the incidents')).toBeVisible();
      await expect(outdated).toBeVisible();
    },
  );
});
