/** Incidents in the UI: the list, acknowledgment, silences, channels and browser notifications. */

import type { Page } from '@playwright/test';
import {
  accessSettings,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  openAs,
  test as base,
} from '../fixtures.ts';
import { waitForAlert } from '../fixtures/alerts.ts';
import { type Receiver, startChat } from '../fixtures/receivers.ts';
import { presetDisplay } from '../fixtures/user-menu.ts';

const test = base.extend<{ chat: Receiver }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async chat({}, use) {
    const chat = await startChat();
    await use(chat);
    chat.close();
  },
  async settings({ chat }, use) {
    await use({ alerts: { after: '1s', channels: [{ type: 'slack', url: chat.url }] } });
  },
});

/** The longest interval at which the page polls for incidents. */
const POLL_INTERVAL_MS = 10_000;

/**
 * Stubs `Notification`, which the headless shell does not support. `onCreate` is the code that its
 * constructor runs.
 */
const stubNotifications = (page: Page, onCreate: string): Promise<unknown> =>
  page.addInitScript(`
    window.told = [];
    window.Notification = class extends EventTarget {
      static permission = 'granted';
      static requestPermission = async () => 'granted';
      close() {}
      constructor(title, { body }) {
        super();
        ${onCreate};
      }
    };
  `);

const panelOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

test('an operator tests a channel, acknowledges an incident and sees it resolved', async ({
  page,
  sim,
  chat,
}) => {
  await stubNotifications(page, `throw new TypeError('Illegal constructor')`);
  await page.goto('/incidents#channels');
  const channels = panelOf(page, 'Channels');
  await page.getByLabel('Notify me in this browser').click();
  await expect(channels).toContainText('not supported on Android');
  await channels.getByRole('button', { name: 'Test slack' }).click();
  await expect(channels.getByRole('status')).toHaveText('Test sent.');
  await expect(channels).toContainText('Working');
  await expect(channels).not.toContainText('/hook');
  expect(chat.messages).toHaveLength(1);

  await sim.control.kill('node-2');
  const open = panelOf(page, 'Incidents');
  await expect(open.getByRole('rowheader')).toContainText(/^Open: .*node-2/);
  await expect(page.getByText('1 incident is open')).toBeVisible();
  await expect(page.getByRole('link', { name: /^Incidents ?, 1 open/ })).toBeVisible();
  await open.getByRole('button', { name: 'Acknowledge' }).click();
  await page.getByLabel('Comment').fill('replacing the disk');
  await expectAccessible(page, 'acknowledging');
  await page.keyboard.press('Enter');
  await expect(open).toContainText(/Acknowledged at .*: replacing the disk/);
  await expect(page.getByRole('dialog')).toBeHidden();
  await expectAccessible(page, 'an open incident');
  await expectNoHorizontalScroll(page, 'an open incident');

  await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Wall' }).click();
  await expect(panelOf(page, 'Acknowledgment')).toContainText('replacing the disk');
  await page.goBack();
  await sim.control.start('node-2');
  await expect(open.getByRole('rowheader')).toContainText(/^Resolved: node-2/);
  await expect(page.getByText('No incident is open')).toBeVisible();
});

test.describe('with failing requests', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'a silence uses the selected time zone and needs a known member',
    { tag: '@slow' },
    async ({ page }) => {
      await presetDisplay(page, 'zone=Asia/Tokyo');
      await page.goto('/incidents');
      const silences = panelOf(page, 'Silences');
      await page.getByRole('link', { name: 'Silences' }).click();
      await page.getByRole('button', { name: 'Add silence' }).click();
      const dialog = page.getByRole('dialog');
      const submit = dialog.getByRole('button', { name: 'Silence' });
      await dialog.getByLabel('Member').fill('node-33');
      await dialog.getByLabel('Reason').fill('new disk');
      await dialog.getByLabel('Duration').selectOption('Until a set time');
      const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
      await dialog.getByLabel('End time (Tokyo)').fill(`${day}T18:00`);
      await submit.click();
      await expect(dialog.getByRole('alert')).toContainText('node-33');
      await expectAccessible(page, 'a rejected silence');

      await dialog.getByLabel('Member').fill('node-3');
      const request = page.waitForRequest('**/api/alerts/silences');
      await submit.click();
      expect((await request).postDataJSON()).toMatchObject({ toMs: Date.parse(`${day}T09:00Z`) });
      await expect(silences.getByRole('listitem')).toContainText(/node-3 in prod: new disk.*18:00:00/);

      await page.goto('/clusters/prod/members/node-3');
      const note = page.getByRole('list', { name: 'Silences' });
      await expect(note).toContainText(/Silenced.*new disk/);
      await note.getByRole('button', { name: 'End silence' }).click();
      await expect(note).toBeHidden();
      await page.getByRole('button', { name: 'Silence', exact: true }).click();
      await submit.click();
      await expect(note).toContainText('No new alerts about node-3 in prod');
    },
  );

  test(
    'the history paginates, keeps its filters in the URL and is marked when stale',
    { tag: '@slow' },
    async ({ page }) => {
      let isDown = false;
      await page.route('**/api/incidents?limit=25*', (route) => {
        if (isDown) return route.abort();
        const query = new URL(route.request().url()).searchParams;
        if (query.get('state') === 'open') return route.fulfill({ json: { items: [], next: null } });
        const id = query.get('cursor') ?? 'first';
        const title = `${id} page, ${query.get('severity')}, ${query.get('from')}`;
        const times = { startedAtMs: 0, endedAtMs: 1000, currentSeverity: null, acknowledgment: null };
        const json = {
          items: [{ id, cluster: 'prod', title, severity: 'critical', ...times }],
          next: id === 'first' ? 'second' : null,
        };
        return route.fulfill({ json });
      });
      await presetDisplay(page, 'zone=Asia/Tokyo');
      await page.goto('/incidents');
      const history = panelOf(page, 'Incidents');
      await history.getByRole('button', { name: 'Show older incidents' }).click();
      await expect(history.getByRole('table').getByRole('link')).toHaveText([/first page/, /second page/]);

      await page.getByLabel('Severity').selectOption('Critical');
      await page.getByRole('link', { name: 'Custom' }).click();
      await page.getByLabel('From (Tokyo)').fill('2026-01-02T09:00');
      await expect(page).toHaveURL(/severity=critical&from=2026-01-02T00/);
      await page.reload();
      await expect(history.getByRole('table').getByRole('link')).toHaveText([
        'first page, critical, 2026-01-02T00:00:00Z',
      ]);

      isDown = true;
      await expect(history.getByRole('status')).toContainText('Stale data');
    },
  );
});

test.describe('with login', () => {
  test.use({
    async settings({ chat }, use) {
      await use({ ...accessSettings, alerts: { after: '1s', channels: [{ type: 'slack', url: chat.url }] } });
    },
    failedRequestsExpected: true,
  });

  test('only operators acknowledge from the overview', { tag: '@slow' }, async ({ page, context, sim }) => {
    await openAs(page, 'ben');
    await sim.control.kill('node-2');
    const incident = page.getByRole('group', { name: 'Incident' });
    const button = incident.getByRole('button', { name: 'Acknowledge' });
    await expect(button).toBeDisabled();
    await button.focus();
    await expect(page.locator('.hint')).toHaveText('Only operators can acknowledge incidents.');
    await expectAccessible(page, 'a viewer');

    await context.clearCookies();
    await openAs(page, 'ana');
    await button.click();
    await page.getByRole('dialog').getByRole('button', { name: 'Acknowledge' }).click();
    await expect(incident).toContainText('Acknowledged by ana');
    await incident.getByRole('link', { name: 'View incident' }).click();
    await expect(page).toHaveURL(/\/incidents\/./);
    await page.goto('/wall');
    await expect(panelOf(page, 'Acknowledgment')).toContainText('Acknowledged by ana');
  });
});

test(
  'an incident notifies the browser at its start and end, and is in the timeline',
  { tag: '@slow' },
  async ({ page, rollcall, sim }) => {
    await page.clock.install();
    await stubNotifications(page, `told.push(title + ': ' + body)`);
    const notifications = () => page.evaluate<string[]>('told');
    await page.goto('/incidents#channels');
    // The checkbox is checked only after the browser grants permission.
    await page.getByLabel('Notify me in this browser').click();
    await expect(page.getByLabel('Notify me in this browser')).toBeChecked();

    await page.goto('/clusters/prod/timeline?as=table');
    await expect(page.getByRole('table', { name: 'Timeline' })).toBeVisible();
    // Only incidents that open after the first poll trigger a notification. The timeline's own request for
    // incidents has other parameters.
    await page.waitForResponse(/\/api\/incidents\?limit=\d+$/);
    await sim.control.freeze('node-2');
    await waitForAlert(rollcall, 'ongoing');
    await page.clock.fastForward(POLL_INTERVAL_MS);
    await expect.poll(notifications).toEqual([expect.stringMatching(/^prod: Degraded: .*node-2/)]);
    await sim.control.thaw('node-2');
    await waitForAlert(rollcall, 'resolved');
    await page.clock.fastForward(POLL_INTERVAL_MS);
    await expect
      .poll(notifications)
      .toEqual([expect.any(String), expect.stringMatching(/^prod: Resolved after .*node-2/)]);
    await page.goto('/clusters/prod/timeline?as=table&kind=alerts');
    const row = page.getByRole('table', { name: 'Timeline' }).getByRole('row').nth(1);
    await expect(row).toContainText(/node-2/);
    await page.goto('/clusters/prod/timeline');
    await page.getByRole('link', { name: /^Incident: .*node-2/ }).click();
    await expect(page).toHaveURL(/\/incidents\/.+/);
  },
);
