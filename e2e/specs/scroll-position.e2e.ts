import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';

const POSITION = 600;

const scrollPosition = (page: Page): Promise<number> => page.evaluate('scrollY');

async function openAndScroll(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await expect(page.getByRole('navigation', { name: 'Manual' })).toBeVisible();
  expect(await scrollPosition(page)).toBe(0);
  await page.evaluate(`scrollTo(0, ${POSITION})`);
}

test(
  'a page load starts at the top, and a reload or the Back button restores the position',
  { tag: '@slow' },
  async ({ board, page }) => {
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

test(
  'a URL with a fragment opens at its heading, whatever the previous position',
  { tag: '@slow' },
  async ({ page }) => {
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
