/** Input on a server-rendered page whose scripts have not loaded yet. */
import { checkedStep, type Board, expect, test } from '../fixtures.ts';
import { delayChunk } from '../fixtures/delay-chunk.ts';
import { waitUntilHealthy } from '../fixtures/healthy.ts';

for (const [name, isReplaced, tag] of [
  ['before hydration', false, []],
  ['before hydration times out', true, ['@slow']],
] as const) {
  /** Returns a function that loads the scripts. Hydration waits for the common chunk until it times out. */
  async function openWithoutScripts(board: Board, path: string): Promise<() => Promise<void>> {
    const load = await delayChunk(board.page, isReplaced ? 'common' : 'index');
    // Holding back the entry as well keeps the timeout from expiring during the test's input.
    const loadEntry = isReplaced ? await delayChunk(board.page, 'index') : load;
    await board.page.goto(path, { waitUntil: 'commit' });
    return async () => {
      await loadEntry();
      await board.started();
      await load();
    };
  }

  test.describe(name, { tag: [...tag] }, () => {
    test('applies each click made before hydration once, and keeps the menu open', async ({
      board,
      page,
      rollcall,
    }) => {
      await waitUntilHealthy(rollcall);
      const start = await openWithoutScripts(board, '/clusters/prod?columns=name,status,memory');
      await board.textFilter.fill('node-2');
      await board.statusFilter.getByRole('button').click();
      await board.columnHeader('Name').dblclick();
      await page.getByRole('button', { name: 'Columns' }).click();
      const menu = page.getByRole('group', { name: 'Columns' });
      await menu.getByRole('checkbox', { name: 'Roles' }).dblclick();
      await menu.getByText('Memory').click();
      await menu.getByRole('checkbox', { name: 'Load' }).press('Space');
      await start();
      await expect
        .poll(() => Object.fromEntries(new URL(page.url()).searchParams))
        .toEqual({ q: 'node-2', status: 'Online', sort: '-name', columns: 'name,status,load' });
      await expect(board.textFilter).toHaveValue('node-2');
      await expect(board.names).toHaveText(['node-2']);
      await expect(menu.getByRole('checkbox', { name: 'Load' })).toBeChecked();
      await expect(menu.getByRole('checkbox', { name: 'Load' })).toBeFocused();
    });

    test(
      'applies typed text, forms, menu choices and selected options',
      { tag: '@slow' },
      async ({ board, page, rollcall }) => {
        await checkedStep(page, 'keeps the focus and the caret in a field during hydration', async () => {
          await waitUntilHealthy(rollcall);
          const start = await openWithoutScripts(board, '/clusters/prod');
          await board.textFilter.pressSequentially('node3');
          await page.keyboard.press('ArrowLeft');
          await start();
          await expect(page).toHaveURL(/node3/);
          await page.keyboard.type('-');
          await expect(board.names).toHaveText(['node-3']);
        });

        await checkedStep(page, 'handles a form submitted before hydration', async () => {
          const at = new Date(await waitUntilHealthy(rollcall)).toISOString();
          const start = await openWithoutScripts(board, `/clusters/prod?at=${at}`);
          await page.getByRole('textbox', { name: 'Go to time' }).fill('2999-01-01 03:12:07');
          await page.keyboard.press('Enter');
          await start();
          await expect(page.getByText('This time is in the future.')).toBeVisible();
        });

        await checkedStep(page, 'opens a dialog requested from a menu before hydration', async () => {
          await waitUntilHealthy(rollcall);
          const start = await openWithoutScripts(board, '/clusters/prod');
          await page.getByRole('button', { name: 'User menu' }).click();
          await page.getByRole('button', { name: 'Dark' }).click();
          await page.getByRole('button', { name: 'Choose time zone' }).click();
          await start();
          await expect(page.getByRole('dialog', { name: 'Choose time zone' })).toBeVisible();
          await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
          await expect(page.locator(':popover-open')).toHaveCount(0);
        });

        await checkedStep(page, 'applies an option selected before hydration', async () => {
          await waitUntilHealthy(rollcall);
          await page.setViewportSize({ width: 390, height: 844 });
          const start = await openWithoutScripts(board, '/clusters/prod');
          await page.getByRole('button', { name: 'Options' }).click();
          const sort = page.getByRole('combobox', { name: 'Sort by' });
          await sort.selectOption('name');
          await start();
          await expect(page).toHaveURL(/sort=name/);
          await expect(sort).toHaveValue('name');
        });
      },
    );
  });
}
