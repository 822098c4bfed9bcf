import { expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';

const DB = { project: 'shop', name: 'db-1' };
const GIB = 2 ** 30;

const usageTest = test.extend({
  // Create the instance before the proxy starts, so that the first usage reading includes it.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      await control.createInstance({ ...DB, member: 'node-2', status: 'Running' });
      await control.configureInstance({
        ...DB,
        config: { 'limits.memory': '4GiB', 'limits.processes': '500' },
      });
      await control.setInstanceUsage({ ...DB, memoryBytes: 3 * GIB, swapBytes: GIB, processes: 499 });
    }
    await use(clusters);
  },
});

usageTest.use({ certificate: 'viewer' });

usageTest(
  'usage stands beside its limit, and a shared file system is labeled as the pool',
  async ({ page }) => {
    await page.goto('/clusters/prod/instances/shop/db-1');
    const details = page.getByRole('region', { name: 'Details' });
    await expect(details).toContainText(/Memory used3\.00\sGiB of 4\.00\sGiB/);
    await expect(details).toContainText(/Swap1\.00\sGiBProcesses499 of 500, at its limit/);
    await expect(details).toContainText('All of pool local');
    await expect(details).not.toContainText('Root disk');
  },
);

usageTest('the charts share one cursor, name an edit and explain a missing figure', async ({ page, sim }) => {
  // A rate takes two readings, which are a minute apart.
  await page.route('**/instances/db-1/series?*', async (route) => {
    const series: { cpuCores: unknown[] } = await (await route.fetch()).json();
    const all = (value: number): number[] => series.cpuCores.map(() => value);
    const json = {
      ...series,
      cpuCores: all(0.49),
      cpuLimitCores: all(0.5),
      latestLimits: { cpuCores: 0.5, memoryBytes: 4 * GIB, processes: 500 },
      sentBytesPerSecond: all(2 ** 20),
      totals: { sentBytesPerSecond: 3.5 * GIB },
    };
    await route.fulfill({ json });
  });
  await page.route('**/instance-usage?*', async (route) => {
    const usage: { value: object[] | null } = await (await route.fetch()).json();
    await route.fulfill({
      json: { ...usage, value: usage.value?.map((each) => ({ ...each, isOnZfs: true })) ?? null },
    });
  });
  await page.goto('/clusters/prod/instances/shop/db-1?range=1h');
  const panel = page.getByRole('region', { name: 'Usage' });
  const network = panel.getByRole('figure', { name: 'Network' });
  await expect(network).toContainText(/Total: 3\.50\sGiB sent/);
  await expect(panel.getByRole('figure', { name: 'CPU' })).toContainText(/used49%limit50%/);
  await expect(panel).toContainText('Disk I/O: not measured on ZFS.');
  await expect(panel.getByRole('figure', { name: 'Disk I/O' })).toBeHidden();

  await panel.getByRole('slider', { name: 'CPU over time' }).press('Home');
  await expect(network.getByRole('slider')).toHaveValue('0');
  await expect(page).toHaveURL(/time=/);
  await page.keyboard.press('Escape');
  await expect(page).not.toHaveURL(/time=/);

  await sim.control.configureInstance({ ...DB, config: { 'limits.processes': '900' } });
  await expect(page.getByRole('region', { name: 'Details' })).toContainText('499 of 900');
  await network.getByRole('button', { name: 'Show as table' }).click();
  await expect(network.getByRole('table')).toContainText('Edit: limits.processes 500 → 900');
  await expectAccessible(page, 'the usage of an instance');
  await page.setViewportSize({ width: 390, height: 844 });
  await expectNoHorizontalScroll(page, 'the usage of an instance on a phone');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});
