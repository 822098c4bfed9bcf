import { expect, expectAccessible, test } from '../fixtures.ts';

test('the help page leads to the manual, whose links open other pages at their heading', async ({
  board,
  page,
}) => {
  await page.goto('/help');
  await page.getByRole('region', { name: 'Manual' }).getByRole('link', { name: 'Reverse proxy' }).click();
  await expect(board.title).toHaveText('Reverse proxy');
  await page.getByRole('link', { name: 'serving HTTPS itself' }).click();
  await expect(board.title).toHaveText('Configuration');
  await expect(page.locator('#https')).toBeInViewport();

  const response = await page.goto('/docs/incidents#silences');
  expect(response?.status()).toBe(200);
  await expect(page.locator('#silences')).toBeInViewport();
  await expectAccessible(page, 'a page of the manual');
});

test(
  'tables and code in the manual do not widen the page on a phone',
  { tag: '@slow' },
  async ({ board, page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/docs/enrollment');
    await expect(board.title).toHaveText('Adding a cluster');
    expect(await page.locator('html').evaluate((html) => html.scrollWidth)).toBe(390);
  },
);

test('an unknown page of the manual shows the contents', { tag: '@slow' }, async ({ board, page }) => {
  await page.goto('/docs/nonsense');
  await expect(board.title).toHaveText('Page not found');
  await page.getByRole('main').getByRole('link', { name: 'Installation' }).click();
  await expect(board.title).toHaveText('Installation');
});
