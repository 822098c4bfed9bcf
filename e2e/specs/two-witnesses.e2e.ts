import { expect, expectAccessible, expectNoSlips, test } from '../fixtures.ts';

test(
  'a blocked member is a problem, but an evacuated one is OK even when down',
  { tag: '@slow' },
  async ({ board, sim }) => {
    await board.open();
    await sim.control.block('node-3');
    await expect(board.statusCell('node-3')).toContainText('Blocked');
    await expect(board.probeCell('node-3')).toContainText(' ms');
    await expect(board.title).toHaveText('node-3 is blocked: LXD version is older than other members.');
    await expect(board.names.first()).toHaveText('node-3');
    await expectNoSlips(board.page);

    await sim.control.unblock('node-3');
    await sim.control.evacuate('node-3');
    await expect(board.title).toHaveText(
      '2 of 3 members are online and reachable; node-3 is in maintenance. Instances are not monitored.',
    );
    await expect(board.statusCell('node-3')).toContainText('Evacuated');
    await expect(board.probeCell('node-3')).toContainText(' ms');
    await expect(board.page).toHaveTitle('● OK · prod · Rollcall');
    await expectAccessible(board.page, 'a member is evacuated');

    await sim.control.kill('node-3');
    await expect(board.probeCell('node-3')).toContainText('connection refused');
    await expect(board.statusCell('node-3')).toContainText('Evacuated');
    await expect(board.title).toHaveText(/^node-3 is down for maintenance\. Evacuated .* ago\.$/);
    await expect(board.problems.getByRole('button', { name: /^Copy command/ })).toHaveCount(0);
    await expect(board.page).toHaveTitle('● OK · prod · Rollcall');
  },
);

test(
  'an invalid response is a failure, and a rejected certificate is unknown with a reason',
  { tag: '@slow' },
  async ({ board, sim }) => {
    await board.open();
    await sim.control.garbage('node-3', 'not-json');
    await expect(board.probeCell('node-3')).toContainText('invalid response');
    await expect(board.statusCell('node-3')).toContainText('Online');
    await expect(board.title).toHaveText('node-3 is sending unexpected responses');
    await expect(board.probeCell('node-1')).toContainText(' ms');

    for (const { name } of await sim.control.members()) await sim.control.garbage(name, 'html-502');
    await expect(board.staleBanner).toContainText('Stale data: last update');
    await expect(board.rows.filter({ hasText: 'Online' })).toHaveCount(0);
    await expect(board.page).toHaveTitle('? Unknown · prod · Rollcall');

    await sim.control.mend();
    await expect(board.title).toHaveText(
      'All 3 members are online and reachable. Instances are not monitored.',
    );

    await sim.control.refuseCertificate(true);
    await expect(board.title).toContainText("The cluster does not trust Rollcall's certificate.");
    await expect(board.page).toHaveTitle('? Unknown · prod · Rollcall');
    await expect(board.rows.filter({ hasText: 'Online' })).toHaveCount(0);
    await expectAccessible(board.page, 'our certificate is refused');

    await sim.control.refuseCertificate(false);
    await expect(board.title).toHaveText(
      'All 3 members are online and reachable. Instances are not monitored.',
    );
  },
);
