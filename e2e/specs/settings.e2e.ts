import type { Page } from '@playwright/test';
import {
  accessSettings,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoSidewaysScroll,
  openAs,
  test,
} from '../fixtures.ts';

const settingsOf = (page: Page) => ({
  title: page.getByRole('heading', { level: 1, name: 'Settings', exact: true }),
  concerns: page.getByRole('region', { name: 'Problems' }),
  clusters: page.getByRole('region', { name: 'Clusters', exact: true }),
  access: page.getByRole('region', { name: 'Access' }),
  record: page.getByRole('region', { name: 'History' }),
  program: page.getByRole('region', { name: 'Rollcall', exact: true }),
});

test('tells how it is set up, and is found by the palette and from the certificates', async ({
  page,
  board,
  sim,
}) => {
  const { title, concerns, clusters, access, record, program } = settingsOf(page);
  await board.open();
  await awaitKeyboard(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog', { name: 'Find' }).getByRole('combobox').fill('settings clusters access');
  await page.keyboard.press('Enter');
  await expect(title).toBeVisible();
  await expect(page).toHaveTitle('Settings · Rollcall');
  await expect(clusters).toContainText('restricted. It has read-only access to the cluster');
  await expect(clusters).toContainText('in the configuration file');
  await expect(clusters).toContainText(sim.endpoints[0] ?? 'an endpoint');
  await expect(clusters).toContainText(sim.serverFingerprint.slice(0, 12));
  await expect(clusters.getByText(/^Valid until \d/)).toHaveCount(2);
  await expect(clusters).not.toContainText('enroll');
  await expect(access).toContainText('None. Anyone on this machine has operator access.');
  await expect(access).toContainText(`${new URL(page.url()).host}, reachable only from this machine`);
  await expect(record).toContainText('Recording.');
  await expect(record).toContainText('rollcall.db');
  await expect(program).toContainText(/rollcall check --config .*rollcall\.yaml/);
  await expect(concerns).toContainText('No problems found.');

  await board.open();
  await board.totals.getByRole('button', { name: 'restricted' }).click();
  await page.getByRole('dialog').getByRole('link', { name: 'Settings' }).click();
  await expect(title).toBeVisible();
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test.describe('with unrestricted certificates, at many clusters', () => {
  const names = Array.from({ length: 12 }, (_, at) => `c-${at}-${'x'.repeat(50)}`);
  test.use({
    certificate: 'admin',
    plans: Object.fromEntries(names.map((name) => [name, { members: 1, speed: 10 }])),
  });

  test(
    'calls them out with the steps to others, for every eye, on every screen',
    { tag: '@slow' },
    async ({ page }) => {
      const { title, concerns, clusters } = settingsOf(page);
      for (const theme of ['dark', 'light']) {
        await page.goto(`/settings?theme=${theme}`);
        await expect(title).toBeVisible();
        await expect(concerns).toContainText(/Rollcall's certificate is unrestricted: .* and 9 more\./);
        await expectAccessible(page, theme);
      }
      const [first = ''] = names;
      const one = clusters.getByRole('region', { name: first });
      await expect(one).toContainText('anyone with its key can change anything in the cluster.');
      await expect(one).toContainText('lxc auth identity create tls/rollcall --group viewers');
      await expect(one).toContainText(`rollcall enroll --renew ${first} TOKEN --config `);
      for (const width of [390, 768, 1440]) {
        await page.setViewportSize({ width, height: 844 });
        await expectNoSidewaysScroll(page, `${width} wide`);
      }
    },
  );
});

test.describe('with accounts', () => {
  test.use({ settings: accessSettings, failedRequestsExpected: true });

  test('is for operators, who find it beside their name', { tag: '@slow' }, async ({ page }) => {
    const { title, access, concerns } = settingsOf(page);
    await openAs(page, 'ana');
    await page.getByRole('banner').getByRole('button', { name: 'Logged in' }).click();
    await page.getByRole('group', { name: 'Session' }).getByRole('link').click();
    await expect(title).toBeVisible();
    await expect(page.getByRole('group', { name: 'Session' })).toBeHidden();
    await expect(access).toContainText('Password: 1 operator, 1 viewer');
    await expect(access.getByRole('link', { name: /Manage display links/ })).toHaveAttribute(
      'href',
      '/help/wall',
    );
    await expect(concerns).toBeVisible();
  });

  test('tells a viewer that it is not for them', { tag: '@slow' }, async ({ page }) => {
    const { title, clusters } = settingsOf(page);
    await openAs(page, 'ben', '/settings');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Settings require the operator role');
    await expectAccessible(page, 'a viewer');
    await expect(title).toHaveCount(0);
    await expect(clusters).toHaveCount(0);
  });
});
