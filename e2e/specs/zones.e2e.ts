import {
  checkedStep,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  pressAll,
  test,
} from '../fixtures.ts';
import { chooseDisplay, openUserMenu, presetDisplay } from '../fixtures/user-menu.ts';

/** A time before recording started, so the tests need no history. */
const AT = 'at=2026-07-01T12:00:00Z';

test('a time zone is found by city and applies to every page', { tag: '@slow' }, async ({ board }) => {
  const { page } = board;
  await board.open('/clusters/prod');
  await awaitKeyboard(page);
  const menu = await openUserMenu(page);
  await menu.getByRole('button', { name: 'Choose time zone' }).click();
  const dialog = page.getByRole('dialog', { name: 'Choose time zone' });
  await dialog.getByRole('combobox', { name: 'Find a time zone' }).fill('new york');
  await expect(dialog.getByRole('option')).toHaveText([/^America\/New York/]);
  await expectAccessible(page, 'zones to choose from');
  await page.keyboard.press('Enter');
  await expect(dialog).toBeHidden();
  await expect(page).toHaveURL('/clusters/prod');
  await expect(page.getByRole('button', { name: 'User menu' })).toBeFocused();
  await openUserMenu(page);
  await expect(menu.getByRole('button', { name: 'New York' })).toHaveAttribute('aria-pressed', 'true');
  await expectAccessible(page, 'the user menu');
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'All activity' }).click();
  await expect(board.activity).toContainText(/begins at .*\d\d:\d\d:\d\d GMT-[45]/);
  await page.goBack();

  await board.row('node-1').getByRole('link').click();
  await expect(page).toHaveURL('/clusters/prod/members/node-1');
  await expect(board.title).toHaveText('node-1');
  await board.showEvidence();
  await expect(page.getByRole('group', { name: 'Rollcall’s probe' })).toContainText(/GMT-[45]/);

  await pressAll(page, 'g z');
  await expect(dialog.getByRole('combobox')).toBeFocused();
  await page.keyboard.type('nowhere');
  await expect(dialog).toContainText('No matching time zone.');
  await page.keyboard.press('Escape');
  await chooseDisplay(page, 'UTC');
  await expect(page.getByRole('group', { name: 'Rollcall’s probe' })).toContainText('UTC');
});

test(
  'the saved time zone applies to all timestamps',
  { tag: '@slow' },
  async ({ board, newVisitor, page }) => {
    await checkedStep(page, 'an unknown time zone falls back to UTC', async () => {
      await presetDisplay(page, 'zone=Mars/Olympus');
      await page.goto('/clusters/prod/activity');
      await expect(board.activity).toContainText(/begins at .* UTC/);
    });

    await checkedStep(page, 'a typed time uses the selected zone, including at DST changes', async () => {
      await presetDisplay(page, 'zone=Europe/Berlin');
      await page.goto(`/clusters/prod?${AT}`);
      const band = page.getByRole('region', { name: 'Selected time' });
      const field = band.getByRole('textbox', { name: 'Go to time, in CEST' });
      await expect(field).toHaveValue('2026-07-01 14:00:00');

      await field.fill('2026-03-29 02:30');
      await field.press('Enter');
      await expect(band.getByRole('status')).toHaveText(/This time does not exist in Berlin/);
      await expect(field).toHaveAttribute('aria-invalid', 'true');

      await field.fill('2026-10-25 02:30');
      await field.press('Enter');
      await expect(band.getByRole('status')).toContainText('This time occurred twice in Berlin. Select one:');
      await expectAccessible(page, 'a time that came twice');
      await band.getByRole('button', { name: '25 Oct 2026, 02:30:00 CET' }).click();
      await expect(page).toHaveURL(/at=2026-10-25T01%3A30%3A00Z/);
      await expect(band).toContainText('Viewing 25 Oct 2026, 02:30:00 CET');

      await page.goBack();
      await expect(field).toHaveValue('2026-07-01 14:00:00');
      await field.fill('2026-06-30 23:59:59');
      await band.getByRole('button', { name: 'Go' }).click();
      await expect(page).toHaveURL(/at=2026-06-30T21%3A59%3A59Z/);
      // The field is reset when the new time is shown, which is after the URL has changed.
      await expect(band).toContainText('Viewing 30 Jun 2026, 23:59:59 CEST');

      await field.fill('soon');
      await field.press('Enter');
      await expect(band.getByRole('status')).toHaveText(/Use the format 2026-11-20 03:12:07/);
      await field.fill('2199-01-01');
      await field.press('Enter');
      await expect(band.getByRole('status')).toHaveText('This time is in the future.');
    });

    await checkedStep(page, 'the offset follows daylight saving time', async () => {
      const band = page.getByRole('region', { name: 'Selected time' });
      await page.goto(`/clusters/prod?${AT}`);
      await expect(band).toContainText('Viewing 1 Jul 2026, 14:00:00 CEST');
      await expect(page).toHaveTitle(/^1 Jul 2026, 14:00:00 CEST · /);
      await page.goto('/clusters/prod?at=2026-01-01T12:00:00Z');
      await expect(band).toContainText('Viewing 1 Jan 2026, 13:00:00 CET');
      await chooseDisplay(page, 'UTC');
      await expect(band).toContainText('Viewing 1 Jan 2026, 12:00:00 UTC');
    });

    await checkedStep(page, 'fits a phone, in any zone', async () => {
      const { page: phone } = await newVisitor({ viewport: { width: 390, height: 844 }, hasTouch: true });
      for (const zone of ['America/Argentina/ComodRivadavia', 'Asia/Kolkata']) {
        await presetDisplay(phone, `zone=${zone}`);
        await phone.goto(`/clusters/prod?${AT}`);
        await expect(phone.getByRole('region', { name: 'Selected time' })).toBeVisible();
        await expectNoHorizontalScroll(phone, zone);
      }
    });
  },
);
