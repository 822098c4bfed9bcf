import { expect, expectAccessible, expectNoOverlap, recordText, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';

/** Matches a probe latency. */
const LATENCY = /^[\d.]+\sm?s/;

// After the leader crashes, the member list blocks for 2.5 s and then briefly reports all members as Offline.
test.use({ plans: { prod: { members: 4, speed: 2 } } });

test(
  'an election is not shown as an outage of the other members',
  { tag: '@slow' },
  async ({ board, sim }) => {
    await board.open(WITH_PROBES);
    await expect(board.rows.filter({ hasText: 'leader' })).toContainText('node-1');
    const survivors = ['node-2', 'node-3', 'node-4'];
    for (const name of survivors) await expect(board.probeCell(name)).toContainText(LATENCY);
    const records = await Promise.all(survivors.map((name) => recordText(board.row(name))));
    const reached = await Promise.all(survivors.map((name) => recordText(board.probeCell(name))));
    const verdicts = await recordText(board.verdict);

    await sim.control.kill('node-1');
    await expect(board.probeCell('node-1')).toContainText('connection refused');
    await expect(board.verdict).not.toContainText('survives the loss');
    await expect
      .poll(async () => (await verdicts()).join('\n'))
      .toContain('The cluster database does not respond');

    const newLeader = board.rows.filter({ hasText: 'leader', hasNotText: 'was leader' });
    await expect(newLeader).toContainText(/node-[23]/);
    await expect(board.title).toContainText('The daemon of node-1 is not running');
    await sim.control.mend();
    await expect(board.title).toContainText('All 4 members are online');

    // The survivors must never appear offline, even while LXD reported them as Offline.
    for (const record of records) {
      for (const text of await record()) {
        expect(text).not.toContain('Offline');
      }
    }
    for (const record of reached) {
      for (const text of await record()) expect(text.trim()).toMatch(LATENCY);
    }
    expect((await verdicts()).join('\n')).not.toMatch(/every member|Quorum is lost/);
  },
);

test.describe('at 10x simulation speed', () => {
  test.use({ plans: { prod: { members: 4, speed: 10 } } });

  test("quorum loss is critical and shows each member's probe result", async ({ board, sim }) => {
    await board.open(WITH_PROBES);
    await expect(board.title).toHaveText('All 4 members are online');
    const killed = await sim.control.loseQuorum();
    expect(killed).toHaveLength(2);

    await expect(board.page).toHaveTitle('✕ Critical · prod · Rollcall');
    await expect(board.title).toContainText('Quorum is lost');
    for (const name of killed) await expect(board.title.getByRole('link', { name })).toBeVisible();
    await expect(board.verdict).toContainText('1 of 3 voters reachable, 2 needed.');
    await expect(board.verdict.getByText('Quorum is lost').filter({ visible: true })).toHaveCount(1);
    await board.showEvidence();
    const help = board.verdict.getByRole('group').first();
    await expect(help).toContainText('2 of 3 voters');
    // Recovery is harmful unless the members are permanently lost, so the page only links to the
    // documentation.
    await expect(help.getByRole('link', { name: /recover/ })).toHaveAttribute(
      'href',
      /#recover-from-quorum-loss$/,
    );
    await expect(help).toContainText('systemctl start');
    for (const { name, power } of await sim.control.members()) {
      await expect(board.probeCell(name)).toContainText(power === 'up' ? ' ms' : 'connection refused');
    }
    await expectAccessible(board.page, 'quorum is lost');
    await board.page.setViewportSize({ width: 390, height: 844 });
    await board.page.getByRole('button', { name: 'Options' }).click();
    await expectNoOverlap(board.tools, 'quorum is lost, on a telephone');

    await sim.control.mend();
    await expect(board.title).toHaveText('All 4 members are online');
    await expect(board.page).toHaveTitle('● OK · prod · Rollcall');
  });
});
