import {
  accessSettings,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  openAs,
  test,
} from '../fixtures.ts';

test.use({
  settings: accessSettings,
  // API requests are rejected before login.
  failedRequestsExpected: true,
});

test('an API token is shown once and grants access until it is revoked', async ({ page, request }) => {
  await openAs(page, 'ana', '/settings/tokens');
  const panel = page.getByRole('region', { name: 'API tokens' });
  await expect(panel).toContainText('No tokens yet');
  await panel.getByRole('button', { name: 'New token' }).click();
  const form = page.getByRole('dialog', { name: 'Create an API token' });
  await form.getByRole('button', { name: 'Create token' }).click();
  await expect(form.getByRole('alert')).toHaveText('Enter a name for the token.');
  await form.getByLabel('Token name').fill('prometheus');
  await form.getByLabel('Expires').selectOption('in 90 days');
  await form.getByRole('button', { name: 'Create token' }).click();
  const made = panel.getByRole('group', { name: 'New token' });
  await expect(made.locator('output')).toContainText('rollcall_');
  const headers = { authorization: `Bearer ${await made.locator('output').innerText()}` };
  const statusOf = async (): Promise<number> =>
    (await request.get(new URL('/metrics', page.url()).href, { headers })).status();
  expect(await statusOf()).toBe(200);
  await expectAccessible(page, 'a new token');
  await expectNoHorizontalScroll(page, 'a new token');
  await made.getByRole('button', { name: 'Done' }).click();
  await expect(made).toBeHidden();

  const row = panel.getByRole('row', { name: 'prometheus' });
  await expect(row).toContainText('viewer, all clusters');
  await expect(row.getByRole('cell', { name: 'ana' })).toBeVisible();
  await expect(row).toContainText('just now');
  // The expiry.
  await expect(row.locator('time')).toHaveCount(1);
  await row.getByRole('button', { name: 'Revoke prometheus' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
  await expect(panel).toContainText('No tokens yet');
  expect(await statusOf()).toBe(401);
});

test('a display link is listed and revoked next to the tokens', { tag: '@slow' }, async ({ page }) => {
  await openAs(page, 'ana', '/settings/tokens');
  await page.request.post('/api/displays', {
    headers: { 'x-rollcall': '1' },
    data: { name: 'Lobby', clusters: ['prod'] },
  });
  await page.reload();
  const panel = page.getByRole('region', { name: 'Display links' });
  await expect(panel.getByRole('row', { name: 'Lobby' })).toContainText(/prod.*by ana.*never opened/);
  await panel.getByRole('button', { name: 'Revoke Lobby' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
  await expect(panel).toContainText('No active display links');
  await expect(panel).toContainText('Revoked: 1');
});

test.describe('an operator of one cluster', () => {
  const accounts = accessSettings.access.accounts.map((each) => ({ ...each, clusters: ['prod'] }));
  test.use({ settings: { access: { accounts } } });

  test('creates a token for that cluster, whose secret disappears when it is revoked', async ({ page }) => {
    await openAs(page, 'ana', '/settings/tokens');
    await page.getByRole('button', { name: 'New token' }).click();
    await page.getByLabel('Token name').fill('grafana');
    await page.getByRole('button', { name: 'Create token' }).click();
    await expect(page.getByRole('row', { name: 'grafana' })).toContainText('viewer, prod');
    const secret = page.getByRole('group', { name: 'New token' });
    await expect(secret).toBeVisible();
    await page.getByRole('button', { name: 'Revoke grafana' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
    await expect(page.getByText('No tokens yet')).toBeVisible();
    await expect(secret).toBeHidden();
  });

  test('creates a display link for that cluster, which disappears when it is revoked', async ({ page }) => {
    await openAs(page, 'ana', '/help/wall');
    await page.getByLabel('Display name').fill('Lobby');
    await page.getByRole('button', { name: 'Create display link' }).click();
    const link = page.getByRole('group', { name: 'New display link' });
    await expect(link).toContainText('/wall/prod#display=');
    await page.getByRole('button', { name: 'Revoke Lobby' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
    await expect(page.getByText('Revoked: 1')).toBeVisible();
    await expect(link).toBeHidden();
  });

  test('is not offered a silence of all clusters', async ({ page }) => {
    await openAs(page, 'ana', '/incidents');
    await page.getByRole('button', { name: 'Add silence' }).click();
    await expect(page.getByRole('dialog').getByLabel('Cluster').getByRole('option')).toHaveText(['prod']);
  });
});

test('a retry after a lost response shows the secret of the first request', async ({ page }) => {
  await openAs(page, 'ana', '/help/wall');
  let lostToken = '';
  await page.route(
    (url) => url.pathname === '/api/displays',
    async (route) => {
      if (route.request().method() !== 'POST' || lostToken !== '') return route.continue();
      lostToken = (await (await route.fetch()).json()).token;
      return route.abort();
    },
  );
  const panel = page.getByRole('region', { name: 'Display links' });
  await panel.getByLabel('Display name').fill('Lobby');
  await panel.getByRole('button', { name: 'Create display link' }).dblclick();
  await expect(panel).toContainText('cannot reach Rollcall');
  await panel.getByRole('button', { name: 'Create display link' }).click();
  await expect(panel.locator('output')).toContainText(`#display=${lostToken}`);
  expect((await (await page.request.get('/api/displays')).json()).displays).toHaveLength(1);
});
