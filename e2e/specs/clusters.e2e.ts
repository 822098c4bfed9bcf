import { checkedStep, expect, expectAccessible, test } from '../fixtures.ts';

test.use({ plans: { lab: { members: 1, speed: 10, version: 'incus-6' }, prod: { members: 3, speed: 10 } } });

test('several clusters have a row each, in the order of attention', async ({ board, clusters, page }) => {
  await page.goto('/');
  const table = page.getByRole('table', { name: 'Clusters' });
  const rows = table.locator('tbody tr');
  await expect(board.title).toHaveText('Both clusters are fine.');
  await expect(table.getByRole('columnheader')).toHaveText([
    'Cluster',
    'Status',
    'Members',
    'Instances',
    'Memory',
    'Fullest pool',
    'Version',
  ]);
  // Healthy clusters keep the order of the configuration.
  await expect(table.getByRole('rowheader')).toHaveText(['lab', 'prod']);
  await expect(rows.first()).toContainText(/Incus 6\.0\.4/);
  await expect(rows.first()).toContainText(
    'The only member is online and reachable. Instances are not monitored.',
  );
  await expect(rows.last()).toContainText(/\d+%.*\d+%/);
  await expect(page).toHaveTitle('● OK · Clusters · Rollcall');

  await clusters.get('prod')?.control.kill('node-3');
  await expect(board.title).toHaveText('1 cluster degraded.');
  await expect(table.getByRole('rowheader')).toHaveText(['prod', 'lab']);
  await expect(rows.first()).toContainText(/Degraded.*node-3/);
  await expect(rows.first().getByRole('img')).toHaveAccessibleName(
    'node-1 online, node-2 online, node-3 down',
  );
  await expect(page).toHaveTitle('▲ Degraded · Clusters · Rollcall');
  await expectAccessible(page, 'several clusters, one of them in trouble');

  await table.getByRole('link', { name: 'prod', exact: true }).click();
  await expect(page).toHaveURL(/\/clusters\/prod$/);
  await expect(board.rows).toHaveCount(3);
});

test(
  'clusters are switched and monitored independently',
  { tag: '@slow' },
  async ({ board, clusters, page }) => {
    await checkedStep(page, 'the cluster switcher opens another cluster or the cluster list', async () => {
      await board.open('/clusters/prod');
      await page.getByRole('button', { name: 'Cluster: prod' }).click();
      const menu = page.getByRole('navigation', { name: 'Clusters' });
      await expectAccessible(page, 'the switcher is open');
      await menu.getByRole('link', { name: /^lab/ }).click();
      await expect(page).toHaveURL(/\/clusters\/lab$/);
      await expect(menu).toBeHidden();
      await expect(board.rows).toHaveCount(1);
      await expect(board.names).toHaveText(['node-1']);

      await page.getByRole('button', { name: 'Cluster: lab' }).click();
      await menu.getByRole('link', { name: 'All clusters' }).click();
      await expect(board.title).toHaveText('Both clusters are fine.');
    });

    await checkedStep(page, 'a cluster that hangs does not disturb the other', async () => {
      await board.open('/clusters/prod');
      await expect(board.title).toHaveText('All 3 members are online');
      await clusters.get('lab')?.control.freeze('node-1');

      await page.getByRole('button', { name: 'Cluster: prod' }).click();
      const menu = page.getByRole('navigation', { name: 'Clusters' });
      await expect(menu.getByRole('link', { name: /^lab/ })).toContainText('Unknown');
      await expect(board.header).toContainText(/(?<!not )live · /);
      await expect(board.staleBanner).toBeHidden();

      await clusters.get('prod')?.control.evacuate('node-2');
      await expect(board.statusCell('node-2')).toContainText('Evacuated');
      await expect(board.title).toContainText('node-2 is evacuated');
    });
  },
);

test.describe('with the proxy down', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'the cluster list shows No data and an Unknown status',
    { tag: '@slow' },
    async ({ board, page, rollcall }) => {
      await page.goto('/');
      await expect(board.title).toHaveText('Both clusters are fine.');
      await expect(page.getByRole('banner')).toContainText('live');
      await rollcall.kill();
      await expect(board.title).toContainText('No data');
      const rows = page.getByRole('table', { name: 'Clusters' }).locator('tbody tr');
      await expect(rows).toContainText(['Unknown', 'Unknown']);
      await expect(rows.filter({ hasText: '%' }).or(rows.locator('.tone-online'))).toHaveCount(0);
    },
  );
});
