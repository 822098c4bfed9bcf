import { expect, test } from '../fixtures.ts';

const GIB = 2 ** 30;
const COPY = { project: 'default', name: 'files-copy' };

const storageTest = test.extend({
  // Create the instance before the proxy starts, so that the first reading of the sizes includes it.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      await control.createInstance({ ...COPY, member: 'node-2', status: 'Stopped' });
      await control.setInstanceUsage({ ...COPY, sizeBytes: 7 * GIB });
    }
    await use(clusters);
  },
});
storageTest.use({ certificate: 'viewer' });

storageTest('a pool lists a stopped instance once its size is recorded', async ({ page }) => {
  test.slow();
  await page.goto('/clusters/prod/members/node-2/storage');
  const row = page.getByRole('table', { name: 'What uses pool local' }).getByRole('row', { name: COPY.name });
  await expect(row).toContainText(/Stopped.*7\.00\sGiB/, { timeout: 300_000 });
});
