import type { Locator, Page } from '@playwright/test';
import { expect, expectAccessible, expectNoHorizontalScroll, test } from '../fixtures.ts';

const GIB = 2 ** 30;
const HOUR_MS = 3_600_000;
const TAB = '/clusters/prod/members/node-2/storage';

test.use({ certificate: 'viewer' });

const tableOf = (page: Page): Locator => page.getByRole('table', { name: 'What uses pool local' });

type Holding = { sizes: number[]; sizeBytes: number; growthBytes: number };

const holding = (fromGib: number, toGib: number): Holding => ({
  sizes: [fromGib * GIB, fromGib * GIB, toGib * GIB],
  sizeBytes: toGib * GIB,
  growthBytes: (toGib - fromGib) * GIB,
});

/** Growth takes longer than a test may, so these tests supply the history. */
async function openWithHistory(page: Page, changes: object = {}): Promise<void> {
  const common = { project: 'default', member: 'node-2', status: 'Running' };
  const pool = {
    name: 'local',
    isShared: false,
    usedBytes: holding(400, 700).sizes,
    totalBytes: 1000 * GIB,
    instances: [
      { ...common, name: 'db', quotaBytes: 300 * GIB, ...holding(200, 200) },
      { ...common, name: 'log-sink', ...holding(100, 400) },
    ],
    others: { count: 8, ...holding(40, 40) },
    unsized: 0,
    volumes: [],
    otherVolumes: { count: 0, ...holding(0, 0) },
    unsizedVolumes: 0,
    rest: holding(60, 60),
    ...changes,
  };
  const nowMs = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
  const json = { nowMs, fromMs: nowMs - 3 * HOUR_MS, stepMs: HOUR_MS, pools: [pool] };
  await page.route('**/api/**/storage?*', (route) => route.fulfill({ json }));
  await page.goto(TAB);
}

test('the table follows the selected time, and its rows hold still', async ({ page }) => {
  await openWithHistory(page);
  const rows = tableOf(page).getByRole('row');
  await expect(rows).toContainText([
    'Used by',
    /log-sink.*400\sGiB\+300\sGiB.*none/,
    /db.*200\sGiB0.*300\sGiB/,
    '8 other instances',
    'Snapshots',
  ]);
  const box = await rows.nth(1).boundingBox();
  await page.getByRole('slider', { name: 'Used space of pool local' }).press('Home');
  await expect(page).toHaveURL(/time=/);
  await expect(rows.nth(1)).toContainText(/log-sink.*100\sGiB\+300\sGiB/);
  expect(await rows.nth(1).boundingBox()).toEqual(box);
  await expectAccessible(page, 'the storage of a member');
  await page.getByRole('button', { name: 'Show latest' }).click();
  await expect(rows.nth(1)).toContainText(/400\sGiB/);

  await page.setViewportSize({ width: 390, height: 844 });
  await expectNoHorizontalScroll(page, 'the storage of a member on a phone');
  await rows.getByRole('link', { name: '8 other instances' }).click();
  await expect(page).toHaveURL(/\/members\/node-2\/instances\?sort=-size$/);
});

test('pointing at a row highlights its area', async ({ page }) => {
  await openWithHistory(page);
  const canvas = page.getByRole('figure', { name: 'Used space of pool local' }).locator('canvas');
  const picture = async (): Promise<string> => (await canvas.screenshot()).toString('base64');
  await tableOf(page).getByRole('row', { name: 'log-sink' }).hover();
  const first = await picture();
  await tableOf(page).getByRole('row', { name: 'Snapshots' }).hover();
  await expect.poll(picture).not.toBe(first);
});

test('sizes that exceed the pool have no rest, and a shared pool names the members', async ({ page }) => {
  await openWithHistory(page, { isShared: true, usedBytes: holding(90, 90).sizes, rest: null });
  await expect(tableOf(page).getByRole('rowheader')).toHaveText([
    'log-sink on node-2',
    'db on node-2',
    '8 other instances',
  ]);
  await expect(page.getByText('The sizes add up to more than the pool uses')).toBeVisible();
  await expect(page.getByRole('slider', { name: 'Used space of pool local' })).toHaveAttribute(
    'aria-valuetext',
    /used 90\.0\sGiB/,
  );
  await tableOf(page).getByRole('link', { name: '8 other instances' }).click();
  await expect(page).toHaveURL(/\/clusters\/prod\/instances\?sort=-size$/);
});

test('a pool without sizes has its line, and one note says why', async ({ page }) => {
  await page.route('**/instance-usage?*', async (route) => {
    const usage: object = await (await route.fetch()).json();
    await route.fulfill({ json: { ...usage, unsizedPools: [{ name: 'local', driver: 'dir' }] } });
  });
  const others = { count: 0, sizes: [null, null, null], sizeBytes: null, growthBytes: null };
  await openWithHistory(page, { instances: [], others, unsized: 3, rest: null });
  await expect(page.getByRole('figure', { name: 'Used space of pool local' })).toBeVisible();
  await expect(page.getByText('Pool local reports no sizes')).toHaveCount(1);
  await expect(page.getByText('No size is known for 3')).toBeHidden();
  await expect(tableOf(page)).toBeHidden();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});
