/** The panels "Worth a look" and "Activity in the last 7 days". */

import type { Page } from '@playwright/test';
import { expect, expectAccessible, test } from '../fixtures.ts';

const panelOf = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

// With more instances, one is in Error, and its notice would join the list.
test.use({ certificate: 'admin', plans: { prod: { members: 3, instances: 6 } } });

test('a short digest moves nothing, stays text and links to its evidence', async ({ board, page }) => {
  const released = Promise.withResolvers<void>();
  const parts = [
    { text: '<b>node-2</b>', path: '/clusters/prod/members/node-2/storage' },
    { text: ' fills up.' },
  ];
  // A forecast needs days of history.
  await page.route('**/api/digest?*', async (route) => {
    const response = await route.fetch();
    const worthALook = { lines: [{ cluster: 'prod', topic: 'Space', parts }], more: [], count: 1, notes: [] };
    const happened = { lines: [], notes: [[{ text: 'No incidents.' }]] };
    await released.promise;
    await route.fulfill({ response, json: { ...(await response.json()), worthALook, happened } });
  });
  await board.open();
  const panel = panelOf(page, 'Worth a look');
  await expect(panel).toContainText('Loading…');
  await expect(board.verdict).toContainText('instances are running');
  const topsOf = async () => [(await board.table.boundingBox())?.y, (await board.totals.boundingBox())?.y];
  const before = await topsOf();
  released.resolve();
  await expect(panel.getByRole('listitem')).toHaveText('Space<b>node-2</b> fills up.');
  await expect(panel).toContainText('None of these changes the status');
  expect(await topsOf()).toEqual(before);
  await expectAccessible(page, 'the digest');
  await panel.getByRole('link').click();
  await expect(page).toHaveURL(/\/members\/node-2\/storage$/);
});

test('the browser remembers the range, and Report opens it', async ({ board, page }) => {
  await board.open();
  await panelOf(page, 'Activity in the last 7 days').getByRole('button', { name: '3 d' }).click();
  await expect(panelOf(page, 'Activity in the last 3 days')).toBeVisible();
  await board.open();
  await panelOf(page, 'Activity in the last 3 days').getByRole('link', { name: 'Report' }).click();
  await expect(page.getByRole('article').getByRole('heading', { name: 'What happened' })).toBeVisible();
  const { searchParams } = new URL(page.url());
  const timeOf = (name: string): number => Date.parse(searchParams.get(name) ?? '');
  expect(timeOf('to') - timeOf('from')).toBe(3 * 86_400_000);
});

test.describe('while the proxy is unreachable', { tag: '@slow' }, () => {
  test.use({ failedRequestsExpected: true });

  test('the panels say since when they are old', async ({ board, page, rollcall }) => {
    await board.open();
    const panel = panelOf(page, 'Worth a look');
    await expect(panel).toContainText('less than a day');
    await rollcall.kill();
    await expect(panel).toContainText('Not updated since');
    await rollcall.start();
    await expect(panel).not.toContainText('Not updated since');
  });
});
