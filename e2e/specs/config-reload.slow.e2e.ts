import { readFile, writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import * as z from 'zod/mini';
import {
  accessSettings,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  openAs,
  test,
} from '../fixtures.ts';
import { loginPageOf } from '../fixtures/login.ts';

test.use({ failedRequestsExpected: true });

/** Returns a function that saves the original configuration with these top-level options replaced. */
async function configEditor(page: Page): Promise<(options: object) => Promise<void>> {
  const response = await page.evaluate(async () => (await fetch('/api/settings')).json());
  const settings = z.object({ program: z.object({ configFile: z.string() }) }).parse(response);
  const path = settings.program.configFile;
  const original: object = JSON.parse(await readFile(path, 'utf8'));
  return (options) => writeFile(path, JSON.stringify({ ...original, ...options }));
}

test('enabling the login sends an open page and an open wall to the login form', async ({
  page,
  context,
  board,
}) => {
  const wall = await context.newPage();
  const connected = wall.waitForResponse(/\/api\/stream/);
  await wall.goto('/wall');
  await connected;
  await board.open();
  await (
    await configEditor(page)
  )(accessSettings);
  await expect(loginPageOf(page).title).toBeVisible();
  await expect(loginPageOf(wall).title).toBeVisible();
  await expect(wall).toHaveURL(/wall/);
});

test('the data gap of a reload is not shown as a stop', async ({ page, board, rollcall }) => {
  await board.open();
  const firstMs = async () => (await rollcall.cluster('prod')).snapshot.recording.firstMs;
  await expect.poll(firstMs).not.toBeNull();
  await (
    await configEditor(page)
  )({ hosts: ['board.example.org'] });
  // A page that is opened during the reload would reload itself, and interrupt the test's navigation.
  await expect(async () => {
    const response = await fetch(`${rollcall.url}/api/clusters/prod/trails`);
    expect(await response.json()).toMatchObject({
      blind: expect.arrayContaining([
        expect.objectContaining({ cause: 'reloading', toMs: expect.any(Number) }),
      ]),
    });
  }).toPass();
  await page.goto('/clusters/prod/timeline?range=all');
  await expect(page.getByRole('main')).toContainText('reloading its configuration');
});

test.describe('with accounts', () => {
  test.use({ settings: accessSettings });

  test('a rejected edit is shown until it is fixed, and logs out the account that it removes', async ({
    page,
    browser,
    rollcall,
  }) => {
    const ben = await browser.newPage({ baseURL: rollcall.url });
    await openAs(ben, 'ben');
    await openAs(page, 'ana');
    const save = await configEditor(page);
    const metrics = () => page.evaluate(async () => (await fetch('/metrics')).text());
    const notice = page.getByRole('region', { name: 'Configuration', exact: true });

    await save({
      access: { accounts: accessSettings.access.accounts.slice(0, 1) },
      trustedProxies: ['nowhere'],
      hots: [],
    });
    await expect(notice).toContainText('including its accounts, is still in use');
    await expect(notice).toContainText('1 account');
    await expect(loginPageOf(ben).title).toBeVisible();
    await ben.close();
    expect(await metrics()).toContain('rollcall_config_last_reload_successful 0');
    expect(await metrics()).toMatch(
      /rollcall_config_reload_error_timestamp_seconds\{kind="rejected",error=".*hots/,
    );

    await notice.getByRole('link', { name: 'Open settings' }).click();
    await expect(notice).toContainText('"nowhere" is not an IP address');
    await expect(page.getByText('No problems found')).toHaveCount(0);
    await expectAccessible(page, 'rejected configuration');
    await page.setViewportSize({ width: 390, height: 844 });
    await expectNoHorizontalScroll(page, 'rejected configuration');

    await page.goto('/clusters/prod');
    await expect(notice).toBeVisible();
    await save({});
    await expect(notice).toHaveCount(0);
    expect(await metrics()).toContain('rollcall_config_last_reload_successful 1');
  });
});
