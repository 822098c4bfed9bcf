/** The page of one incident, and its report. */

import {
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  readClipboard,
  test as base,
} from '../fixtures.ts';
import { waitForIncident } from '../fixtures/incident-review.ts';
import { startChat } from '../fixtures/receivers.ts';
import { presetDisplay } from '../fixtures/user-menu.ts';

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
  await expect(board.cell('node-1', 'Instances')).toContainText('Running');
  await sim.control.kill('node-3');
  await presetDisplay(page, 'zone=Asia/Tokyo');
  await page.goto(`/incidents/${await waitForIncident(rollcall)}`);
  const panel = (name: string) => page.getByRole('region', { name, exact: true });
  const header = page.locator('main > header');
  await expect(header).toContainText(/Open, .* since \S+ GMT\+9 · .*so far.*node-3.*Not acknowledged/);
  const downNow = page.getByRole('list', { name: 'Down now' });
  await expect(downNow).toContainText(/(?:Start|Check) .*node-3/);
  await expect(downNow.getByRole('link').first()).toHaveAttribute('href', /^\/clusters\/prod\/instances\//);
  const lanes = page.getByRole('list', { name: 'Impact' }).getByRole('link');
  await expect(lanes.first()).toHaveText('node-3');
  await expect(lanes.nth(1)).toHaveAttribute('href', /^\/clusters\/prod\/instances\//);
  await expect(lanes.first()).toHaveAttribute('href', '/clusters/prod/members/node-3');
  const instance = await lanes.nth(1).innerText();
  const log = panel('Log').getByRole('listitem');
  await expect(log).toHaveText([/node-3 is .* · slack notified at/]);
  await page.setViewportSize({ width: 390, height: 664 });
  await expect(page.getByRole('button', { name: 'Acknowledge' })).toBeInViewport({ ratio: 1 });
  await expect(downNow.getByText(/(?:Start|Check) .*node-3/)).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Acknowledge' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Acknowledge' }).click();
  await expect(log.last()).toHaveText(/Acknowledged.* · slack notified at/);
  await page.getByRole('button', { name: 'Add note' }).click();
  await page.getByLabel('Note text').fill('Replacing the **disk**');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(panel('Log').getByRole('list')).toContainText('Replacing the disk');
  await expect(page.getByRole('button', { name: 'Add note' })).toBeFocused();
  await page.getByText('Evidence', { exact: true }).click();
  await expectAccessible(page, 'open incident');
  await expectNoHorizontalScroll(page, 'open incident');

  await sim.control.start('node-3');
  await page.setViewportSize({ width: 1440, height: 900 });
  await expect(header).toContainText(/Resolved.*Only the daemon was down\. Acknowledged after/);
  await expect(downNow).toHaveCount(0);
  await expect(panel('Summary')).toHaveCount(0);
  await page.context().grantPermissions(['clipboard-write']);
  await page.getByRole('button', { name: 'Copy summary' }).click();
  await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible();
  expect(await readClipboard(page)).toMatch(/^node-3 was unreachable from/);
  const href = await page.getByRole('link', { name: 'Download report' }).getAttribute('href');
  const report = await (await page.request.get(href ?? '')).text();
  expect(report).toMatch(/because its daemon was down\. .*kept running/);
  expect(report).not.toMatch(/flapping|repeated/);

  await expect(log).toContainText([/node-3 is/, /Note/, /node-3 is back/]);
  await log.first().getByRole('link').click();
  await expect(page).toHaveURL(/\/clusters\/prod\?at=/);
  await expect(page.getByRole('main')).toContainText('Degraded');

  await page.goto('/incidents?q=node-1');
  await expect(panel('Incidents')).toContainText('No incidents match');
  await page.getByLabel('Host or instance').fill(instance);
  await expect(page).toHaveURL((url) => url.searchParams.get('q') === instance);
  await expect(panel('Incidents')).toContainText(new RegExp(`node-3 had no running daemon.*${instance}`));

  await page.goto('/incidents/missing');
  await expect(page.getByRole('heading', { name: 'Incident not found' })).toBeVisible();
});

test('keeps the cursor in a note while an earlier entry arrives', async ({ board, page, rollcall, sim }) => {
  await board.open();
  await sim.control.kill('node-3');
  const incident = await waitForIncident(rollcall);
  const addNote = (text: string, fromMs: number) =>
    page.request.post('/api/clusters/prod/notes', {
      headers: { 'X-Rollcall': '1' },
      data: { text, fromMs, toMs: null, incident },
    });
  await addNote('Replacing', Date.now());
  await page.goto(`/incidents/${incident}`);
  const log = page.getByRole('region', { name: 'Log' });
  await log.getByRole('button', { name: 'Edit' }).click();
  await page.keyboard.press('End');
  await page.keyboard.type(' the');
  await addNote('It was slow before', Date.now() - 60_000);
  await expect(log).toContainText('It was slow before');
  await page.keyboard.type(' disk');
  await expect(page.getByLabel('Note text')).toHaveValue('Replacing the disk');
});

test.describe('with actions and a failing channel', () => {
  test.use({
    acting: true,
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
    async settings({}, use) {
      const chat = await startChat();
      chat.close();
      await use({ alerts: { after: '1s', channels: [{ type: 'slack', url: chat.url }] } });
    },
  });

  test(
    'shows the undelivered message, and restores a healed member',
    { tag: '@slow' },
    async ({ board, page, rollcall, sim }) => {
      await board.open();
      await sim.control.cutPower('node-3');
      await page.goto(`/incidents/${await waitForIncident(rollcall)}`);
      const log = page.getByRole('region', { name: 'Log' }).getByRole('listitem');
      await expect(log.first()).toHaveText(/node-3 is (?:offline|unreachable) · slack not notified yet: ./);
      await sim.control.heal('node-3');
      await expect(log).toContainText([/evacuated by healing/]);
      await sim.control.start('node-3');
      // A preview from before the instances were read would have to be confirmed again.
      await expect(page.getByRole('heading', { level: 1 })).toContainText('5 instances are down');
      await page.getByRole('button', { name: 'Restore node-3' }).click();
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /^Restore/ })
        .click();
      await expect(page.locator('main > header')).toContainText('An operator restored node-3.');
    },
  );
});
