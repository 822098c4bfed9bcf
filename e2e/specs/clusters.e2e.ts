import { awaitKeyboard, checkedStep, expect, expectAccessible, test } from '../fixtures.ts';

test.use({ plans: { lab: { members: 1, speed: 10, version: 'incus-6' }, prod: { members: 3, speed: 10 } } });

test('a small site has a row for each server, and its first problem is the headline', async ({
  board,
  clusters,
  page,
}) => {
  await page.goto('/');
  const table = page.getByRole('table', { name: 'Servers' });
  const rows = table.locator('tbody tr');
  const names = table.getByRole('rowheader');
  await expect(board.title).toHaveText(/^All servers are up\./);
  await expect(table.getByRole('columnheader')).toHaveText([
    'Name',
    'Status',
    'Load',
    'Memory',
    'Storage',
    'Instances',
    /\d/,
  ]);
  // Healthy clusters keep the order of the configuration. One with a single member is still a cluster.
  const healthyOrder = ['lab', 'node-1', 'prod', 'node-1', 'node-2', 'node-3'];
  await expect(names).toHaveText(healthyOrder);
  await expect(rows.first()).toContainText(/Incus 6\.0\.4/);
  await expect(rows.first()).toContainText(
    'The only member is online and reachable. Instances are not monitored.',
  );
  await expect(rows.last()).toContainText(/\d+%.*\d+%/);
  await expect(rows.last().getByRole('link', { name: 'node-3' })).toHaveAttribute(
    'href',
    '/clusters/prod/members/node-3',
  );
  await expect(page).toHaveTitle('● OK · Clusters · Rollcall');

  await awaitKeyboard(page);
  await rows.last().hover();
  const box = await rows.last().boundingBox();
  await clusters.get('prod')?.control.kill('node-3');
  await expect(board.title).toContainText('node-3');
  await expect(rows.last()).toContainText(/Offline|Unreachable/);
  await expect(names).toHaveText(healthyOrder);
  expect(await rows.last().boundingBox()).toEqual(box);

  await board.title.hover();
  await expect(names).toHaveText(['prod', 'node-3', 'node-1', 'node-2', 'lab', 'node-1']);
  await expect(rows.first()).toContainText('Degraded');
  await expect(page).toHaveTitle('▲ Degraded · Clusters · Rollcall');
  const incident = page.getByRole('group', { name: 'Incident' });
  await expect(incident.getByRole('link', { name: 'View incident' })).toBeVisible({ timeout: 40_000 });
  await expect(incident.getByRole('button', { name: 'Acknowledge' })).toBeVisible();
  await expectAccessible(page, 'several clusters, one of them in trouble');

  await table.getByRole('link', { name: 'prod', exact: true }).click();
  await expect(page).toHaveURL(/\/clusters\/prod$/);
  await expect(board.rows).toHaveCount(3);
});

test.describe('with more than twelve servers', () => {
  test.use({ plans: { lab: { members: 10, speed: 10 }, prod: { members: 3, speed: 10 } } });

  test('clusters have a row each, in the order of attention', async ({ board, clusters, page }) => {
    await page.goto('/');
    const table = page.getByRole('table', { name: 'Clusters' });
    const rows = table.locator('tbody tr');
    await expect(table.getByRole('columnheader')).toHaveText([
      'Name',
      'Status',
      'Servers',
      'Instances',
      'Memory',
      'Fullest pool',
      'Version',
    ]);
    await expect(table.getByRole('rowheader')).toHaveText(['lab', 'prod']);
    await expect(rows.last()).toContainText(/\d+%.*\d+%/);

    await clusters.get('prod')?.control.kill('node-3');
    await expect(board.title).toContainText('node-3');
    await expect(table.getByRole('rowheader')).toHaveText(['prod', 'lab']);
    await expect(rows.first()).toContainText(/Degraded.*node-3/);
    await expect(rows.first().getByRole('img')).toHaveAccessibleName(
      'node-1 online, node-2 online, node-3 down',
    );
    await expectAccessible(page, 'a row for each cluster');
  });
});

test.describe('with a standalone server', () => {
  test.use({ plans: { nas: { members: 1, standalone: true, speed: 10 }, prod: { members: 3, speed: 10 } } });

  test('the server has one row under its configured name', async ({ page }) => {
    await page.goto('/');
    const names = page.getByRole('table', { name: 'Servers' }).getByRole('rowheader');
    await expect(names).toHaveText([/^nas\s+LXD/, 'prod', 'node-1', 'node-2', 'node-3']);
    await expect(names.first().getByRole('link')).toHaveAttribute('href', '/clusters/nas');
  });

  test('the proxy renders the rows of all servers', async ({ page, rollcall }) => {
    for (const key of ['nas', 'prod'])
      await expect.poll(async () => (await rollcall.cluster(key)).verdict.level).toBe('ok');
    const html = await (await page.request.get('/', { headers: { accept: 'text/html' } })).text();
    expect(html).toContain('href="/clusters/prod/members/node-3"');
    expect(html).toContain('standalone-row');
  });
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
      await expect(board.title).toHaveText(/^All servers are up\./);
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
      await expect(board.title).toHaveText(/^All servers are up\./);
      await expect(page.getByRole('banner')).toContainText('live');
      await rollcall.kill();
      await expect(board.title).toContainText('No data');
      const rows = page.getByRole('table', { name: 'Servers' }).locator('tbody tr');
      await expect(rows).toContainText(Array.from({ length: 6 }, () => 'Unknown'));
      await expect(rows.locator('.tone-online')).toHaveCount(0);
      // A server's figures remain, but each has its age.
      const figures = rows.getByRole('cell').filter({ hasText: '%' });
      await expect(figures.filter({ hasNotText: 'ago' })).toHaveCount(0);
    },
  );
});
