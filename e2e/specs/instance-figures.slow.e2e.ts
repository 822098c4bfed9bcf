import { expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';
import { LONG_NAMES, longName } from '../fixtures/long-names.ts';

const [MIB, GIB] = [1024 ** 2, 1024 ** 3];
const SENDER = 'customer-portal-staging-web-01';
const COPY = 'forgotten-copy';

const figuresTest = test.extend({
  // Create the instances before the proxy starts, so that the first usage reading includes them.
  async clusters({ clusters }, use) {
    for (const { control } of clusters.values()) {
      const where = { project: 'default', member: longName(4) };
      await control.createInstance({ ...where, name: SENDER, status: 'Running' });
      await control.createInstance({ ...where, name: COPY, status: 'Stopped' });
      const traffic = { sentBytesPerSecond: 850 * MIB, receivedBytesPerSecond: 0 };
      await control.setInstanceUsage({ project: 'default', name: SENDER, ...traffic });
      await control.setInstanceUsage({ project: 'default', name: COPY, sizeBytes: 610 * GIB });
    }
    await use(clusters);
  },
});

figuresTest.use(LONG_NAMES);

figuresTest('the lists name the instance that sends or holds the most, now and earlier', async ({ page }) => {
  test.slow();
  const table = page.getByRole('table', { name: 'Instances' });
  const first = table.getByRole('row').nth(1);
  const overflowPx = () =>
    page
      .getByRole('group', { name: 'Instances', exact: true })
      .evaluate((box) => box.scrollWidth - box.clientWidth);
  await page.goto('/clusters/prod/instances');

  await test.step('one click puts the largest first, also if it is stopped', async () => {
    await table.getByRole('button', { name: 'Network' }).click();
    await expect(first).toContainText(new RegExp(`${SENDER}.*Network \\d{3}\\sMiB/s`), { timeout: 90_000 });
    await table.getByRole('button', { name: 'Size' }).click();
    await expect(first).toContainText(new RegExp(`${COPY}Stopped.*GiB`), { timeout: 90_000 });
  });

  await test.step('the default columns fit on a laptop', async () => {
    await expect(table.getByRole('columnheader')).toContainText(['Network', 'Disk I/O', 'Size', /^Last \d/]);
    expect(await overflowPx()).toBe(0);
    await expectAccessible(page, 'the figures of instances');
  });

  await test.step('Columns adds the processes', async () => {
    await page.getByRole('button', { name: 'Columns' }).click();
    await page.getByRole('checkbox', { name: 'Processes' }).click();
    await expect(table.getByRole('button', { name: 'Processes' })).toBeVisible();
  });

  await test.step("a member's first tab has the traffic", async () => {
    await page.goto(`/clusters/prod/members/${longName(4)}?sort=-network`);
    await expect(first).toContainText(new RegExp(`${SENDER}.*MiB/s`));
    expect(await overflowPx()).toBe(0);
  });

  await test.step('a phone shows the figure that orders the rows, also at an earlier time', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(async () => {
      await page.goto(`/clusters/prod/instances?sort=-network&at=${new Date().toISOString()}`);
      await expect(first.getByTitle(/MiB\/s sent/)).toBeVisible({ timeout: 2000 });
    }).toPass();
    await expect(first).toContainText(SENDER);
    await expectNoHorizontalScroll(page, 'the traffic of instances');
  });
});
