import { expect, awaitKeyboard, holdableClock, recordRequests, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';

/** While this clock is held, the simulated cluster does not update member statuses. */
const clock = holdableClock();
test.use({ plans: { prod: { members: 6, speed: 10, clock } } });

test("a member's hang and recovery appear automatically", async ({ board, sim }) => {
  await board.open(WITH_PROBES);
  await expect(board.title).toHaveText('All 6 members are online');
  await expect(board.names).toHaveText(['node-1', 'node-2', 'node-3', 'node-4', 'node-5', 'node-6']);
  await awaitKeyboard(board.page);
  await board.page.waitForLoadState('networkidle');
  const requests = recordRequests(board.page);

  clock.hold();
  await sim.control.freeze('node-6');
  // The probe detects the failure before LXD does.
  await expect(board.title).toHaveText(/^node-6 is (?:offline|unreachable)$/);
  await expect(board.row('node-6')).toContainText(/Unreachable.*LXD reports Online/);
  clock.go();
  await expect(board.statusCell('node-6')).toContainText('Offline');
  await expect(board.names.first()).toHaveText('node-6');
  await expect(board.page).toHaveTitle('▲ Degraded · prod · Rollcall');
  await expect(board.title).toHaveText(/^node-6 is (?:offline|unreachable)$/);
  await expect(board.title.getByRole('link')).toHaveAttribute('href', /\/members\/node-6$/);
  await expect(board.verdict).toContainText(/since \d\d:\d\d:\d\d/);

  // The probe also detects the recovery first.
  clock.hold();
  await sim.control.thaw('node-6');
  await expect(board.probeCell('node-6')).toContainText('ms');
  clock.go();
  await expect(board.statusCell('node-6')).toContainText('Online');
  await expect(board.names.last()).toHaveText('node-6');
  await expect(board.page).toHaveTitle('● OK · prod · Rollcall');

  expect(requests).toEqual([]);
  await board.expectEntry('node-6 stopped responding');
  await board.expectEntry('node-6 responded again');
});
