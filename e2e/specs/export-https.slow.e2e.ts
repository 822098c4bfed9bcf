// `ignoreHTTPSErrors` would hide a download that the browser refuses, so the test accepts the certificate as a user does.

import { readFile } from 'node:fs/promises';
import { expect, loginPageOf } from '../fixtures.ts';
import { type AfterSetup, startAfterSetup } from '../fixtures/after-setup.ts';
import { fullBrowserTest } from '../fixtures/full-browser.ts';

const test = fullBrowserTest.extend<{ site: AfterSetup }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads fixture dependencies from this pattern
  async site({}, use) {
    const site = await startAfterSetup();
    await use(site);
    await site.close();
  },

  async baseURL({ site }, use) {
    await use(site.url);
  },
});

// The page gets status 401 before the login.
test.use({ failedRequestsExpected: true });

test("downloads a report over HTTPS with setup's certificate", async ({ page, site }) => {
  await expect.poll(async () => (await site.request('/readyz')).status).toBe(200);
  await expect(page.goto(`${site.url}/clusters/prod/report`)).rejects.toThrow('ERR_CERT_AUTHORITY_INVALID');
  await page.locator('#details-button').click();
  await page.locator('#proceed-link').click();
  await loginPageOf(page).fill('admin', 'correct horse battery');

  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download Markdown' }).click();
  const file = await download;
  expect(file.suggestedFilename()).toMatch(/^rollcall-prod-.*\.md$/);
  const text = await readFile(await file.path(), 'utf8');
  expect(text).toMatch(/^# prod/);
  expect(text).toContain(`${site.url}/clusters/prod/timeline?`);
});
