import type { Response } from '@playwright/test';
import {
  awaitKeyboard,
  pressAll,
  expect,
  expectAccessible,
  expectVirtualized,
  scrollTopOf,
  test,
} from '../fixtures.ts';
import { highlighted, openPalette, options, palette } from '../fixtures/palette.ts';

const MEMBERS = 1000;
const BY_NAME = '/clusters/prod?sort=name&columns=name,status,database,load,memory,description';

test.use({ plans: { prod: { members: MEMBERS, speed: 1 } }, beatMs: 4000 });

test('the virtualized table of 1,000 members supports keys, scrolling and search', async ({
  board,
  page,
  sim,
}) => {
  test.slow();
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));

  await test.step('the page loads within the request budget', async () => {
    await board.open(BY_NAME);
    await page.waitForLoadState('load');
    // The app starts independently of the load event, so the number of its API requests by then varies.
    const files = responses.filter((response) => !new URL(response.url()).pathname.startsWith('/api/'));
    expect(files.length).toBeLessThanOrEqual(8);
    expect(responses.filter((response) => response.url().includes('/members/'))).toEqual([]);
  });

  await test.step('the member table is virtualized', async () => {
    await expect(board.table).toHaveAttribute('aria-rowcount', String(MEMBERS + 1));
    await expectVirtualized(board.table);
    await expectAccessible(page, 'a thousand members');
  });

  await test.step('Tab moves focus through the rows', async () => {
    await board.started();
    await board.row('node-1').getByRole('link').focus();
    for (let next = 2; next <= 40; next += 1) {
      await page.keyboard.press('Tab');
      await expect(board.row(`node-${next}`).getByRole('link')).toBeFocused();
    }
    await expect(board.row('node-40')).toHaveAttribute('aria-rowindex', '41');
    await expect(board.row('node-40')).toBeInViewport();
  });

  await test.step('the next row is focusable before the next frame', async () => {
    const reached = await page.evaluate<string>(`{
      for (let index = 42; index <= 141; index += 1)
        document.querySelector('[aria-rowindex="' + index + '"] a[href]')?.focus();
      document.activeElement.closest('[aria-rowindex]').ariaRowIndex;
    }`);
    expect(reached).toBe('141');
  });

  await test.step('an update keeps the scroll position', async () => {
    const before = await scrollTopOf(board.scroller);
    expect(before).toBeGreaterThan(0);
    await sim.control.setDescription('node-140', 'changed');
    await expect(board.row('node-140')).toContainText('changed');
    await expect(board.row('node-140')).toBeInViewport();
    expect(await scrollTopOf(board.scroller)).toBe(before);
  });

  await test.step('the table scrolls to the last member', async () => {
    await board.table.hover();
    await page.mouse.wheel(0, 10_000_000);
    await expect(board.row(`node-${MEMBERS}`)).toBeInViewport();
    await expect(board.row(`node-${MEMBERS}`)).toHaveAttribute('aria-rowindex', String(MEMBERS + 1));
    expect(await board.rows.count()).toBeLessThan(100);
    await expect(board.rows.filter({ hasNotText: 'Online' })).toHaveCount(0);
  });

  await test.step('the filter finds a member by name', async () => {
    await board.textFilter.fill('node-777');
    await expect(board.names).toHaveText(['node-777']);
    await expect(page.getByRole('region', { name: 'Members' })).toContainText(`1 of ${MEMBERS}`);
    await expect(board.table).toHaveAttribute('aria-rowcount', '2');
  });

  await test.step('j, k, Home and End move from a visible row', async () => {
    await board.open(BY_NAME);
    await awaitKeyboard(page);
    const link = (number: number) => board.row(`node-${number}`).getByRole('link');
    await page.keyboard.press('k');
    await expect(link(1)).toBeFocused();
    for (let next = 2; next <= 40; next += 1) {
      await page.keyboard.press('j');
      await expect(link(next)).toBeFocused();
    }
    await expect(board.row('node-40')).toBeInViewport({ ratio: 0.9 });

    await page.keyboard.press('End');
    await expect(link(1000)).toBeFocused();
    // A late probe adds a line to the status above, which moves the whole table. Its own scroll position stays.
    await board.scroller.evaluate((list) => list.scrollIntoView({ block: 'end' }));
    await expect(board.row('node-1000')).toBeInViewport({ ratio: 0.9 });
    await page.keyboard.press('j');
    await page.keyboard.press('k');
    await expect(link(999)).toBeFocused();

    await page.keyboard.press('Home');
    await expect(link(1)).toBeFocused();
    await expect(board.row('node-1')).toBeInViewport({ ratio: 0.9 });
    await pressAll(page, 'j j Enter');
    await expect(board.title).toHaveText('node-3');

    await page.goBack();
    await expect(board.row('node-1')).toBeVisible();
    await board.table.hover();
    await page.mouse.wheel(0, 10_000);
    await expect(board.row('node-1')).toBeHidden();
    await page.keyboard.press('j');
    await expect(board.rows.locator(':focus')).toBeInViewport();
    await expect(board.row('node-1')).toBeHidden();
  });

  await test.step('the palette shows at most 50 results', async () => {
    const rendered = await board.names.last().innerText();
    await openPalette(page);
    await expect(options(page)).toHaveCount(50);
    await page.keyboard.type('node-7');
    await expect(options(page)).toHaveCount(50);
    await expect(options(page).first()).toHaveText('node-7prod');
    await expect(options(page).nth(1)).toHaveText('node-70prod');
    await expect(palette(page).getByRole('status')).toHaveText(
      '221 more. Keep typing to narrow the results.',
    );

    // The highlighted option must survive the re-render after each poll.
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await expect(highlighted(page)).toHaveText('node-71prod');
    await sim.control.setDescription(rendered.trim(), 'edited');
    await expect(page.getByText('edited', { exact: true })).toBeAttached();
    await expect(highlighted(page)).toHaveText('node-71prod');

    await page.keyboard.type('77');
    await expect(options(page)).toHaveText(['node-777prod']);
    await expect(palette(page).getByRole('status')).toHaveText('');
    await page.keyboard.type('x');
    await expect(options(page)).toHaveCount(0);
    await expect(palette(page).getByRole('status')).toHaveText('No results.');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Backspace');
    await expect(highlighted(page)).toHaveText('node-777prod');
    await page.keyboard.press('Enter');
    await expect(board.title).toHaveText('node-777');
  });
});
