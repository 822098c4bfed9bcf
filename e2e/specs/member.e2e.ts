import type { Locator, Page } from '@playwright/test';
import { checkedStep, expect, expectAccessible, pasted, test } from '../fixtures.ts';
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
      await checkedStep(page, 'shows its API details and copies its name, URL and fingerprint', async () => {
        await context.grantPermissions(['clipboard-write']);

        await page.goto(member('node-2'));
        const facts = page.getByRole('region', { name: 'Details' });
        await expect(facts).toContainText('gpu: With graphics cards');
        await expect(board.verdict).toContainText(/node-2 is online.*If node-2 stops/);

        const { snapshot } = await rollcall.cluster('prod');
        const listed = snapshot.members.find(({ server_name }) => server_name === 'node-2');
        if (listed === undefined) throw new Error('the API does not have node-2');
        expect(await factsOf(facts)).toEqual({
          'Server name': 'node-2',
          Status: listed.status,
          Message: listed.message,
          Database: 'Yes, voter',
          Roles: listed.roles.join(', '),
          Description: listed.description,
          URL: listed.url,
          Version: listed.probe.version,
          Architecture: listed.architecture,
          'Failure domain': `${listed.failure_domain}, with 1 other member`,
          Groups: expect.stringContaining('gpu: With graphics cards'),
        });
        await expect(
          page.getByRole('region', { name: 'Instances' }).getByRole('link').first(),
        ).toBeInViewport();
        await expect(chartOf(page, 'Memory')).toBeInViewport();
        await board.showEvidence();
        await expect(page.getByRole('group', { name: 'LXD status' })).toContainText(listed.status);
        await expect(page.getByRole('group', { name: 'Rollcall’s probe' })).toContainText(/responds in \d/);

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

        const clipboard = (): Promise<string> => pasted(page);
        await page.getByRole('button', { name: 'Copy name' }).click();
        await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toHaveText('Copied');
        expect(await clipboard()).toBe('node-2');
        await page.getByRole('button', { name: 'Copy URL' }).click();
        await expect.poll(clipboard).toBe(listed.url);
        await page.getByRole('button', { name: 'Copy command: Show member details', exact: true }).click();
        await expect.poll(clipboard).toBe('lxc cluster show node-2');
        await page.getByRole('button', { name: 'Copy fingerprint' }).click();
        await expect.poll(clipboard).toMatch(/^[0-9a-f]{64}$/);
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

test('member history is charted and readable by keyboard', { tag: '@slow' }, async ({ board, page, sim }) => {
  await page.goto(member('node-3'));
  await expect(board.verdict).toContainText('node-3 is online');
  await sim.control.freeze('node-3');
  await expect(board.verdict).toContainText(/node-3 is (?:offline|unreachable)/);
  const ribbon = ribbonOf(page);
  await expect(ribbon).toHaveAttribute('aria-valuetext', /to now, .*: LXD reported Offline; unreachable$/);
  await sim.control.thaw('node-3');
  await expect(board.verdict).toContainText('node-3 is online');
  await expect(ribbon).toHaveAttribute('aria-valuetext', /to now, .*: LXD reported Online; reachable$/);

  await ribbon.focus();
  const read: string[] = [];
  for (;;) {
    read.push((await ribbon.getAttribute('aria-valuetext')) ?? '');
    if ((await ribbon.inputValue()) === '0') break;
    await page.keyboard.press('ArrowLeft');
  }
  expect(read.join('\n')).toMatch(
    /reported Online; reachable\n(.*\n)*.*reported Offline; unreachable\n(.*\n)*/,
  );
  await page.keyboard.press('End');
  await expect(ribbon).toHaveAttribute('aria-valuetext', /to now/);
  await expectAccessible(page, 'a member with a past');

  await page.getByRole('button', { name: 'Show as table: status over time' }).click();
  const table = page.getByRole('group', { name: 'Status over time, newest first' });
  await expect(table.getByRole('row').nth(1)).toContainText('LXD reported Online; reachable');
  await expect(table.getByRole('row').filter({ hasText: 'Offline; unreachable' })).not.toHaveCount(0);
  await expectAccessible(page, 'its past as a table');
});

test(
  'charts share a crosshair, offer a table and follow the range and theme',
  { tag: '@slow' },
  async ({ page }) => {
    await checkedStep(
      page,
      'charts share a keyboard-controlled crosshair, and each has a table',
      async () => {
        await page.goto(member('node-1'));
        const sliderOf = (title: string): Locator => chartOf(page, title).getByRole('slider');
        const valueText = async (title: string): Promise<string> =>
          (await sliderOf(title).getAttribute('aria-valuetext')) ?? '';
        for (const title of ['Load', 'Memory', 'Storage used', 'Latency']) {
          await expect(chartOf(page, title).locator('canvas')).toBeVisible();
          expect(await valueText(title), title).toMatch(/^latest, /);
        }
        await sliderOf('Latency').focus();
        await page.keyboard.press('End');
        await page.keyboard.press('ArrowLeft');
        await expect.poll(() => valueText('Latency')).toMatch(/^\S+ UTC, mean .*, max /);
        const [time = ''] = (await valueText('Latency')).split(',');
        expect(await valueText('Load')).toContain(time);
        expect(await valueText('Memory')).toContain(time);
        await page.keyboard.press('Home');
        await expect(sliderOf('Load')).toHaveValue('0');
        expect(await valueText('Latency')).toMatch(/mean –, max –$/);

        await page.getByRole('button', { name: 'Show as table: Latency' }).click();
        const rows = chartOf(page, 'Latency').getByRole('row');
        await expect(rows.first()).toHaveText(/Time.*mean.*max/);
        await expect(rows.filter({ hasText: ' ms' })).not.toHaveCount(0);
        await expectAccessible(page, 'a chart as a table');
      },
    );

    await checkedStep(page, 'charts follow the time range in the URL and the selected colors', async () => {
      await page.goto(member('node-1'));
      const picture = chartOf(page, 'Latency').locator('canvas');
      await expect(picture).toBeVisible();
      const range = page.getByRole('navigation', { name: 'Chart time range' });
      await range.getByRole('link', { name: '24h' }).click();
      await expect(page).toHaveURL(/\?range=24h$/);
      await page.getByRole('link', { name: /^Next member/ }).click();
      await expect(page).toHaveURL(/\/node-2\?range=24h$/);
      await expect(page.getByRole('heading', { level: 1, name: 'node-2' })).toBeVisible();
      await expect(range.getByRole('link', { name: '24h' })).toHaveAttribute('aria-current', 'true');
      await range.getByRole('link', { name: '1h' }).click();
      await expect(page).toHaveURL(/\/node-2$/);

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
      await page.goto(member('node-1'));
      await expect(chartOf(page, 'Memory').locator('canvas')).toBeVisible();
    });
  },
);
