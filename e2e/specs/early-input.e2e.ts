/** Input on a server-rendered page whose scripts have not loaded yet. */

import { expect, test } from '../fixtures.ts';
import { delayChunk } from '../fixtures/delay-chunk.ts';
import { waitUntilHealthy } from '../fixtures/healthy.ts';

test('links work at once, and other controls are disabled until the app starts', async ({
  board,
  page,
  rollcall,
}) => {
  await waitUntilHealthy(rollcall);
  const start = await delayChunk(page, 'index');
  await page.goto('/clusters/prod/members/node-2', { waitUntil: 'domcontentloaded' });
  await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Overview' }).click();
  const sortByName = board.columnHeader('Name');
  await expect(sortByName).toBeDisabled();
  await expect(sortByName).toHaveCSS('opacity', '0.5');
  await expect(page.locator(':is(button, input, select, textarea):enabled')).toHaveCount(0);
  await page.evaluate('document.fonts.ready');
  const position = await board.header.getByRole('button', { name: 'Cluster: prod' }).boundingBox();

  await start();
  await expect(sortByName).toHaveCSS('opacity', '1');
  expect(await board.header.getByRole('button', { name: 'Cluster: prod' }).boundingBox()).toEqual(position);
  await sortByName.click();
  await expect(page).toHaveURL(/sort=name/);
});

test('controls are enabled if hydration times out', { tag: '@slow' }, async ({ board, page }) => {
  const load = await delayChunk(page, 'common');
  await page.goto('/clusters/prod', { waitUntil: 'commit' });
  await board.columnHeader('Name').click();
  await expect(page).toHaveURL(/sort=name/);
  await load();
});
