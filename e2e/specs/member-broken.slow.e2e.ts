import { type Dashboard, expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';

const TABS = ['', '/hardware', '/instances', '/storage', '/events', '/raw'] as const;
const member = (name: string, tab = ''): string => `/clusters/prod/members/${encodeURIComponent(name)}${tab}`;

test.describe('a server that reports no load', () => {
  test.use({ plans: { prod: { speed: 10, version: 'lxd-5.0' } } });

  test('shows a notice in place of the load', async ({ page }) => {
    await page.goto(member('node-1', '?chart=load'));
    const lacks = /LXD 5\.0 does not report load.*: requires the API extension cluster_member_state\./;
    await expect(page.getByRole('figure', { name: 'Load' })).toContainText(lacks);
    await page.getByRole('link', { name: 'Memory chart' }).click();
    await expect(page.getByRole('figure', { name: 'Memory' }).locator('canvas')).toBeVisible();
    await expectAccessible(page, 'LXD 5.0');
    await page.goto(member('node-1', '/hardware'));
    await expect(page.getByRole('region', { name: 'Load and memory' })).toContainText(lacks);
    await expect(page.getByRole('region', { name: 'Load and memory' })).toContainText(/Memory used\s*\d/);
  });
});

async function expectAllTabs({ page, title }: Dashboard, name: string, state: string): Promise<void> {
  for (const tab of TABS) {
    await page.goto(member(name, tab));
    await expect(title, `${tab}, ${state}`).toHaveText(name);
    await expect(page.getByRole('navigation', { name: 'About this member' })).toBeVisible();
    await expectNoHorizontalScroll(page, `${tab}, ${state}`);
  }
}

test('an unresponsive member shows its last known state', async ({ board, sim }) => {
  const { page } = board;
  await page.goto(member('node-3', '/hardware'));
  await expect(page.getByRole('region', { name: 'Server' })).toContainText('PID');
  await sim.control.freeze('node-3');
  await expect(board.verdict).toContainText(/node-3 is (?:offline|unreachable)/);
  await expect(page.getByRole('region', { name: 'Server' })).toContainText(
    /No current data: no response.* This is the last known state\./,
  );
  await expect(page.getByRole('region', { name: 'Server' })).toContainText('PID');
  await expectAccessible(page, 'a member that does not answer');
});

test('an invalid member response is distinguished from no response', async ({ board, sim }) => {
  const { page } = board;
  await page.goto(member('node-3'));
  await expect(board.verdict).toContainText('node-3 is online');
  await sim.control.garbage('node-3', 'not-json');
  await expect(board.verdict).toContainText('Unexpected response from node-3: invalid response.');
  await expectAllTabs(board, 'node-3', 'garbage');
});

test('a slow member shows its latency, and an open tab reports its removal', async ({ board, sim }) => {
  const { page } = board;
  await sim.control.slow('node-3', 600);
  await page.goto(member('node-3'));
  await board.showEvidence();
  await expect(page.getByRole('group', { name: 'Rollcall’s probe' })).toContainText(
    /responds in (\d{3} ms|\d\.\d s)/,
  );

  await page.goto(member('node-3', '/hardware'));
  await expect(page.getByRole('region', { name: 'Processors' })).toBeVisible();
  // The band requests this after the page has started, which must not coincide with the removal.
  await expect(board.verdict).toContainText('If node-3 fails');
  await sim.control.remove('node-3');
  await expect(board.title).toHaveText('This member has left the cluster');
  await expect(board.activity).toContainText('left the cluster');
});
