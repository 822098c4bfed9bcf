import { expect, realTest as test, recordText, whyNoLxd } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';

const WELL = 'All 3 members are online';

const missing = await whyNoLxd();
test.skip(missing !== undefined, `not here: ${missing}`);

test("the overview shows a real cluster's leader loss, quorum loss and recovery", async ({ board, real }) => {
  test.slow();
  const leader = await real.leader();
  const [follower = '', survivor = ''] = real.memberNames.filter((name) => name !== leader);
  await board.open(WITH_PROBES);
  await expect(board.title).toHaveText(WELL);
  for (const name of [follower, survivor]) await expect(board.probeCell(name)).toContainText(/\d\sm?s/);

  await test.step('probes detect a dead leader before LXD does and stay live during the election', async () => {
    const verdicts = await recordText(board.verdict);
    const rows = await Promise.all([follower, survivor].map((name) => recordText(board.row(name))));
    const leaders = await recordText(board.row(leader));
    await real.kill(leader);
    await expect
      .poll(async () => (await verdicts()).join('\n'))
      .toContain('The cluster database does not respond');
    await expect(board.title).toContainText(`The daemon of ${leader} is not running`);
    await expect(board.statusCell(leader)).toContainText('Offline');
    expect((await leaders()).join('\n')).toContain('LXD reports Online');
    for (const row of rows) {
      for (const text of await row()) {
        // Latency can exceed a second on a busy machine.
        expect(text).toMatch(/\d ms|\d\.\d s/);
        expect(text).not.toContain('Offline');
      }
    }
  });

  await test.step('freezing a follower shows lost quorum and the probe result of each member', async () => {
    await real.freeze(follower);
    await expect(board.title).toContainText('Quorum is lost');
    await expect(board.verdict).toContainText('1 of 3 voters reachable, 2 needed.');
    await expect(board.probeCell(leader)).toContainText('connection refused');
    await expect(board.probeCell(follower)).toContainText('no response');
    await expect(board.probeCell(survivor)).toContainText(/\d ms|\d\.\d s/);
    await expect(board.statusCell(survivor)).toContainText('Unknown');
  });

  await test.step('the page recovers without a reload', async () => {
    await Promise.all([real.start(leader), real.thaw(follower)]);
    await expect(board.title).toHaveText(WELL);
    await expect(board.header).toContainText('live');
  });
});
