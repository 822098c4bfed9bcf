import { expect, openTimeline, test } from '../fixtures.ts';

// At this speed, a heartbeat that a restart skips would list the member as Offline before a probe can time out.
const timings = { offlineThresholdMs: 2_400_000 };

test.use({ plans: { prod: { members: 3, speed: 10, timings } }, beatMs: 500 });

const WAITING = ['node-2', 'node-3'];

test('members that wait for an upgrade are Waiting on every page, live and in the past', async ({
  board,
  page,
  sim,
}) => {
  await board.open();
  await expect(board.cell('node-1', 'Memory')).toContainText('%');
  await expect(board.table).not.toContainText('version');
  await page.getByRole('button', { name: 'Options' }).click();
  for (const member of WAITING) await sim.control.upgrade(member);

  const expectWaitingRows = async (): Promise<void> => {
    for (const member of WAITING) {
      await expect(board.statusCell(member)).toContainText('Waiting');
      await expect(board.statusCell(member)).toContainText('version newer');
    }
    await expect(board.statusCell('node-1')).toHaveText(/version [\d.]+\s*$/, { useInnerText: true });
  };
  await expectWaitingRows();
  await expect(board.cell('node-1', 'Load')).toContainText('%');
  // A row says Waiting before its probe times out, but the reports need the failed probe of each member.
  for (const member of WAITING) await board.expectEntry(`${member} stopped responding`);
  // The status above the table still changes its height, which could move the button away during a click.
  await board.statusFilter.getByRole('button', { name: 'Waiting 2' }).press('Enter');
  await expect(board.names).toHaveText(WAITING);
  const duringWait = new Date().toISOString();

  await page.goto('/clusters/prod/members/node-2');
  await expect(board.verdict).toContainText('node-2 is waiting');
  await expect(page.getByRole('main')).toContainText('LXD, a newer version');

  await page.goto('/wall/prod');
  await expect(
    page
      .getByRole('main')
      .getByText(/^Waiting/)
      .filter({ visible: true }),
  ).toHaveCount(2);

  await board.open();
  await sim.control.upgrade('node-1');
  for (const member of WAITING) await expect(board.statusCell(member)).toContainText('Online');
  await expect(board.table).not.toContainText('version');

  await board.open(`/clusters/prod?at=${duringWait}`);
  await expectWaitingRows();
  // The table renders only the rows in view, and a busy machine adds rows for late responses.
  await page.setViewportSize({ width: 1440, height: 8000 });
  const { entries } = await openTimeline(page, '?range=15m&as=table');
  for (const member of WAITING)
    await expect(
      entries.filter({ hasText: 'waiting for the upgrade' }).filter({ hasText: member }),
    ).toHaveCount(1);
  for (const format of ['md', 'csv']) {
    const report = await page.request.get(
      `/api/clusters/prod/export?format=${format}&from=${new Date(Date.now() - 600_000).toISOString()}`,
    );
    for (const member of WAITING)
      expect(await report.text()).toMatch(new RegExp(`${member}.*waiting for the upgrade`));
  }
});
