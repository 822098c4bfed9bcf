/** The page of one incident, and its report. */
import { expect, expectAccessible, expectNoSidewaysScroll, test as base } from '../fixtures.ts';
import { waitForIncident } from '../fixtures/incident-review.ts';
import { startChat } from '../fixtures/receivers.ts';

const test = base.extend({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async settings({}, use) {
    const chat = await startChat();
    await use({ alerts: { after: '1s', channels: [{ type: 'slack', url: chat.url }] } });
    chat.close();
  },
});

test.use({
  certificate: 'viewer',
  failedRequestsExpected: true,
  plans: { prod: { members: 3, speed: 2, instances: 18 } },
});

test('follows an incident from its start to its report', async ({ board, page, rollcall, sim }) => {
  await board.open();
  await expect(board.row('node-3')).toContainText(/\d of \d/);
  await sim.control.kill('node-3');
  await page.goto(`/incidents/${await waitForIncident(rollcall)}`);
  const panel = (name: string) => page.getByRole('region', { name, exact: true });
  await expect(panel('Summary')).toContainText(/when node-3 became unavailable.*still open/);
  await expect(panel('What to do')).toContainText('node-3');
  await expect(
    panel('Timeline')
      .getByRole('link', { name: /node-\d/ })
      .first(),
  ).toContainText('node-3');
  await expect(panel('Problems')).toContainText('1 of 1 open');
  await expect(panel('Impact').getByRole('link').first()).toHaveAttribute(
    'href',
    /^\/clusters\/prod\/instances\//,
  );
  await expect(panel('Timeline').getByRole('link', { name: 'node-3' })).toBeVisible();
  await expect(panel('Notifications')).toContainText('Delivered');
  await expectAccessible(page, 'open incident');
  await expectNoSidewaysScroll(page, 'open incident');

  await sim.control.start('node-3');
  await expect(panel('Summary')).toContainText(/node-3 was back.*resolved/, { timeout: 30_000 });
  await expect(panel('What to do')).toHaveCount(0);
  const href = await page.getByRole('link', { name: 'Download report' }).getAttribute('href');
  expect(await (await page.request.get(href ?? '')).text()).toContain('The incident was resolved at');

  await page.goto('/incidents/missing');
  await expect(page.getByRole('heading', { name: 'Incident not found' })).toBeVisible();
});
