import { expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';

const DB = { project: 'shop', name: 'db-1' };

const instanceTest = test.extend({
  // Create the instance before the proxy starts, so that the first usage reading includes it.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      await control.createInstance({ ...DB, member: 'node-2', status: 'Running' });
      await control.configureInstance({
        ...DB,
        config: { 'boot.autostart': 'true', 'limits.memory': '4GiB', 'limits.cpu.allowance': '25ms/100ms' },
      });
      await control.setInstanceUsage({ ...DB, cores: 1.5, memoryBytes: 3 * 2 ** 30 });
    }
    await use(clusters);
  },
});

instanceTest.use({ certificate: 'viewer', acting: true });

instanceTest(
  'the instance page shows an unexpected stop, which an operator can dismiss and undo',
  async ({ page, rollcall, sim }) => {
    const state = page.getByRole('region', { name: 'State', exact: true });
    const problem = state.getByRole('group', { name: 'Open problem' });
    await page.goto('/clusters/prod/instances?q=shop');
    await page
      .getByRole('table', { name: 'Instances' })
      .getByRole('link', { name: 'shop/db-1', exact: true })
      .click();
    await expect(page).toHaveURL('/clusters/prod/instances/shop/db-1');
    await expect(state).toContainText(/shop\/db-1 is running.*on node-2/);
    await expect(page.getByRole('region', { name: 'Details' })).toContainText(
      /CPU limit25%100% is one CPU\..*allowance=25ms\/100ms\.Memory limit4GiB.*WatchedYes/,
    );
    await expect(page.getByRole('region', { name: 'Where it ran' })).toContainText('node-2');
    const runningAt = new Date((await rollcall.cluster('prod')).snapshot.observedAtMs).toISOString();

    await sim.control.exitInstance(DB);
    await expect(problem).toContainText('without a request');
    await expect(state).toContainText(/shop\/db-1 is downSince .*, on node-2/);
    await page.goBack();
    await expect(page.getByRole('row', { name: /db-1/ })).toContainText(/Down\d+ s, stopped unexpectedly/);
    await page.goForward();
    await expectAccessible(page, 'an instance with a problem');
    await page.setViewportSize({ width: 390, height: 844 });
    await expectNoHorizontalScroll(page, 'an instance on a phone');
    await state.getByRole('button', { name: 'Dismiss' }).click();
    await expect(problem).toBeHidden();
    await state.getByRole('button', { name: 'Start' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start', exact: true }).click();
    await expect(state).toContainText(/shop\/db-1 is running.*on node-2/);

    const response = await page.goto(`/clusters/prod/instances/shop/db-1?at=${runningAt}`);
    expect(response?.status()).toBe(200);
    await expect(state).toContainText(/shop\/db-1 is running.*on node-2/);

    await sim.control.deleteInstance(DB);
    await page.goto('/clusters/prod/instances/shop/db-1');
    await expect(state).toContainText('was deleted on node-2');
  },
);

instanceTest(
  'a status filter keeps the text that was typed while the list reloads',
  { tag: '@slow' },
  async ({ page, sim }) => {
    await page.goto('/clusters/prod/instances');
    const filter = page.getByRole('searchbox', { name: 'Filter instances' });
    await expect(filter).toBeVisible();
    // Leave the next list request pending, as on a busy server.
    await page.route('**/api/clusters/prod/instances', () => {});
    await Promise.all([page.waitForRequest('**/api/clusters/prod/instances'), sim.control.stopInstance(DB)]);
    await filter.fill('node-1');
    await page.getByRole('button', { name: /^Running/ }).dispatchEvent('click');
    await expect(page).toHaveURL(/\?q=node-1&status=Running$/);
  },
);

instanceTest.describe('without actions', () => {
  instanceTest.use({ acting: false });

  instanceTest(
    'an operator finds an instance by a user key, unwatches it and restores its default',
    async ({ page, sim }) => {
      await sim.control.configureInstance({ ...DB, config: { 'user.owner': 'Ana Lee' } });
      const names = page.getByRole('table', { name: 'Instances' }).getByRole('rowheader');
      const details = page.getByRole('region', { name: 'Details' });
      await page.goto('/clusters/prod/instances');
      await page.getByRole('searchbox', { name: 'Filter instances' }).fill('user.owner="Ana Lee" node-2');
      await expect(names).toHaveText(['shop/db-1']);
      await page.reload();
      await expect(names).toHaveText(['shop/db-1']);

      await page.getByRole('checkbox', { name: 'Select db-1' }).check();
      await page.getByRole('button', { name: 'Watched', exact: true }).click();
      await expectAccessible(page, 'the watch menu');
      await page.getByRole('button', { name: 'Unwatch', exact: true }).click();
      await expect(page.getByRole('button', { name: 'Not watched' })).toBeVisible();

      await names.getByRole('link').click();
      await expect(details).toContainText('WatchedNoChosen in Rollcall by an operator');
      await page.getByRole('button', { name: 'Not watched' }).click();
      await page.getByRole('button', { name: 'Use default' }).click();
      await expect(details).toContainText('WatchedYesSet by boot.autostart');
    },
  );
});

test.describe('a virtual machine', () => {
  test.use({ certificate: 'viewer' });

  test('lists OOM kills and kernel panics as not monitored', async ({ page, sim }) => {
    await sim.control.createInstance({ ...DB, member: 'node-2', status: 'Running', type: 'virtual-machine' });
    await page.goto('/clusters/prod/instances?q=shop');
    await page
      .getByRole('table', { name: 'Instances' })
      .getByRole('link', { name: 'shop/db-1', exact: true })
      .click();
    await expect(page.getByRole('region', { name: 'Details' })).toContainText(
      /Not monitored.*OOM kills, kernel panics/,
    );
  });
});

instanceTest('chosen columns that do not fit are named, and a phone shows them', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 768 });
  await page.goto(
    '/clusters/prod/instances?q=shop/db-1&columns=name,status,member,project,type,started,created,image,profiles',
  );
  const last = page.getByRole('columnheader', { name: 'Profiles' });
  const right = page.getByRole('button', { name: /^Scroll right/ });
  await expect(right).toContainText('Profiles');
  await expect(last).not.toBeInViewport();
  await right.press('Enter');
  await expect(last).toBeInViewport();
  await expect(page.getByRole('button', { name: /^Scroll left/ })).toContainText('Name');
  await expect(right).not.toContainText('Profiles');
  await expect(right).toBeFocused();
  await expectAccessible(page, 'a list that scrolls sideways');

  await page.setViewportSize({ width: 2400, height: 768 });
  await expect(right).toBeHidden();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.getByRole('cell', { name: 'container', exact: true })).toBeVisible();
  await expectNoHorizontalScroll(page, 'chosen columns on a phone');
});
