import { expect, test } from '../fixtures.ts';

const GIB = 2 ** 30;
const INDEXER = { project: 'default', name: 'indexer' };

const memoryTest = test.extend({
  // Fill the memory before the proxy starts, so that its first readings have both figures.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      await control.createInstance({ ...INDEXER, member: 'node-1', status: 'Running' });
      await control.configureInstance({ ...INDEXER, config: { 'limits.memory': '256GiB' } });
      await control.setInstanceUsage({ ...INDEXER, memoryBytes: 100 * GIB });
      await control.setMemoryUse('node-1', 0.99);
    }
    await use(clusters);
  },
});
memoryTest.use({
  certificate: 'viewer',
  settings: { alerts: { after: '1s' } },
  plans: { prod: { members: 3, speed: 10, instances: 0 } },
});

memoryTest('an open incident names the instance that fills the memory', async ({ page, sim }) => {
  memoryTest.slow();
  await page.goto('/clusters/prod');
  // A name needs the history, which gets the usage once a minute.
  await expect(page.getByRole('main')).toContainText('largest instance is indexer', { timeout: 150_000 });
  // Low memory alone would open an incident only after five minutes.
  await sim.control.kill('node-3');
  await page.getByRole('link', { name: 'View incident' }).click();
  await expect(page.getByRole('list', { name: 'Down now' })).toContainText('largest instance is indexer');
});
