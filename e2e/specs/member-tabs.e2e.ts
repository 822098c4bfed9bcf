import type { Locator, Page } from '@playwright/test';
import {
  expect,
  expectAccessible,
  expectNoLeakedValues,
  expectVirtualized,
  scrollTopOf,
  test,
} from '../fixtures.ts';

const tab = (name: string): string => `/clusters/prod/members/node-1/${name}`;
const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true });

const fullTest = test.extend({
  // Fill the pool before the proxy starts. After the first poll, pools are polled only every few minutes.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) await control.fillPool('node-1', 'local', 0.93);
    await use(clusters);
  },
});

fullTest(
  'hardware and storage are what the machine says, what is refused is told, and raw is everything that is held',
  { tag: '@slow' },
  async ({ board, page, rollcall }) => {
    const parts = page.getByRole('navigation', { name: 'About this member' });
    await page.goto(tab('hardware'));
    await expect(page.getByText(/Updated at .* UTC\. Hardware/)).toBeVisible();
    const { value } = await rollcall.hardware('node-1');
    if (value === null) throw new Error('the API does not have the hardware of node-1');
    await expect(region(page, 'Processors')).toContainText(value.cpu?.sockets[0]?.name ?? 'a name');
    await expect(region(page, 'Processors')).toContainText(`${value.cpu?.total} logical CPUs`);
    await expect(region(page, 'System')).toContainText(value.system?.uuid ?? 'a UUID');
    for (const disk of value.storage?.disks ?? []) {
      const row = region(page, 'Disks').getByRole('row').filter({ hasText: disk.serial });
      await expect(row).toContainText(disk.model);
      for (const { id } of disk.partitions) await expect(row).toContainText(id);
    }
    for (const port of value.network?.cards.flatMap((card) => card.ports) ?? []) {
      const row = region(page, 'Network cards').getByRole('row').filter({ hasText: port.address });
      await expect(row).toContainText(port.link_detected === true ? 'up' : 'down');
    }
    await page.getByText('PCI devices').click();
    for (const { pci_address } of value.pci?.devices ?? []) {
      await expect(page.getByRole('group', { name: 'PCI devices' })).toContainText(pci_address);
    }
    await expectAccessible(page, 'the hardware of a member');
    await expect(board.title).toHaveText('node-1');
    await expectNoLeakedValues(page);

    await parts.getByRole('link', { name: 'Storage' }).click();
    const pools = region(page, 'Storage pools').getByRole('listitem');
    await expect(pools.filter({ hasText: 'local' })).toContainText('93%');
    await expect(pools.filter({ hasText: 'ceph' })).toContainText('All members report the same usage');
    const known = (await rollcall.detail('node-1')).pools.value ?? [];
    await expect(pools).toHaveCount(known.length);
    for (const { name, pool } of known) {
      await expect(pools.filter({ hasText: name })).toContainText(pool?.driver ?? 'a driver');
    }
    await expectAccessible(page, 'the storage of a member');
    await expectNoLeakedValues(page);
    await region(page, 'Disks').getByRole('link', { name: 'All hardware' }).click();
    await expect(region(page, 'Processors')).toBeVisible();

    await parts.getByRole('link', { name: 'Instances' }).click();
    const advice = 'Use a view-only identity for read-only access.';
    await expect(region(page, 'Instances')).toContainText("Rollcall's certificate cannot read instances");
    await expect(region(page, 'Instances').getByRole('code')).toHaveText([
      /lxc auth identity create tls\/rollcall --group viewers$/,
      'rollcall enroll --renew prod TOKEN',
    ]);
    await expectAccessible(page, 'instances refused');
    await parts.getByRole('link', { name: 'Events' }).click();
    await expect(region(page, 'Warnings')).toContainText(advice);
    await expectNoLeakedValues(page);

    await parts.getByRole('link', { name: 'Raw' }).click();
    const { snapshot } = await rollcall.cluster('prod');
    const listed = snapshot.members.find(({ server_name }) => server_name === 'node-1');
    if (listed === undefined) throw new Error('the API does not have node-1');
    const { probe: _probe, vitals: _vitals, message: _message, ...stableFields } = listed;
    const shown: unknown = JSON.parse(await page.getByLabel('Raw JSON', { exact: true }).innerText());
    expect(shown).toMatchObject(stableFields);

    await page.getByText('Server, state and pools').click();
    const detail: unknown = JSON.parse(
      await page.getByLabel('Server, state and pools', { exact: true }).innerText(),
    );
    expect(detail).toMatchObject({ server_name: 'node-1', server: { value: { server_name: 'node-1' } } });
    await expectAccessible(page, 'a member with its raw JSON');

    for (const [name, expected] of [
      ['Member (cluster API)', { server_name: 'node-1', roles: stableFields.roles }],
      ['State (cluster API)', { sysinfo: expect.any(Object) }],
      ['Hardware (cluster API)', { cpu: expect.any(Object) }],
    ] as const) {
      const address = await page.getByRole('link', { name }).getAttribute('href');
      const response: unknown = await (await page.request.get(address ?? '')).json();
      expect(response, name).toMatchObject({ type: 'sync', metadata: expected });
    }
  },
);

test.describe('with full read access', () => {
  test.use({ certificate: 'admin' });

  test(
    'instances can be filtered and sorted, with the state in the URL',
    { tag: '@slow' },
    async ({ page, sim }) => {
      for (const name of ['zebra-2', 'zebra-10', 'ape-1']) {
        await sim.control.createInstance({ name, member: 'node-1', project: 'zoo' });
      }
      await sim.control.startInstance({ name: 'zebra-2', project: 'zoo' });
      await page.goto(`${tab('instances')}?q=zoo`);
      const table = page.getByRole('table', { name: 'Instances' });
      const names = table.getByRole('rowheader');
      await expect(names).toHaveText(['zoo/ape-1', 'zoo/zebra-2', 'zoo/zebra-10']);
      await expect(table.getByRole('row').filter({ hasText: 'zebra-2' })).toContainText('up, started');
      await expect(table.getByRole('row').filter({ hasText: 'ape-1' })).toContainText('never');
      await table.getByRole('button', { name: 'Name' }).click();
      await expect(page).toHaveURL(/sort=name$/);
      await table.getByRole('button', { name: 'Name' }).click();
      await expect(names).toHaveText(['zoo/zebra-10', 'zoo/zebra-2', 'zoo/ape-1']);
      await page
        .getByRole('group', { name: 'Filter by status' })
        .getByRole('button', { name: /^Stopped/ })
        .click();
      await expect(names).toHaveText(['zoo/zebra-10', 'zoo/ape-1']);
      await expect(page).toHaveURL(/\?q=zoo&sort=-name&status=Stopped$/);
      await expectAccessible(page, 'instances in order');

      await page.reload();
      await expect(names).toHaveText(['zoo/zebra-10', 'zoo/ape-1']);
      await page.getByRole('searchbox', { name: 'Filter instances' }).fill('nowhere');
      await page.getByRole('button', { name: /^Show all/ }).click();
      await expect(page).toHaveURL(/\?sort=-name$/);
      await expect(names.first()).toHaveText('zoo/zebra-10');
    },
  );

  test.describe('with warnings raised before the proxy started', () => {
    // Raise the warnings before the proxy starts, because they are polled infrequently.
    test.beforeEach(async ({ sim }) => {
      await sim.control.raiseWarning({
        member: 'node-1',
        type: 'AppArmor is away',
        message: 'No profile',
        severity: 'high',
      });
      await sim.control.raiseWarning({ member: 'node-2', type: 'Not ours', message: 'Elsewhere' });
    });

    test(
      "the Events tab shows the member's operations, warnings and activity",
      { tag: '@slow' },
      async ({ page, sim }) => {
        await page.goto(tab('events'));
        await expect(region(page, 'Operations')).toContainText('No running operations.');
        await sim.control.startOperation({
          member: 'node-1',
          description: 'Downloading image',
          seconds: 600,
          stage: 'download',
          instances: ['web-1'],
          mayCancel: true,
        });
        await sim.control.createInstance({ name: 'here', member: 'node-1' });
        await sim.control.createInstance({ name: 'there', member: 'node-2' });
        const operation = region(page, 'Operations').getByRole('listitem').filter({ hasText: 'Downloading' });
        await expect(operation).toContainText('Downloading image');
        await expect(operation).toContainText('web-1');
        await expect(operation).toContainText(/(?<!not )cancelable/);
        await expect(operation).toContainText(/\d+%/);
        await expect(region(page, 'Warnings').getByRole('listitem')).toContainText(['AppArmor is away']);
        await expect(region(page, 'Warnings')).not.toContainText('Not ours');
        const activity = region(page, 'Activity');
        await expect(activity).toContainText('here was created');
        await expect(activity).not.toContainText('there');
        await expectAccessible(page, 'operations and warnings');
      },
    );
  });

  test.describe('with 1,000 instances on one member', () => {
    test.use({ plans: { prod: { members: 1, speed: 10, instances: 1000 } } });

    test('only visible rows are in the DOM', { tag: '@slow' }, async ({ page }) => {
      await page.goto(tab('instances'));
      const table = page.getByRole('table', { name: 'Instances' });
      await expect(table).toHaveAttribute('aria-rowcount', '1001');
      // This notice moves the table down, so it must not appear between leaving the page and Back.
      await expect(page.getByRole('main')).toContainText('are in Error on node-1');
      await expectVirtualized(table);
      const scroller = page.getByRole('group', { name: 'Instances' });
      await scroller.focus();
      await page.keyboard.press('End');
      await expect.poll(() => scrollTopOf(page.locator('html'))).toBeGreaterThan(10_000);
      await expect(table.locator('[aria-rowindex="1001"]')).toBeInViewport();
      const last = table.locator('[aria-rowindex="1001"]').getByRole('link').first();
      await last.click();
      await expect(table).toBeHidden();
      await page.goBack();
      await expect(last).toBeInViewport();
      await expectAccessible(page, 'a thousand instances');
    });
  });
});
