/** Alerts in the UI: test messages, silences, the timeline and browser notifications. */
import type { Page } from '@playwright/test';
import { expect, expectAccessible, expectNoSidewaysScroll, test as base } from '../fixtures.ts';
import { waitForAlert } from '../fixtures/alerts.ts';
import { type Receiver, startChat } from '../fixtures/receivers.ts';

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

/** The longest interval at which the page polls for alerts. */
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
      constructor(title, { body }) {
        super();
        ${onCreate};
      }
    };
  `);

test('an operator sends a test, reads what was told, and has nobody told for a while', async ({
  page,
  rollcall,
  sim,
  chat,
}) => {
  await page.clock.install();
  await stubNotifications(page, `throw new TypeError('Illegal constructor')`);
  await page.goto('/settings');
  const panel = page.getByRole('region', { name: 'Alerts' });
  await page.getByLabel('Notify me in this browser').click();
  await expect(panel, 'a browser that notifies of no page says so').toContainText('not supported on Android');
  await panel.getByRole('button', { name: 'Test all channels' }).click();
  await expect(panel.getByRole('status')).toHaveText('test sent');
  expect(chat.messages.join()).toContain('Rollcall alerts will be sent to this channel');

  await sim.control.freeze('node-2');
  await waitForAlert(rollcall, 'ongoing');
  await page.clock.fastForward(POLL_INTERVAL_MS);
  const alert = panel.getByRole('list', { name: 'Alerts', exact: true }).getByRole('listitem');
  await expect(alert.first()).toContainText(/prod: .*node-2.*ongoing/);
  await expect.poll(() => chat.messages.join()).toContain('prod is degraded');

  const silences = panel.getByRole('region', { name: 'Silences' });
  await silences.getByLabel('Member').fill('node-3');
  await silences.getByLabel('Reason').fill('new disk');
  await silences.getByRole('button', { name: 'Silence' }).click();
  await expect(silences.getByRole('listitem')).toContainText('node-3: new disk');
  await expectAccessible(page, 'alerts');
  await expectNoSidewaysScroll(page, 'alerts');
  await silences.getByRole('button', { name: 'End silence' }).click();
  await expect(silences.getByRole('listitem')).toHaveCount(0);
});

test(
  'an alert is in the timeline, and the browser notifies of its beginning and its end',
  { tag: '@slow' },
  async ({ page, rollcall, sim }) => {
    await page.clock.install();
    await stubNotifications(page, `told.push(title + ': ' + body)`);
    const notifications = () => page.evaluate<string[]>('told');
    await page.goto('/settings');
    // The checkbox is checked only after the browser grants permission.
    await page.getByLabel('Notify me in this browser').click();
    await expect(page.getByLabel('Notify me in this browser')).toBeChecked();

    // Only alerts that start after the first response trigger a notification.
    const firstResponse = page.waitForResponse('**/api/alerts');
    await page.goto('/clusters/prod/timeline?as=table');
    await expect(page.getByRole('table', { name: 'Timeline' })).toBeVisible();
    await firstResponse;
    await sim.control.freeze('node-2');
    await waitForAlert(rollcall, 'ongoing');
    await page.clock.fastForward(POLL_INTERVAL_MS);
    await expect.poll(notifications).toEqual([expect.stringMatching(/^prod: Degraded: .*node-2/)]);
    await sim.control.thaw('node-2');
    await waitForAlert(rollcall, 'resolved');
    await page.clock.fastForward(POLL_INTERVAL_MS);
    await expect
      .poll(notifications)
      .toEqual([expect.any(String), expect.stringMatching(/^prod: resolved after .*node-2/)]);
    await page.goto('/clusters/prod/timeline?as=table&kind=alerts');
    const row = page.getByRole('table', { name: 'Timeline' }).getByRole('row').nth(1);
    await expect(row).toContainText(/node-2/);
    await page.goto('/clusters/prod/timeline');
    await expect(page.getByRole('application').getByText('Alerts')).toBeVisible();
  },
);
