/** Uses the browser's real Notification API, which the alert tests replace with a stub. */

import { expect, test } from '../fixtures.ts';
import { fullBrowser } from '../fixtures/full-browser.ts';

// The headless shell does not support notifications.
test.use({ launchOptions: fullBrowser });

test('enabling notifications creates a sample browser notification', async ({ context, page, rollcall }) => {
  await context.grantPermissions(['notifications'], { origin: rollcall.url });
  // The test cannot read desktop notifications, so record them as they are created.
  await page.addInitScript(`
    window.told = [];
    window.Notification = class extends Notification {
      constructor(title, options) {
        super(title, options);
        told.push(this.title + ': ' + this.body);
      }
    };
  `);
  await page.goto('/incidents#channels');
  await page.getByLabel('Notify me in this browser').click();
  await expect
    .poll(() => page.evaluate('told'))
    .toEqual(['Notifications are on: Incidents will appear like this.']);
  await expect(page.getByLabel('Notify me in this browser')).toBeChecked();
});
