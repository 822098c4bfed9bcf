import { checkedStep, expect, expectAccessible, test } from '../fixtures.ts';

test.use({ plans: { prod: { members: 3, speed: 10 }, lab: { members: 1, speed: 10, version: 'incus-6' } } });

test('several clusters have a card each, the worst first', async ({ board, page, sim }) => {
  await page.goto('/');
  const cards = page.getByRole('main').getByRole('article');
  await expect(board.title).toHaveText('Both clusters are fine.');
  await expect(cards.getByRole('heading')).toHaveText(['lab', 'prod']);
  await expect(cards.first()).toContainText(/Incus 6\.0\.4/);
  await expect(cards.first()).toContainText(
    'The only member is online and reachable. Instances are not monitored.',
  );
  await expect(page).toHaveTitle('● OK · Clusters · Rollcall');

  await sim.control.kill('node-3');
  await expect(board.title).toHaveText('1 cluster degraded.');
  await expect(cards.getByRole('heading')).toHaveText(['prod', 'lab']);
  await expect(cards.first()).toContainText('Degraded');
  await expect(cards.first()).toContainText('1 Offline');
  await expect(page).toHaveTitle('▲ Degraded · Clusters · Rollcall');
  await expectAccessible(page, 'several clusters, one of them in trouble');

  await cards.first().click();
  await expect(page).toHaveURL(/\/clusters\/prod$/);
  await expect(board.rows).toHaveCount(3);
});

test(
  'clusters are switched and monitored independently',
  { tag: '@slow' },
  async ({ board, clusters, page, sim }) => {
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

      await sim.control.evacuate('node-2');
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
      await expect(page.getByRole('main').getByRole('article').first()).toContainText('Unknown');
    },
  );
});
