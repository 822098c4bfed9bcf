import type { Locator, Page } from '@playwright/test';
import { checkedStep, expect, expectAccessible, readClipboard, test } from '../fixtures.ts';
import { chooseDisplay } from '../fixtures/user-menu.ts';

const member = (name: string, tab = ''): string => `/clusters/prod/members/${name}${tab}`;

const tabsOf = (page: Page): Locator => page.getByRole('navigation', { name: 'About this member' });
const ribbonOf = (page: Page): Locator => page.getByRole('slider', { name: 'Status over time' });
const chartOf = (page: Page, title: string): Locator => page.getByRole('figure', { name: title });

/** Reads a description list into an object. */
async function factsOf(panel: Locator): Promise<Record<string, string>> {
  const terms = await panel.getByRole('term').allInnerTexts();
  const definitions = await panel.getByRole('definition').allInnerTexts();
  return Object.fromEntries(terms.map((term, index) => [term, definitions[index] ?? '']));
}

test.describe('a healthy member', () => {
  test.use({ plans: { prod: { members: 5, speed: 10, failureDomains: 3 } }, certificate: 'viewer' });

  const describedTest = test.extend({
    // Set the groups before the proxy starts, because they are polled infrequently.
    async clusters({ clusters }, use) {
      for (const { control } of clusters.values()) {
        await control.setDescription('node-2', 'Rack 7, with two graphics cards');
        await control.setGroups('node-2', ['gpu']);
        await control.setGroupDescription('gpu', 'With graphics cards');
      }
      await use(clusters);
    },
  });

  describedTest(
    'shows its details, with a URL per tab',
    { tag: '@slow' },
    async ({ board, context, page, rollcall }) => {
      await checkedStep(page, 'shows its API details and copies a command and its fingerprint', async () => {
        await context.grantPermissions(['clipboard-write']);

        await page.goto(member('node-2'));
        const facts = page.getByRole('region', { name: 'Details' });
        await expect(facts).toContainText('gpu: With graphics cards');
        await expect(board.verdict).toContainText(/node-2 is online.*If node-2 fails/);

        const { snapshot } = await rollcall.cluster('prod');
        const listed = snapshot.members.find(({ server_name }) => server_name === 'node-2');
        if (listed === undefined) throw new Error('the API does not have node-2');
        expect(await factsOf(facts)).toEqual({
          Name: 'node-2',
          Status: listed.status,
          Message: listed.message,
          Database: 'Yes, voter',
          Roles: listed.roles.join(', '),
          Description: listed.description,
          URL: listed.url,
          Version: `LXD ${listed.probe.version}`,
          System: expect.stringContaining(listed.architecture),
          Booted: expect.any(String),
          Domain: `${listed.failure_domain}, with 1 other member`,
          Groups: expect.stringContaining('gpu: With graphics cards'),
        });
        await expect(
          page.getByRole('region', { name: 'Instances' }).getByRole('link').first(),
        ).toBeInViewport();
        await expect(page.getByRole('link', { name: 'Memory chart' })).toBeInViewport();
        await board.showEvidence();
        await expect(page.getByRole('group', { name: 'LXD status' })).toContainText(listed.status);
        await expect(page.getByRole('group', { name: 'Rollcall’s probe' })).toContainText(/responds in \d/);

        await page.getByText('Commands', { exact: true }).click();
        await page.getByRole('button', { name: 'Copy command: Show member details', exact: true }).click();
        await expect.poll(() => readClipboard(page)).toBe('lxc cluster show node-2');

        await tabsOf(page).getByRole('link', { name: 'Hardware and server' }).click();
        await expect(page.getByRole('region', { name: 'Server' })).toContainText('PID');
        const { server } = await rollcall.detail('node-2');
        const own = server.value;
        if (own === null) throw new Error('the API does not have what node-2 says of itself');
        expect(await factsOf(page.getByRole('region', { name: 'Server' }))).toMatchObject({
          Server: expect.stringContaining(own.server_version),
          Process: `PID ${own.server_pid}`,
          OS: `${own.os_name} ${own.os_version}`,
          Kernel: `${own.kernel} ${own.kernel_version} ${own.kernel_architecture}`,
          Firewall: own.firewall,
          'Event mode': own.server_event_mode,
          Addresses: own.addresses.join(', '),
          Certificate: expect.stringContaining(own.certificate_fingerprint),
        });
        const use = page.getByRole('region', { name: 'Load and memory' });
        await expect(use).toContainText('Swap used');
        await expect(use).toContainText('over 1, 5 and 15 min');

        await page.getByText(`${own.api_extensions.length} API extensions`).click();
        await page.getByRole('searchbox', { name: 'Filter API extensions' }).fill('cluster_member_state');
        await expect(page.getByRole('list', { name: 'API extensions' })).toHaveText('cluster_member_state');
        await expectAccessible(page, 'a member with its API extensions');

        await page.getByRole('button', { name: 'Copy fingerprint' }).click();
        await expect.poll(() => readClipboard(page)).toMatch(/^[0-9a-f]{64}$/);
      });

      await checkedStep(page, 'has a URL per tab and keeps the tab for adjacent members', async () => {
        await page.goto(member('node-2'));
        const tabs = tabsOf(page);
        for (const [label, address] of [
          ['Hardware', '/hardware'],
          ['Instances', '/instances'],
          ['Storage', '/storage'],
          ['Events', '/events'],
          ['Raw', '/raw'],
          ['Overview', ''],
        ] as const) {
          await tabs.getByRole('link', { name: label }).click();
          await expect(page).toHaveURL(new RegExp(`/members/node-2${address}$`));
          await expect(tabs.locator('[aria-current=page]')).toHaveText(new RegExp(`^${label}`));
          await expect(board.title).toHaveText('node-2');
        }
        await page.goto(member('node-2', '/storage'));
        await page.getByRole('link', { name: /^Next member/ }).click();
        await expect(page).toHaveURL(/\/members\/node-3\/storage$/);
        await expect(board.title).toHaveText('node-3');
        await page.getByRole('link', { name: /^Previous member/ }).click();
        await expect(page).toHaveURL(/\/members\/node-2\/storage$/);
        await page.goBack();
        await expect(board.title).toHaveText('node-3');
      });
    },
  );
});

test(
  'shows the status and details of a member, and then its outage',
  { tag: '@quick' },
  async ({ board, page, sim }) => {
    await page.goto(member('node-2'));
    await expect(board.verdict).toContainText('node-2 is online');
    await expect(page.getByRole('region', { name: 'Details' })).toContainText('Fully operational');
    await sim.control.kill('node-2');
    await expect(board.verdict).toContainText('The daemon of node-2 is not running');
    await expect(page.getByRole('region', { name: 'Outages' })).toContainText('so far');
  },
);

test(
  'an outage is listed and readable by keyboard',
  { tag: '@slow' },
  async ({ board, page, rollcall, sim }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(member('node-3'));
    await expect(board.verdict).toContainText('node-3 is online');
    const outages = page.getByRole('table', { name: 'Outages, newest first' });
    const ribbon = ribbonOf(page);
    await sim.control.freeze('node-3');
    await expect(outages).toContainText(/ so farStopped responding/);
    await expect(ribbon).toHaveAttribute('aria-valuetext', /to now, .*: (?:Offline|Unreachable)$/);
    // The fast simulator reports Offline before a probe times out. This test is about an outage that both show.
    await expect
      .poll(async () => (await rollcall.cluster('prod')).snapshot.members.map(({ probe }) => probe.state))
      .toContain('silent');
    await sim.control.thaw('node-3');
    await expect(board.verdict).toContainText('node-3 is online');
    await expect(outages).not.toContainText('so far');
    await expect(outages).toBeInViewport({ ratio: 1 });
    await expect(ribbon).toHaveAttribute('aria-valuetext', /to now, .*: Online$/);

    await ribbon.focus();
    const read: string[] = [];
    for (;;) {
      read.push((await ribbon.getAttribute('aria-valuetext')) ?? '');
      if ((await ribbon.inputValue()) === '0') break;
      await page.keyboard.press('ArrowLeft');
    }
    expect(read.join('\n')).toMatch(/Online\n(.*\n)*.*(?:Offline|Unreachable)\n/);
    await page.keyboard.press('End');
    await expect(ribbon).toHaveAttribute('aria-valuetext', /to now/);
    await expectAccessible(page, 'a member with a past');
  },
);

test('charts offer a table and follow the range and theme', { tag: '@slow' }, async ({ page }) => {
  await checkedStep(page, 'each trend opens a chart with a crosshair and a table', async () => {
    await page.goto(member('node-1'));
    const slider = page.getByRole('figure').getByRole('slider');
    for (const trend of ['Load', 'Memory', 'Fullest pool', 'Response time']) {
      await page.getByRole('link', { name: `${trend} chart` }).click();
      await expect(
        chartOf(page, trend.replace('Fullest pool', 'Storage used')).locator('canvas'),
      ).toBeVisible();
      await expect(slider).toHaveAttribute('aria-valuetext', /^latest, /);
    }
    await expect(page).toHaveURL(/\?chart=latency$/);
    // Home has no earlier time to go to while the chart has one point.
    await expect(slider).not.toHaveAttribute('max', '0');
    await slider.focus();
    await page.keyboard.press('Home');
    await expect(slider).toHaveAttribute('aria-valuetext', /^\S+ UTC, mean .*, max /);
    await expect(page).toHaveURL(/time=/);
    await expect(slider).toBeFocused();
    await page.getByRole('button', { name: 'Show latest' }).click();
    await expect(page).toHaveURL(/\?chart=latency$/);
    await expect(slider).toBeFocused();
    await page.keyboard.press('Home');
    await expect(page).toHaveURL(/time=/);
    await page.getByRole('link', { name: '1 h' }).click();
    await expect(page).not.toHaveURL(/time=/);

    await page.getByRole('button', { name: 'Show as table: Response time' }).click();
    const rows = chartOf(page, 'Response time').getByRole('row');
    await expect(rows.first()).toHaveText(/Time.*mean.*max/);
    await expect(rows.filter({ hasText: ' ms' })).not.toHaveCount(0);
    await expectAccessible(page, 'a chart as a table');
  });

  await checkedStep(page, 'charts follow the time range in the URL and the selected colors', async () => {
    await page.goto(member('node-1', '?chart=latency'));
    const picture = chartOf(page, 'Response time').locator('canvas');
    await expect(picture).toBeVisible();
    const range = page.getByRole('navigation', { name: 'Time range' });
    await range.getByRole('link', { name: '24 h' }).click();
    await expect(page).toHaveURL(/&range=24h$/);
    await page.getByRole('link', { name: /^Next member/ }).click();
    await expect(page).toHaveURL(/\/node-2\?chart=latency&range=24h$/);
    await expect(page.getByRole('heading', { level: 1, name: 'node-2' })).toBeVisible();
    await expect(range.getByRole('link', { name: '24 h' })).toHaveAttribute('aria-current', 'true');
    await range.getByRole('link', { name: '30 d' }).click();
    await expect(page).toHaveURL(/\/node-2\?chart=latency&range=30d$/);

    const ink = (): Promise<string> =>
      picture.evaluate((canvas: { toDataURL(): string }) => canvas.toDataURL());
    await page.emulateMedia({ colorScheme: 'light' });
    await expect(picture).toBeVisible();
    const light = await ink();
    await chooseDisplay(page, 'Dark');
    await expect.poll(ink).not.toBe(light);
  });

  await checkedStep(page, 'draws the charts if the browser\'s language is "C"', async () => {
    await page.addInitScript(`Object.defineProperty(Navigator.prototype, 'language', { get: () => 'C' })`);
    await page.goto(member('node-1', '?chart=memory'));
    await expect(chartOf(page, 'Memory').locator('canvas')).toBeVisible();
  });
});

test('the old address of a renamed member leads to the same tab under its new name', async ({
  page,
  sim,
}) => {
  await page.goto(member('node-2', '/events'));
  await expect(tabsOf(page)).toBeVisible();
  await sim.control.rename('node-2', 'node-x');
  await expect(page).toHaveURL(/\/members\/node-x\/events$/);
  await page.goto(member('node-2'));
  await expect(page).toHaveURL(/\/members\/node-x$/);
  await expect(tabsOf(page)).toBeVisible();
});
