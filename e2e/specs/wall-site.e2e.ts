/** What the wall of several clusters shows, and which problem gets its panel. */

import { awaitKeyboard, expect, expectAccessible, test } from '../fixtures.ts';
import { acknowledge } from '../fixtures/alerts.ts';
import { expectSiteFits, siteWallOf } from '../fixtures/site-wall.ts';
import { SCREENS, THREE_CLUSTERS } from '../fixtures/wall.ts';

const WIDE = { width: 1920, height: 1080 };
const AMBER = 'rgb(255, 190, 61)';

test.use({ plans: THREE_CLUSTERS, viewport: WIDE, settings: { alerts: { after: '1s' } } });

test('maps a healthy site, and gives the panel to a problem until it is acknowledged', async ({
  page,
  clusters,
  request,
}) => {
  const { title, panel, lines, names, cells } = siteWallOf(page);
  await page.goto('/wall?shift=off');
  await expect(title).toHaveText('All 11 servers are online');
  await expect(names).toHaveText(['alpha', 'beta', 'gamma']);
  await expect(cells('beta')).toHaveText(['1', '2', '3', '4', '5']);
  await expect(panel.or(lines)).toHaveCount(0);
  await expect(page).toHaveTitle(/^● OK · All clusters/);
  await expectSiteFits(page, WIDE, 'healthy');

  await clusters.get('gamma')?.control.kill('node-3');
  await expect(panel).toContainText(/^gamma·Degraded.*The daemon of node-3 is not running/);
  await expect(panel).toHaveCSS('background-color', AMBER);
  await expect(names).toHaveText(['gamma', 'alpha', 'beta']);
  await expect(cells('gamma').last()).toHaveAccessibleName('node-3: down');
  await expect(lines).toHaveCount(0);
  await expect(page).toHaveTitle(/^▲ Degraded · All clusters/);
  await expectSiteFits(page, WIDE, 'one problem');

  await acknowledge(request, 'gamma', 'On my way');
  await expect(title).toHaveText('1 of 11 servers is down');
  await expect(panel).toHaveCount(0);
  await expect(lines).toHaveText([/^gamma: .*node-3.*Acknowledged: “On my way”$/]);
  await expect(cells('gamma').last()).toHaveAccessibleName('node-3: down');
  await expectSiteFits(page, WIDE, 'acknowledged');

  await clusters.get('beta')?.control.kill('node-5');
  await expect(panel).toContainText(/^beta·Degraded.*node-5/);
  await expect(lines).toHaveText([/^gamma: .*Acknowledged/]);
  await expectAccessible(page, 'a new problem and an acknowledged one');
});

test.describe('with access to instances', () => {
  test.use({
    certificate: 'viewer',
    plans: { lab: { members: 6, speed: 10, instances: 0 }, prod: { members: 3, speed: 10, instances: 0 } },
  });

  test('a dead cluster takes the panel as a fault, and shows no old value', async ({ page, clusters }) => {
    const { title, panel, lines, place, cells, age, hatching } = siteWallOf(page);
    const [lab, prod] = [clusters.get('lab')?.control, clusters.get('prod')?.control];
    for (const name of ['db-1', 'db-2'])
      await prod?.createInstance({ name, member: 'node-2', status: 'Running' });
    await page.goto('/wall?shift=off');
    await expect(place('prod')).toContainText(/2 running.*\d+%/);
    await lab?.kill('node-3');
    await expect(panel).toContainText(/^lab·Degraded/);

    for (const name of ['node-1', 'node-2', 'node-3']) await prod?.cutPower(name);
    await expect(panel).toContainText(/^Outageprod is unreachable.*It last had 2 running instances\./);
    await expect(page.locator('[data-wall-level=critical]').filter({ has: panel })).toBeVisible();
    await expect(lines).toHaveText([/^lab: .*node-3.*Not acknowledged$/]);
    await expect(cells('prod').and(page.locator('[data-state=offline]'))).toHaveCount(3);
    await expect(place('prod')).not.toContainText(/running|%/);
    // The wall itself still has fresh data from Rollcall.
    await expect(age).toContainText(/^live/);
    await expect(hatching).toHaveCount(0);
    for (const screen of SCREENS) await expectSiteFits(page, screen, 'a dead cluster');
    await expectAccessible(page, 'a dead cluster');

    await page.goto('/');
    const rows = page.getByRole('table', { name: 'Servers' }).locator('tbody tr:first-child');
    await expect(title).toContainText(/unreachable|respond/);
    await expect(page.getByRole('region', { name: 'Verdict' })).toContainText(/Unreachable · prod/);
    await expect(rows).toHaveText([/^prodUnreachable.*last had 2/, /^labDegraded/]);
    await expect(rows.first()).not.toContainText('%');
  });
});

test.describe('without the proxy', () => {
  test.use({ certificate: 'viewer', failedRequestsExpected: true });

  test(
    'the wall is hatched, and shows no old value as current',
    { tag: '@slow' },
    async ({ page, clusters, rollcall }) => {
      const { title, verdict, panel, lines, map, names, clock, age, hatching } = siteWallOf(page);
      await page.goto('/wall?shift=off');
      await expect(map).toContainText(/running.*%/);
      await clusters.get('gamma')?.control.kill('node-3');
      await expect(panel).toContainText('The daemon of node-3 is not running');
      await awaitKeyboard(page);

      rollcall.freeze();
      await expect(page.locator('main[data-stale]')).toBeVisible();
      await expect(hatching).toBeVisible();
      await expect(title).toHaveText('No fresh data');
      await expect(verdict).toContainText('cannot reach Rollcall');
      await expect(age).toContainText(/^not live/);
      await expect(clock).toBeVisible();
      await expect(page).toHaveTitle(/^\? Unknown · All clusters/);
      await expect(lines).toHaveText([/^Last known: gamma: .*node-3/]);
      await expect(names).toHaveText(['gamma', 'alpha', 'beta']);
      await expect(names.first()).toHaveAccessibleName('gamma: was Degraded');
      await expect(map.locator('[data-state=unknown]')).toHaveCount(11);
      await expect(map).not.toContainText(/running|%/);
      await expect(page.locator('.loud, .tone-online, .tone-attention, .tone-offline')).toHaveCount(0);
      for (const screen of SCREENS) await expectSiteFits(page, screen, 'stale');
      await expectAccessible(page, 'several clusters, old');

      rollcall.thaw();
      await expect(panel).toContainText('The daemon of node-3 is not running');
      await expect(hatching.or(lines)).toHaveCount(0);
    },
  );
});
