import type { Page } from '@playwright/test';
import { checkedStep, expect, expectAccessible, test } from '../fixtures.ts';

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

  await page.goto('/docs/channels#pagerduty');
  await expect(page.locator('#pagerduty')).toBeInViewport();

  const response = await page.goto('/docs/incidents#silences');
  expect(response?.status()).toBe(200);
  await expect(page.locator('#silences')).toBeInViewport();
  await expectAccessible(page, 'a page of the manual');
});

const POSITION = 600;

const scrollPosition = (page: Page): Promise<number> => page.evaluate('scrollY');

async function openAndScroll(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await expect(page.getByRole('navigation', { name: 'Manual' })).toBeVisible();
  expect(await scrollPosition(page)).toBe(0);
  await page.evaluate(`scrollTo(0, ${POSITION})`);
}

test(
  'the manual handles unknown pages, scroll positions and phones',
  { tag: '@slow' },
  async ({ board, page }) => {
    await checkedStep(
      page,
      'a page load starts at the top, and a reload or the Back button restores the position',
      async () => {
        await openAndScroll(page, '/docs/access');
        await page.goto('/docs/configuration');
        await expect(board.title).toHaveText('Configuration');
        expect(await scrollPosition(page)).toBe(0);

        await page.goBack();
        await expect(board.title).toHaveText('Access control');
        await expect.poll(() => scrollPosition(page)).toBe(POSITION);
        await page.reload();
        await expect(board.title).toHaveText('Access control');
        await expect.poll(() => scrollPosition(page)).toBe(POSITION);

        await page.goto('/docs/configuration');
        await openAndScroll(page, '/docs/access');
      },
    );

    await checkedStep(
      page,
      'a URL with a fragment opens at its heading, whatever the previous position',
      async () => {
        await openAndScroll(page, '/docs/configuration');
        // Only the first of these loads a page.
        for (const anchor of ['sessions', 'roles', 'limits']) {
          await page.goto(`/docs/access#${anchor}`);
          await expect(page.locator(`#${anchor}`)).toBeInViewport();
        }
        await page.goBack();
        await expect(page.locator('#roles')).toBeInViewport();
      },
    );

    await checkedStep(page, 'an unknown page of the manual shows the contents', async () => {
      await page.goto('/docs/nonsense');
      await expect(board.title).toHaveText('Page not found');
      await page.getByRole('main').getByRole('link', { name: 'Installation' }).click();
      await expect(board.title).toHaveText('Installation');
    });

    await checkedStep(page, 'tables and code in the manual do not widen the page on a phone', async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto('/docs/enrollment');
      await expect(board.title).toHaveText('Adding a cluster');
      expect(await page.locator('html').evaluate((html) => html.scrollWidth)).toBe(390);
    });
  },
);
