/** What the wall of one cluster shows, and how it draws attention to a problem. */

import type { Locator } from '@playwright/test';
import { expect, expectAccessible, test, awaitKeyboard } from '../fixtures.ts';
import { fakeClustersTest, memberRow, offline, online } from '../fixtures/fake-clusters.ts';
import { HEALTHY } from '../fixtures/healthy.ts';
import { expectReadableLayout, resizeWall, wallOf } from '../fixtures/wall.ts';

const WIDE = { width: 1920, height: 1080 };

const areaShareOf = async (part: Locator): Promise<number> => {
  const { width = 0, height = 0 } = (await part.boundingBox()) ?? {};
  return (width * height) / (WIDE.width * WIDE.height);
};

test(
  'members fill a healthy wall, also in maintenance, and a problem takes over',
  { tag: '@quick' },
  async ({ page, sim }) => {
    const { title, verdict, tiles, lastIncident, database, clock, age } = wallOf(page);
    await page.setViewportSize(WIDE);
    await page.goto('/wall/prod');
    await expect(title).toHaveText(HEALTHY);
    await expect(verdict).toContainText('Instances are not monitored.');
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
    await expect(page.getByRole('banner')).toHaveCount(0);
    await expect(page.locator('a, button, input, select, [tabindex]')).toHaveCount(0);
    await expect(lastIncident).toHaveText(/^No incident in \d+ s of history$/);
    await expect(tiles.first().getByRole('img', { name: 'Load' })).toBeVisible();
    await expect(database).toHaveCount(0);
    await expect(clock).toHaveText(/^\d\d:\d\d:\d\d UTC$/);
    await expect(age).toContainText(/live · \d s old/);
    const shares = await Promise.all((await tiles.all()).map(areaShareOf));
    expect(shares.reduce((sum, each) => sum + each)).toBeGreaterThan(0.65);

    await expect(verdict).toContainText("Ceph's health is not monitored.");

    await sim.control.evacuate('node-3');
    await expect(title).toHaveText('node-3 is evacuated');
    await expect(tiles.filter({ hasText: 'node-3' })).toContainText('Evacuated');
    await expect(page.locator('.loud')).toHaveCount(0);

    await sim.control.kill('node-2');
    await expect(title).toContainText('The daemon of node-2 is not running');
    await expect(verdict).toContainText(/^prod·Degraded.*for \d+\ss, since \d\d:\d\d/);
    await expect(verdict.getByRole('note', { name: 'Next step' })).toContainText('node-2');
    await expect(tiles).toHaveText([/node-1/, /node-3.*Evacuated/]);
    await expect(database).toHaveText('2 of 3 voters: no other may fail');
    expect(await areaShareOf(verdict)).toBeGreaterThan(0.5);
  },
);

test.describe('with access to instances', () => {
  test.use({ certificate: 'admin', plans: { prod: { members: 3, instances: 0, speed: 10 } } });

  test(
    'hides the time without an incident when a problem starts',
    { tag: '@slow' },
    async ({ page, sim }) => {
      const { tiles, verdict, lastIncident } = wallOf(page);
      const db = { project: 'default', name: 'db-1' };
      const config = { 'user.rollcall.watch': 'true' };
      await sim.control.createInstance({ ...db, member: 'node-2', status: 'Running', config });
      await page.goto('/wall/prod');
      await expect(tiles.nth(1)).toContainText('1 running');
      await expect(lastIncident).toHaveCount(1);

      await sim.control.exitInstance(db);
      await expect(verdict).toContainText('Degraded');
      // Without retries, because the incident that opens later hides the text too.
      expect(await lastIncident.count()).toBe(0);
    },
  );

  test('names the instances of a dead host', { tag: '@slow' }, async ({ page, sim }) => {
    const { tiles, title, verdict } = wallOf(page);
    const running = { project: 'default', member: 'node-2', status: 'Running' } as const;
    await sim.control.createInstance({ ...running, name: 'db-1' });
    await sim.control.createInstance({ ...running, name: 'job', ephemeral: true });
    await page.goto('/wall/prod?shift=off');
    await resizeWall(page, WIDE);
    await expect(tiles.nth(1)).toHaveText(
      /^node-22 runningdb-1jobLoadload \d+%last \d+ smemory \d+% · storage \d+%$/,
    );

    await sim.control.cutPower('node-2');
    await expect(title).toContainText('2 instances affected');
    await expect(verdict.getByRole('group', { name: 'State unknown' })).toContainText('db-1');
    await expect(tiles).toHaveText([/^node-1/, /^node-3/]);
    await expectReadableLayout(page, WIDE, 'a dead host');
    await expectAccessible(page, 'a dead host');
  });
});

fakeClustersTest('many flapping members are labeled per tile', { tag: '@slow' }, async ({ page, serve }) => {
  // Six outages per member produce far more changes than the page's list of recent changes contains.
  const roles = (number: number) =>
    ['database-leader', 'database'].slice(Math.min(number - 1, 1), number <= 3 ? 2 : 0);
  const well = memberRow(60, (name, number) => online(name, roles(number)));
  const away = well.map((each, index) => (index < 20 ? each : offline(each.server_name, 0)));
  const boards = await serve([{ key: 'prod', members: well }]);
  const { title, tiles, apart } = wallOf(page);
  const flapping = tiles.or(apart).filter({ hasText: 'flapped 6x' });
  await page.setViewportSize(WIDE);
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(title).toHaveText('All 60 members are online');
  for (let time = 1; time <= 6; time += 1) {
    for (const members of [away, well]) boards.show([{ key: 'prod', members }]);
  }
  await expect(flapping).toHaveCount(40);
  await expect(flapping.first()).toHaveClass(/tone-attention/);
  await expectReadableLayout(page, WIDE, 'flapping');
  await expectAccessible(page, 'flapping');
  // The flap count survives a reload.
  await page.reload();
  await expect(flapping).toHaveCount(40);
});

test.describe('the browser tab', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'shows the status in its title and icon',
    { tag: '@slow' },
    async ({ page, request, sim, rollcall }) => {
      const icon = page.locator('link[rel=icon]');
      for (const address of ['/clusters/prod/members/node-1', '/clusters/prod']) {
        await page.goto(address);
        await expect(page).toHaveTitle(/^● OK/);
        await expect(icon).toHaveAttribute('href', /\/mark-[\w-]+\.svg$/);
        expect(await icon.getAttribute('href')).not.toMatch(/degraded|critical|unknown/);
      }
      await sim.control.kill('node-3');
      for (const address of ['/clusters/prod/timeline', '/wall']) {
        await page.goto(address);
        await expect(page).toHaveTitle(/^▲ Degraded/);
        await expect(icon).toHaveAttribute('href', /\/mark-degraded-/);
      }
      const response = await request.get((await icon.getAttribute('href')) ?? '');
      expect(response.headers()['content-type']).toContain('image/svg+xml');
      // With the proxy down, the icon must come from the browser cache.
      await awaitKeyboard(page);
      await rollcall.kill();
      await expect(page).toHaveTitle(/^\? Unknown/);
      await expect(icon).toHaveAttribute('href', /\/mark-unknown-/);
      const fetchCachedIcon = `fetch(document.querySelector('link[rel=icon]').href, { cache: 'force-cache' }).then(({ ok }) => ok)`;
      expect(await page.evaluate(fetchCachedIcon)).toBe(true);
      await rollcall.start();
      await expect(icon).toHaveAttribute('href', /\/mark-degraded-/);
    },
  );
});
