/** The next step in the band: a button if actions are enabled, and otherwise a command. */

import { type Dashboard, type Sim, expect, expectAccessible, test } from '../fixtures.ts';
import { actionDialog } from '../fixtures/action-dialog.ts';
import { HEALTHY } from '../fixtures/healthy.ts';

test.use({
  certificate: 'viewer',
  plans: { prod: { members: 3, speed: 10, instances: 0, version: 'incus-7' } },
});

async function startWatched(board: Dashboard, { control }: Sim): Promise<void> {
  await control.createInstance({ name: 'db', member: 'node-3' });
  await control.configureInstance({ name: 'db', config: { 'user.rollcall.watch': 'true' } });
  await control.startInstance({ name: 'db' });
  await board.open();
  await expect(board.verdict).toContainText('1 instance is running');
}

/** Leaves node-3 back but evacuated, with its instance down. */
async function failAndHeal(board: Dashboard, { control }: Sim): Promise<void> {
  await control.cutPower('node-3');
  await expect(board.title).toContainText(/node-3 is (?:offline|unreachable)/);
  await expect(board.verdict.getByRole('definition')).toHaveText('db');
  await expect(board.statusCell('node-3')).toContainText('Offline');
  await control.heal('node-3');
  await control.start('node-3');
  await expect(board.title).toHaveText('1 instance is down, node-3 needs a restore');
}

test('shows the command if actions are not enabled', async ({ board, sim }) => {
  await startWatched(board, sim);
  await failAndHeal(board, sim);
  await expect(board.verdict.getByText('incus cluster restore node-3')).toBeVisible();
  await expect(board.verdict.getByRole('button', { name: /^Restore/ })).toHaveCount(0);
});

test.describe('with actions', () => {
  test.use({ acting: true });

  async function carryOut({ page, verdict }: Dashboard, title: string, name: string): Promise<void> {
    await verdict.getByRole('button', { name: `${title}…` }).click();
    const { preview, typed, submit } = actionDialog(page, title);
    await expect(preview).toBeVisible();
    if (await typed.isVisible()) await typed.fill(name);
    await submit.click();
  }

  test('restores a healed member', async ({ board, sim }) => {
    await startWatched(board, sim);
    await failAndHeal(board, sim);
    await expectAccessible(board.page, 'a member needs a restore');
    await carryOut(board, 'Restore node-3', 'node-3');
    await expect(board.title).toHaveText(HEALTHY);
  });

  test('starts an instance that stopped', async ({ board, sim }) => {
    await startWatched(board, sim);
    await sim.control.exitInstance({ name: 'db' });
    await expect(board.title).toHaveText('db stopped unexpectedly');
    await carryOut(board, 'Start db', 'db');
    await expect(board.title).toHaveText(HEALTHY);
  });
});
