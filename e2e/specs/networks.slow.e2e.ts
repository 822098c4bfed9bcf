import { type Dashboard, type Sim, expect, startUnenrolledCluster, test } from '../fixtures.ts';
import { WITH_PROBES } from '../fixtures/dashboard.ts';
import { wallOf } from '../fixtures/wall.ts';

const WELL = 'All 3 members are online';

/** Checks the overview, a member page, an outage and recovery, the timeline and the wall. */
async function walk({ page, ...board }: Dashboard, control: Sim['control']): Promise<void> {
  await board.open(`${WITH_PROBES},load,memory,storage,instances`);
  await expect(board.title).toHaveText(WELL);
  await expect(board.cell('node-3', 'Reachable')).toHaveText(/^[\d.]+ ms$/);
  await expect(board.cell('node-3', 'Load')).toHaveText(/\d/);
  await expect(board.cell('node-3', 'Memory')).toHaveText(/%/);

  await page.goto('/clusters/prod/members/node-3/hardware');
  await expect(page.getByRole('region', { name: 'Processors' })).toContainText('logical CPUs');

  await page.goto('/clusters/prod');
  await control.kill('node-3');
  await expect(board.title).toContainText('The daemon of node-3 is not running');
  await control.start('node-3');
  await expect(board.title).toHaveText(WELL);

  await page.goto('/clusters/prod/timeline?range=15m');
  await expect(page.getByRole('list', { name: 'Summary of events' })).toContainText(
    /node-3 was (?:offline|unreachable) for/,
  );
  await expect(page.getByRole('list', { name: 'Summary of events' })).not.toContainText('node-1 offline');

  await page.goto('/wall/prod');
  await expect(wallOf(page).title).toHaveText(WELL);
  await expect(wallOf(page).age).toContainText('live');
}

for (const [what, network] of [
  ['with IPv6 addresses', { host: '::1' }],
  ['whose members have a network of their own', { clusterNetwork: true }],
] as const) {
  test.describe(`a cluster ${what}`, () => {
    // Enrolling reloads the configuration while a page is open.
    test.use({ plans: { lab: { members: 1, speed: 10 } }, failedRequestsExpected: true });

    test('shows the correct status from enrollment to the wall', async ({ board }) => {
      const { page } = board;
      const cluster = await startUnenrolledCluster({ version: 'lxd-6', ...network });
      try {
        await page.goto('/enrol');
        await page.getByRole('textbox', { name: 'Trust token' }).fill(await cluster.token([]));
        await page.getByRole('textbox', { name: 'Cluster name' }).fill('prod');
        await page.getByRole('button', { name: 'Add cluster' }).click();
        await expect(page).toHaveURL(/\/clusters\/prod$/);
        await walk(board, cluster.control);
      } finally {
        await cluster.close();
      }
    });
  });
}

test.describe('a cluster whose certificate is renewed', () => {
  test.use({ plans: { prod: { members: 3, speed: 10 } } });

  test('shows the correct status after the renewal and a proxy restart', async ({ board, rollcall, sim }) => {
    const { page } = board;
    await board.open(WITH_PROBES);
    await expect(board.title).toHaveText(WELL);
    const after = await sim.control.updateCertificate();
    await board.expectEntry(/pinned certificate changed/i);
    await expect(board.title).toHaveText(WELL);
    await expect(page.getByRole('region', { name: 'Certificate changed' })).toHaveCount(0);
    expect((await rollcall.cluster('prod')).snapshot.trust.pin).toBe(after);
    // New connections must also accept the renewed certificate.
    await sim.control.kill('node-3');
    await expect(board.title).toContainText('The daemon of node-3 is not running');
    await sim.control.start('node-3');
    await expect(board.title).toHaveText(WELL);

    await page.goto('about:blank');
    await rollcall.kill();
    await rollcall.start();
    await board.open(WITH_PROBES);
    await expect(board.title).toHaveText(WELL);
    await expect(page.getByRole('region', { name: 'Certificate changed' })).toHaveCount(0);
  });
});
