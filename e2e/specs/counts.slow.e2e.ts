/** Counts of lists that are longer than what a page loads. */

import { expect, historyTest } from '../fixtures.ts';
import { HEALTHY_MEMBERS, fakeClustersTest, operation, warning } from '../fixtures/fake-clusters.ts';
import { storeIncidents, storeLogins } from '../fixtures/long-lists.ts';

// These clusters have no history.
fakeClustersTest.use({ failedRequestsExpected: true });

for (const [length, count] of [
  [199, '199'],
  [200, '200+'],
] as const)
  fakeClustersTest(
    `counts a list of ${length} operations or warnings as ${count}`,
    async ({ page, serve }) => {
      const ids = Array.from({ length }, (_, index) => `id-${index}`);
      const cluster = (severity: string) => ({
        key: 'prod',
        members: HEALTHY_MEMBERS,
        operations: ids.map((id) => operation(id, { subjects: [`/1.0/instances/${id}`] })),
        warnings: ids.map((id) => warning(id, { severity, last_message: id })),
      });
      const heading = (title: string) => page.getByRole('heading', { name: title, level: 2 });
      const server = await serve([cluster('moderate')]);
      await page.goto(`${server.url}/clusters/prod`);
      await expect(heading('Operations')).toHaveText(`Operations ${count} running`);
      await expect(heading('Warnings')).toHaveText(`Warnings ${count}`);
      server.show([cluster('low')]);
      await expect(page.getByText('Low-severity warnings')).toHaveText(`Low-severity warnings: ${count}`);

      await page.goto(`${server.url}/clusters/prod/members/node-1/events`);
      await expect(heading('Operations')).toHaveText(`Operations ${count}`);
      await expect(heading('Warnings')).toHaveText(`Warnings ${count}`);
    },
  );

const test = historyTest.extend({
  past: { members: 3, days: 2 },
  async dataDir({ dataDir }, use) {
    await storeIncidents(dataDir, 130);
    await storeLogins(dataDir, 5001);
    await use(dataDir);
  },
});

test('counts all incidents of a range on both timelines', async ({ page }) => {
  await page.goto('/clusters/prod/timeline?range=24h');
  await expect(page.getByText(/^130 incidents in the last/)).toBeVisible();
  await page.goto('/timeline?range=24h');
  await expect(page.getByText('130 incidents in the last 24 hours')).toBeVisible();
});

test('marks the count of an audit log that was cut', async ({ page }) => {
  await page.goto('/settings/audit');
  await expect(page.getByRole('heading', { name: 'Events' })).toHaveText('Events 5,000+');
});
