import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import {
  accessSettings,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  openAs,
  test,
} from '../fixtures.ts';
import { presetDisplay } from '../fixtures/user-menu.ts';

const settingsOf = (page: Page) => ({
  title: page.getByRole('heading', { level: 1, name: 'Settings', exact: true }),
  concerns: page.getByRole('region', { name: 'Problems' }),
  clusters: page.getByRole('region', { name: 'Clusters', exact: true }),
  main: page.getByRole('main'),
  tab: (name: string) =>
    page.getByRole('navigation', { name: 'Settings sections' }).getByRole('link', { name }),
  certificate: (name: string) => page.getByRole('row').filter({ has: page.getByRole('rowheader', { name }) }),
});

test(
  'shows the configuration, and opens from the palette',
  { tag: '@slow' },
  async ({ page, board, sim }) => {
    const { title, concerns, clusters, main, tab, certificate } = settingsOf(page);
    await board.open();
    await awaitKeyboard(page);
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog', { name: 'Find' }).getByRole('combobox').fill('settings clusters access');
    await page.keyboard.press('Enter');
    await expect(title).toBeVisible();
    await expect(page).toHaveTitle('Clusters · Settings · Rollcall');
    await expect(clusters).toContainText('restricted. It has read-only access to the cluster');
    await expect(clusters).toContainText('in the configuration file');
    await expect(clusters).toContainText(sim.endpoints[0] ?? 'an endpoint');
    await expect(clusters).toContainText(sim.serverFingerprint.slice(0, 12));
    await expect(clusters.locator('time')).toHaveCount(2);
    await expect(clusters.getByRole('button', { name: /^Replace/ })).toHaveCount(0);
    await certificate('Actions').getByRole('button', { name: 'Enable actions' }).click();
    await expect(page.getByRole('dialog')).toContainText(
      'rollcall enroll --actions TOKEN --name prod --config ',
    );
    await page.keyboard.press('Escape');
    await tab('Access').click();
    await expect(main).toContainText('Anyone on this machine has operator access.');
    await expect(main).toContainText(`${new URL(page.url()).host}Reachable only from this machine`);
    await tab('Storage').click();
    await expect(page.getByRole('row', { name: 'prod' })).toContainText('Recording');
    await expect(main).toContainText('rollcall.db');
    expect((await page.goto('/settings/about'))?.status()).toBe(200);
    await expect(tab('About')).toHaveAttribute('aria-current', 'page');
    await expect(main).toContainText(/rollcall check --config .*rollcall\.yaml/);
    await expect(concerns).toContainText('No problems found in Rollcall’s configuration.');
  },
);

test.describe('the audit log of a cluster whose name is not its ID', () => {
  test.use({ plans: { 'The lab': { members: 1, speed: 10 } } });

  test('exports the name, and states no login for the command line', async ({ page }) => {
    const common = { atMs: Date.now(), name: null, by: 'open' };
    const entries = [
      { ...common, id: 2, kind: 'token-made', address: 'command line', detail: 'ci, viewer, for the-lab' },
      { ...common, id: 1, kind: 'action-begun', address: '127.0.0.1', detail: '885fa870 the-lab: stop db' },
    ];
    await page.route('**/api/audit?*', (route) => route.fulfill({ json: { entries, next: null } }));
    await page.goto('/settings/audit');
    await expect(page.getByRole('cell', { name: 'command line' })).toHaveText('command line');
    await expect(page.getByRole('cell', { name: '127.0.0.1' })).toHaveText('127.0.0.1 without login');
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export as CSV' }).click();
    const csv = await readFile(await (await download).path(), 'utf8');
    expect(csv).toContain('ci, viewer, for The lab');
    expect(csv).toContain('885fa870 The lab: stop db');
  });
});

test.describe('with an actions certificate', () => {
  test.use({ acting: true });

  test('shows its rights, and every section is accessible', { tag: '@slow' }, async ({ page }) => {
    const { certificate, tab } = settingsOf(page);
    await page.goto('/settings/clusters');
    await expect(certificate('Actions')).toContainText(
      'unrestricted. It can change anything in the cluster.',
    );
    await expect(certificate('Actions')).toContainText('No login required');
    await page.setViewportSize({ width: 390, height: 844 });
    for (const name of ['Clusters', 'Access', 'Tokens and displays', 'Storage', 'Audit log', 'About']) {
      await tab(name).click();
      await expect(tab(name)).toHaveAttribute('aria-current', 'page');
      await expectAccessible(page, name);
      await expectNoHorizontalScroll(page, name);
    }
  });
});

test.describe('with unrestricted certificates on many clusters', () => {
  const names = Array.from({ length: 12 }, (_, at) => `c-${at}-${'x'.repeat(50)}`);
  test.use({
    certificate: 'admin',
    plans: Object.fromEntries(names.map((name) => [name, { members: 1, speed: 10 }])),
  });

  test(
    'shows an accessible warning with replacement steps, and fits every width',
    { tag: '@slow' },
    async ({ page }) => {
      const { title, concerns, clusters } = settingsOf(page);
      for (const theme of ['dark', 'light']) {
        await presetDisplay(page, `theme=${theme}`);
        await page.goto('/settings/about');
        await expect(title).toBeVisible();
        await expect(concerns).toContainText(/Rollcall's certificate is unrestricted: .* and 9 others\./);
        await expectAccessible(page, theme);
      }
      await concerns.getByRole('link', { name: 'Review in Clusters' }).first().click();
      const [first = '', second = ''] = names;
      const one = clusters.getByRole('region', { name: first });
      await expect(one).toContainText('anyone with its key can change anything in the cluster.');
      await expectAccessible(page, 'many clusters');
      await one.getByRole('button', { name: 'Replace with a read-only certificate' }).click();
      const steps = page.getByRole('dialog');
      await expect(steps).toContainText('lxc auth identity create tls/rollcall --group viewers');
      await expect(steps).toContainText(`rollcall enroll --renew ${first} TOKEN --config `);
      await page.keyboard.press('Escape');
      await clusters.getByRole('link', { name: second }).click();
      await expect(clusters.getByRole('region', { name: second })).toBeVisible();
      for (const width of [390, 768, 1440]) {
        await page.setViewportSize({ width, height: 844 });
        await expectNoHorizontalScroll(page, `${width} wide`);
      }
    },
  );
});

test.describe('with accounts', () => {
  test.use({ settings: accessSettings, failedRequestsExpected: true });

  test('an operator opens the settings from the session menu', { tag: '@slow' }, async ({ page }) => {
    const { title, main, tab, concerns } = settingsOf(page);
    await openAs(page, 'ana');
    await page.getByRole('banner').getByRole('button', { name: 'Logged in' }).click();
    await page.getByRole('group', { name: 'Session' }).getByRole('link').click();
    await expect(title).toBeVisible();
    await expect(page.getByRole('group', { name: 'Session' })).toBeHidden();
    await tab('Access').click();
    await expect(main).toContainText('Passwords1 operator, 1 viewer');
    await tab('Tokens and displays').click();
    await expect(main.getByRole('link', { name: 'Set up a display' })).toHaveAttribute('href', '/help/wall');
    await expect(concerns).toBeVisible();
  });

  test('a viewer sees that settings require the operator role', { tag: '@slow' }, async ({ page }) => {
    const { title, clusters } = settingsOf(page);
    await openAs(page, 'ben', '/settings');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Settings require the operator role');
    await expectAccessible(page, 'a viewer');
    await expect(title).toHaveCount(0);
    await expect(clusters).toHaveCount(0);
    await page.getByRole('link', { name: 'Go to the overview' }).click();
    await expect(page).toHaveURL(/\/clusters\/prod$/);
  });
});
