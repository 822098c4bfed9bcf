import { expect, expectAccessible, expectNoLeakedValues, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';

test(
  'a blocked member is a problem, but an evacuated one is OK even when down',
  { tag: '@slow' },
  async ({ board, sim }) => {
    await board.open(WITH_PROBES);
    await sim.control.block('node-3');
    await expect(board.statusCell('node-3')).toContainText('Blocked');
    await expect(board.probeCell('node-3')).toContainText(' ms');
    await expect(board.title).toHaveText('node-3 is blocked');
    await board.showEvidence();
    await expect(board.verdict.getByText('LXD version is older than other members')).toBeVisible();
    await expect(board.names.first()).toHaveText('node-3');
    await expectNoLeakedValues(board.page);

    await sim.control.unblock('node-3');
    await sim.control.evacuate('node-3');
    await expect(board.title).toHaveText('node-3 is evacuated');
    await expect(board.statusCell('node-3')).toContainText('Evacuated');
    await expect(board.probeCell('node-3')).toContainText(' ms');
    await expect(board.page).toHaveTitle('● OK · prod · Rollcall');
    await expectAccessible(board.page, 'a member is evacuated');

    await sim.control.kill('node-3');
    await expect(board.probeCell('node-3')).toContainText('connection refused');
    await expect(board.statusCell('node-3')).toContainText('for maintenance');
    await expect(board.title).toHaveText('node-3 is down for maintenance');
    await expect(board.verdict.getByRole('button', { name: /^Copy command/ })).toHaveCount(0);
    await expect(board.page).toHaveTitle('● OK · prod · Rollcall');
  },
);

test(
  'an invalid response is a failure, and a rejected certificate is unknown with a reason',
  { tag: '@slow' },
  async ({ board, sim }) => {
    await board.open(WITH_PROBES);
    await sim.control.garbage('node-3', 'not-json');
    await expect(board.probeCell('node-3')).toContainText('invalid response');
    await expect(board.statusCell('node-3')).toContainText(/Unexpected response.*LXD reports Online/);
    await expect(board.title).toHaveText('node-3 is sending unexpected responses');
    await expect(board.probeCell('node-1')).toContainText(' ms');

    for (const { name } of await sim.control.members()) await sim.control.garbage(name, 'html-502');
    await expect(board.staleBanner).toContainText('Stale data: last update');
    await expect(board.rows.filter({ hasText: 'Online' })).toHaveCount(0);
    await expect(board.page).toHaveTitle('? Unknown · prod · Rollcall');

    await sim.control.mend();
    await expect(board.title).toHaveText('All 3 members are online');

    await sim.control.refuseCertificate(true);
    await expect(board.verdict).toContainText("The cluster does not trust Rollcall's certificate.");
    await expect(board.page).toHaveTitle('? Unknown · prod · Rollcall');
    await expect(board.rows.filter({ hasText: 'Online' })).toHaveCount(0);
    await expectAccessible(board.page, 'our certificate is refused');

    await sim.control.refuseCertificate(false);
    await expect(board.title).toHaveText('All 3 members are online');
  },
);
