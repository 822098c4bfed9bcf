import {
  checkedStep,
  expectAccessibleInBothThemes,
  awaitKeyboard,
  expect,
  expectAccessible,
  pressAll,
  test,
} from '../fixtures.ts';
import { presetDisplay } from '../fixtures/user-menu.ts';

test.describe('pages', () => {
  test.use({ plans: { prod: { members: 3, speed: 10 }, lab: { members: 1, speed: 10 } } });

  test('open with two-key shortcuts, once per history entry', { tag: '@slow' }, async ({ board, page }) => {
    await checkedStep(page, 'add no duplicate history entries', async () => {
      await board.open('/clusters/prod');
      await awaitKeyboard(page);
      await pressAll(page, 'g t');
      await expect(page).toHaveURL(/\/timeline$/);
      await pressAll(page, 'g t');
      await pressAll(page, 'g t');
      await page.goBack();
      await expect(board.rows).toHaveCount(3);
    });

    await checkedStep(page, 'open with two-key shortcuts', async () => {
      await presetDisplay(page, 'theme=dark');
      await board.open('/clusters/prod?sort=-name');
      await awaitKeyboard(page);
      await pressAll(page, 'g t');
      await expect(page).toHaveURL(/\/clusters\/prod\/timeline$/);
      await pressAll(page, 'g o');
      await expect(page).toHaveURL(/\/clusters\/prod$/);
      await pressAll(page, 'g w');
      await expect(page).toHaveURL(/\/wall\/prod\?theme=dark$/);
      // The URL changes before the new page mounts, and keys pressed in between are lost.
      await expect(page.locator('html[data-contrast]')).toHaveCount(1);
      await awaitKeyboard(page);
      await pressAll(page, 'g h');
      await expect(board.title).toHaveText(/^All servers are up\./);
      await awaitKeyboard(page);
      await pressAll(page, 'g w');
      await expect(page).toHaveURL(/\/wall\?theme=dark$/);
      await page.goto('/settings');
      await expect(board.title).toBeVisible();
      await awaitKeyboard(page);
      await pressAll(page, 'g t');
      await expect(page).toHaveURL(/\/clusters\/prod\/timeline$/);
    });
  });
});

test('[ and ] switch members and keep the tab', async ({ board, page }) => {
  await page.goto('/clusters/prod/members/node-2/hardware');
  await expect(board.title).toHaveText('node-2');
  await awaitKeyboard(page);
  await page.keyboard.press(']');
  await expect(board.title).toHaveText('node-3');
  await page.keyboard.press(']');
  await page.keyboard.press('[');
  await expect(board.title).toHaveText('node-2');
  await expect(page).toHaveURL(/\/members\/node-2\/hardware$/);
});

test(
  'shortcuts leave other keys alone, and are listed in the help',
  { tag: '@slow' },
  async ({ board, page }) => {
    await checkedStep(
      page,
      'typing in the filter triggers no shortcut, and Escape clears it, then blurs it',
      async () => {
        await board.open();
        await awaitKeyboard(page);
        await page.keyboard.press('/');
        await expect(board.textFilter).toBeFocused();
        await page.keyboard.type('g/jk?');
        await expect(board.textFilter).toHaveValue('g/jk?');
        await expect(page.getByRole('main')).toContainText('No matching members.');
        await page.keyboard.press('Escape');
        await expect(board.textFilter).toHaveValue('');
        await expect(board.textFilter).toBeFocused();
        await expect(board.rows).toHaveCount(3);
        await expect(page).not.toHaveURL(/q=/);
        await page.keyboard.press('Escape');
        await expect(board.textFilter).not.toBeFocused();
        await page.keyboard.press('j');
        await expect(board.rows.first().getByRole('link')).toBeFocused();
      },
    );

    await checkedStep(page, 'other key combinations are ignored', async () => {
      await board.open();
      await awaitKeyboard(page);
      await page.keyboard.press('j');
      await expect(board.rows.nth(0).getByRole('link')).toBeFocused();
      await page.keyboard.press('Alt+j');
      await page.keyboard.press('Control+j');
      await pressAll(page, 'g Control+o');
      await expect(board.rows.nth(0).getByRole('link')).toBeFocused();
      await page.keyboard.press('j');
      await expect(board.rows.nth(1).getByRole('link')).toBeFocused();

      await page.getByRole('button', { name: 'Columns' }).click();
      await expect(page.getByRole('group', { name: 'Columns' })).toBeVisible();
      await page.keyboard.press('Tab');
      await page.keyboard.press('j');
      await expect(page.getByRole('checkbox', { name: 'Status' })).toBeFocused();
    });

    await checkedStep(page, 'the help dialog lists the shortcuts and restores focus', async () => {
      await board.open();
      await awaitKeyboard(page);
      await page.keyboard.press('j');
      const row = board.rows.first().getByRole('link');
      await expect(row).toBeFocused();
      await page.keyboard.press('?');
      const help = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
      await expect(help.getByRole('region')).toHaveText([
        /Global.*Ctrl ?k/,
        /Time.*g ?m.*g ?l.*g ?z/,
        /Navigation.*g ?o.*g ?t.*g ?w/,
        /Wall display.*f/,
        /Lists.*\/.*j.*k/,
        /Timeline lanes/,
      ]);
      await expectAccessibleInBothThemes(page, 'the help');
      await page.setViewportSize({ width: 390, height: 844 });
      await expectAccessible(page, 'the help on a phone');
      await page.keyboard.press('j');
      await page.keyboard.press('Escape');
      await expect(help).toBeHidden();
      await expect(row).toBeFocused();

      await page.keyboard.press('?');
      await help.getByRole('button', { name: 'Close' }).click();
      await expect(help).toBeHidden();
    });
  },
);
