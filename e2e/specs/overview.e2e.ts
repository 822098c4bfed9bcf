import {
  checkedStep,
  expect,
  expectAccessible,
  expectNoLeakedValues,
  historyTest,
  test,
} from '../fixtures.ts';

test.use({ plans: { prod: { members: 5, speed: 10, failureDomains: 3 } } });

test(
  'shows the verdict, one status per member and how to monitor instances',
  { tag: '@quick' },
  async ({ board, sim }) => {
    await board.open();
    const { page } = board;

    await expect(page).toHaveURL(/\/clusters\/prod$/);
    await expect(page).toHaveTitle('● OK · prod · Rollcall');
    await expect(board.title).toHaveText('All 5 members are online');
    await expect(board.verdict).toContainText('Instances are not monitored.');
    await expect(board.verdict).toContainText('survives the loss of 1 member');
    await expect(board.header).toContainText(/live · \d s ago/);

    await expect(page.getByRole('region', { name: 'Members' })).toContainText(/LXD 5\.21\.\d/);
    await expect(board.table.getByRole('columnheader')).toHaveText([
      'Name',
      'Status',
      'Database',
      'Load',
      'Memory',
      'Storage',
      /^Last \d+ (?:s|min)$/,
      'URL',
    ]);
    await expect(board.cell('node-1', 'Database')).toHaveText('leader');
    await expect(board.rows.filter({ hasText: 'voter' })).toHaveCount(2);

    await expect(board.table).toHaveAttribute('aria-rowcount', '6');
    for (const { name } of await sim.control.members())
      await expect(board.statusCell(name)).toHaveText(/^Online(at least )?\d/);
    await expect(page.getByRole('region', { name: 'Activity in the last 7 days' })).toContainText(
      'No incidents.',
    );
    await expectAccessible(page, 'all is well');

    const notice = page.getByRole('note', { name: 'Limited access' });
    await expect(notice).toContainText(/cannot read instances.* or warnings/);
    await notice.getByRole('button', { name: 'Get read access' }).click();
    await expect(notice.getByText('rollcall enroll --renew prod TOKEN')).toBeVisible();
    await page.keyboard.press('Escape');
    // The closed Columns menu also gives the reason.
    await expect(page.getByText('No access to').filter({ visible: true })).toHaveCount(0);
    await expectNoLeakedValues(page);

    await test.step('a row opens the member page by mouse and by keyboard', async () => {
      // The whole row is clickable, not only the name.
      await board.row('node-2').click();
      await expect(page).toHaveURL(/\/clusters\/prod\/members\/node-2$/);
      await expect(board.title).toHaveText('node-2');
      await expect(page).toHaveTitle('● OK · node-2 · prod · Rollcall');

      await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Overview' }).click();
      await board.row('node-5').getByRole('link').focus();
      await page.keyboard.press('Enter');
      await expect(board.title).toHaveText('node-5');
    });
  },
);

test.describe('metrics', () => {
  test.use({ certificate: 'admin' });

  const busyTest = test.extend({
    // Set the usage before the proxy starts. After the first poll, hardware is polled only once a minute.
    async clusters({ clusters }, use) {
      for (const { control } of clusters.values()) {
        await control.setLoad('node-2', 0.5);
        await control.setMemoryUse('node-2', 0.42);
        await control.fillPool('node-2', 'local', 0.83);
        await control.setMemoryUse('node-3', 0.94);
      }
      await use(clusters);
    },
  });

  busyTest(
    'are shown, raise problems and go stale',
    { tag: '@slow' },
    async ({ board, page, rollcall, sim }) => {
      await checkedStep(page, 'are shown per member and as totals', async () => {
        await board.open();
        await expect(board.cell('node-2', 'Memory')).toHaveText('42%');
        await expect(board.cell('node-2', 'Storage')).toHaveText('83%');
        await expect(board.cell('node-2', 'Load')).toHaveText(/^\d+%$/);
        await expect(
          board.totals.getByRole('definition').filter({ hasNot: page.getByRole('img') }),
        ).toHaveText([
          /^\d+% of \d+ CPUs$/,
          /^\d+% [\d.]+\sGiB available$/,
          '83% local on node-2',
          /^\d+ of 30$/,
        ]);
        await expect(
          board.totals.getByRole('img', { name: /^Last \d+ (?:s|min): 83% to 83%/ }),
        ).toBeVisible();

        await board.columnHeader('Storage').click();
        await expect(board.page).toHaveURL(/sort=-storage/);
        await expect(board.names.first()).toHaveText('node-2');
      });

      await checkedStep(
        page,
        'raise a notice for high memory use and degrade the cluster for a full pool',
        async () => {
          await board.open();
          await expect(page.getByRole('region', { name: 'Worth a look' })).toContainText(/Memory .*94% used/);
          await expect(board.page).toHaveTitle(/OK/);
          await expect(board.cell('node-3', 'Memory')).toContainText('nearly full');
          await sim.control.fillPool('node-3', 'local', 0.96);
          await expect(board.title).toHaveText(/^(Storage p|P)ool local .*96% full/);
          await expect(board.page).toHaveTitle(/Degraded/);
          await expectAccessible(board.page, 'little room');
        },
      );

      await checkedStep(page, 'of a down member go stale and are excluded from totals', async () => {
        await board.open();
        await expect(board.cell('node-5', 'Load')).toHaveText(/\d/);
        await sim.control.kill('node-5');
        await expect(board.cell('node-5', 'Load')).toHaveText('–');
        await expect(board.cell('node-5', 'Memory')).toContainText(/updated \d+ s ago/);
        await expect(board.totals).toContainText('Load, 4 of 5 members');
        await expectAccessible(board.page, 'old numbers');
      });

      await checkedStep(page, 'have no current totals while Rollcall is unreachable', async () => {
        rollcall.freeze();
        await expect(board.verdict).toContainText('cannot reach Rollcall');
        await expect(board.totals.getByText('– no data')).toHaveCount(4);
      });
    },
  );
});

test.describe('with a short alert delay', () => {
  test.use({ settings: { alerts: { after: '1s' } } });

  test('lists an incident once it is resolved', { tag: '@slow' }, async ({ board, page, sim }) => {
    const recent = page.getByRole('region', { name: 'Activity in the last 7 days' });
    await board.open();
    await sim.control.kill('node-5');
    await expect(board.verdict.getByRole('link', { name: 'View incident' })).toBeVisible();
    await expect(recent).toContainText('No resolved incidents');
    await sim.control.start('node-5');
    await recent.getByRole('link', { name: /^node-5 was/ }).click();
    await expect(page).toHaveURL(/\/incidents\/./);
  });
});

historyTest.describe('a cluster with 95 days of history', () => {
  historyTest.use({ past: { members: 3, days: 95 } });

  historyTest(
    'shows cluster and member availability over 24 h, 30 and 90 days',
    { tag: '@slow' },
    async ({ board, page }) => {
      // The history ends with a 10-minute data gap, which must not hide the availability figures.
      await board.open();
      await expect(page.getByRole('region', { name: 'Activity in the last 7 days' })).toContainText(
        /Database available [\d.]+% over 24 h \(no data for 0\.\d\d%\), [\d.]+% over 30 days.*, [\d.]+% over 90 days/,
      );
      await expectNoLeakedValues(page);
      await page.goto('/clusters/prod/members/node-2');
      await board.showEvidence();
      await expect(page.getByRole('main')).toContainText(
        /Reachable [\d.]+% over 24 h.*, [\d.]+% over 30 days.*, [\d.]+% over 90 days/,
      );
    },
  );
});
