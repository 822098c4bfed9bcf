import {
  accessSettings,
  expect,
  expectAccessible,
  expectNoSidewaysScroll,
  openAs,
  test,
} from '../fixtures.ts';

test.use({
  settings: accessSettings,
  // API requests are rejected before login.
  failedRequestsExpected: true,
});

test('a token is shown once, lets a program in, and ends when it is revoked', async ({ page, request }) => {
  await openAs(page, 'ana', '/settings');
  const panel = page.getByRole('region', { name: 'API tokens' });
  await expect(panel).toContainText('No tokens yet.');
  await panel.getByLabel('Token name').fill('prometheus');
  await panel.getByLabel('Expires').selectOption('in 90 days');
  await panel.getByRole('button', { name: 'Create token' }).click();
  const made = panel.getByRole('group', { name: 'New token' });
  await expect(made.locator('output')).toContainText('rollcall_');
  const headers = { authorization: `Bearer ${await made.locator('output').innerText()}` };
  const statusOf = async (): Promise<number> =>
    (await request.get(new URL('/metrics', page.url()).href, { headers })).status();
  expect(await statusOf()).toBe(200);
  await expectAccessible(page, 'a new token');
  await expectNoSidewaysScroll(page, 'a new token');
  await made.getByRole('button', { name: 'Done' }).click();
  await expect(made).toBeHidden();

  const row = panel.getByRole('list', { name: 'Tokens' }).getByRole('listitem');
  await expect(row).toContainText(/prometheus.*viewer, all clusters.*last used.*(?<!never )expires/);
  await row.getByRole('button', { name: 'Revoke prometheus' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
  await expect(panel).toContainText('No tokens yet.');
  expect(await statusOf()).toBe(401);
});
