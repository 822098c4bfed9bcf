import { checkedStep, type Dashboard, expect, expectAccessible, test } from '../fixtures.ts';

test.use({ plans: { prod: { members: 6, speed: 10, failureDomains: 3 } } });

const lanesOf = ({ page }: Dashboard, name: string) =>
  page.getByRole('group', { name }).getByRole('listitem');

/** Finds a lane by its heading, because the member chips inside it are also list items. */
const lane = (board: Dashboard, kind: string, name: string) =>
  lanesOf(board, kind).filter({ has: board.page.getByRole('heading', { name, exact: true }) });

test.describe('with no spare member to replace a voter', () => {
  test.use({ plans: { prod: { members: 3, speed: 10, failureDomains: 3 } } });

  test(
    'warns after a voter fails that losing another domain stops the database',
    { tag: '@slow' },
    async ({ board, sim }) => {
      const { page } = board;
      await page.goto('/clusters/prod?view=domains');
      const members = page.getByRole('region', { name: 'Members' });
      await expect(members).toContainText(
        'The cluster database survives the loss of any one failure domain.',
      );
      await sim.control.kill('node-3');
      await expect(members).toContainText(
        'While voters are missing, the loss of rack-1 or rack-2 stops the cluster database.',
      );
      await expect(lane(board, 'Failure domains', 'rack-1')).toContainText('currently, losing it stops');
      await expect(lane(board, 'Failure domains', 'rack-3')).toContainText('the database survives losing it');
      await expectAccessible(page, 'a failure domain that lost its voter');
    },
  );
});

test(
  'members are arranged by group and by failure domain',
  { tag: '@slow' },
  async ({ board, page, sim }) => {
    await checkedStep(
      page,
      'the groups view lists members in each of their groups and applies the filter',
      async () => {
        await sim.control.setGroups('node-2', ['default', 'gpu']);
        await sim.control.setGroups('node-5', ['gpu']);
        await sim.control.setGroupDescription('gpu', 'With graphics cards');

        await page.goto('/clusters/prod?view=groups');
        await expect(lane(board, 'Cluster groups', 'gpu')).toContainText('2 members, 1 of 3 voters');
        await expect(lane(board, 'Cluster groups', 'gpu')).toContainText('With graphics cards');
        await expect(lane(board, 'Cluster groups', 'default').getByRole('link')).toHaveCount(6);
        await expectAccessible(page, 'groups');

        await board.textFilter.fill('node-5');
        await expect(page).toHaveURL(/view=groups/);
        await expect(lane(board, 'Cluster groups', 'gpu')).toContainText('1 of 2 members');
        await expect(lane(board, 'Cluster groups', 'default')).toContainText('1 of 6 members');
        await board.textFilter.fill('nobody');
        await expect(page.getByRole('main')).toContainText('No matching members.');
      },
    );

    await checkedStep(
      page,
      'groups members by failure domain and shows the impact of losing each',
      async () => {
        await board.open();

        await page.getByRole('button', { name: 'Options' }).click();
        await board.arrangements.getByRole('button', { name: 'Failure domains' }).click();
        await expect(page).toHaveURL(/[?&]view=domains\b/);
        await page.keyboard.press('Escape');
        const members = page.getByRole('region', { name: 'Members' });
        await expect(members).toContainText(
          'The cluster database survives the loss of any one failure domain.',
        );
        for (const rack of ['rack-1', 'rack-2', 'rack-3']) {
          await expect(lane(board, 'Failure domains', rack)).toContainText('2 members, 1 of 3 voters');
          await expect(lane(board, 'Failure domains', rack)).toContainText('the database survives losing it');
        }
        await expect(lane(board, 'Failure domains', 'rack-1').getByRole('link')).toHaveText([
          /node-1.*leader/,
          /node-4/,
        ]);

        await sim.control.setFailureDomain('node-2', 'rack-1');
        await expect(members).toContainText(
          'rack-1 holds 2 of 3 voters: if it fails, the cluster database stops.',
        );
        await expect(lane(board, 'Failure domains', 'rack-1')).toContainText('losing it stops the database');
        await expectAccessible(page, 'a failure domain with a majority');

        await page.reload();
        await expect(members).toContainText('rack-1 holds 2 of 3 voters');
        await lane(board, 'Failure domains', 'rack-1')
          .getByRole('link', { name: /node-4/ })
          .click();
        await expect(board.title).toHaveText('node-4');
      },
    );
  },
);
