/** Login, logout and role permissions. */

import type { Page } from '@playwright/test';
import {
  checkedStep,
  accessSettings,
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  loginPageOf,
  openAs,
  pressAll,
  recordRequests,
  test,
} from '../fixtures.ts';

const TIMELINE = '/clusters/prod/timeline';

const sessionOf = (page: Page) => ({
  button: page.getByRole('banner').getByRole('button', { name: 'Logged in' }),
  menu: page.getByRole('group', { name: 'Session' }),
});

async function logOut(page: Page, how: 'Log out' | 'Log out everywhere'): Promise<void> {
  const { button, menu } = sessionOf(page);
  await button.click();
  await menu.getByRole('button', { name: how, exact: how === 'Log out' }).click();
}

test.describe('with accounts', () => {
  // API requests made before login are rejected.
  test.use({ settings: accessSettings, failedRequestsExpected: true });

  test('login returns to the original page', async ({ page, board }) => {
    await page.goto('/clusters/prod?q=node-2&sort=name');
    const form = loginPageOf(page);
    await expect(form.title).toBeVisible();
    await expect(form.name).toBeFocused();
    await expect(page).toHaveTitle('Log in · Rollcall');
    await expectAccessible(page, 'the log-in');
    await form.fill('ana', 'correct horse');
    await expect(board.names).toHaveText(['node-2']);
    await expect(page).toHaveURL('/clusters/prod?q=node-2&sort=name');
    await expect(board.header).toContainText('live');
    const { button, menu } = sessionOf(page);
    await expect(button).toContainText('ana');
    await button.click();
    await expect(menu).toContainText('operator');
    await expectAccessible(page, 'who is logged in');
  });

  test(
    'a wrong password shows an error, and repeats are throttled',
    { tag: '@slow' },
    async ({ page, board }) => {
      await page.goto('/login?next=/clusters/prod');
      const form = loginPageOf(page);
      await form.fill('ana', 'wrong');
      await expect(form.problem).toContainText('Incorrect user name or password.');
      await expectAccessible(page, 'a wrong password');
      // Focus returns to the password field for the next attempt.
      await expect(form.password).toBeFocused();
      // From the fifth failure on, the lockout grows until it outlasts one attempt.
      let message = '';
      while (!message.includes('Too many')) {
        await form.fill('ana', 'wrong');
        await expect(form.button).toHaveText('Log in');
        message = (await form.problem.textContent()) ?? '';
      }
      await expect(form.problem).toContainText(/Too many failed logins\. Try again in \d+ s\./);
      await expect(form.button).toBeDisabled();
      await expect(form.button).toBeEnabled();
      await form.fill('ana', 'correct horse');
      await expect(board.names.first()).toBeVisible();
    },
  );

  test('an unreachable proxy shows an error', { tag: '@slow' }, async ({ page, rollcall }) => {
    await page.goto('/login');
    const form = loginPageOf(page);
    await expect(form.title).toBeVisible();
    await expect(form.button).toBeVisible();
    await rollcall.kill();
    await form.fill('ana', 'correct horse');
    await expect(form.problem).toContainText('This page cannot reach Rollcall.');
    await rollcall.start();
    await form.button.click();
    await expect(form.title).toBeHidden();
  });

  test(
    'logout ends the session, and Back does not restore it',
    { tag: '@slow' },
    async ({ page, board, newVisitor }) => {
      const other = await newVisitor();
      await openAs(other.page, 'ana');
      await openAs(page, 'ana');
      await board.open('/clusters/prod?sort=name');
      await expect(sessionOf(page).button).toBeVisible();
      await logOut(page, 'Log out');
      const form = loginPageOf(page);
      await expect(form.title).toBeVisible();
      // Either dashboard URL is possible, because the previous page may have redirected to the login page
      // first.
      await page.goBack();
      await expect(page).toHaveURL(/\/login\?next=%2Fclusters%2Fprod/);
      await expect(form.title).toBeVisible();
      await expect(board.names).toHaveCount(0);
      await expect(other.header).toContainText('live');
      await expect(other.names.first()).toBeVisible();
    },
  );

  const writeDraft = async (page: Page): Promise<void> => {
    await openAs(page, 'ana', TIMELINE);
    await expect(sessionOf(page).button).toContainText('ana');
    await page.getByRole('button', { name: 'Add note' }).click();
    await page.getByRole('textbox', { name: 'Note text' }).fill('not for ben');
    await page.reload();
    await expect(page.getByRole('textbox', { name: 'Note text' })).toHaveValue('not for ben');
  };
  const storedIn = (page: Page): Promise<string> => page.evaluate(() => JSON.stringify(sessionStorage));

  for (const where of ['this tab', 'another tab'])
    test(`a draft ends with a logout in ${where}`, { tag: '@slow' }, async ({ page }) => {
      await writeDraft(page);
      const tab = where === 'this tab' ? page : await page.context().newPage();
      if (tab !== page) await tab.goto('/clusters/prod');
      await logOut(tab, 'Log out');
      await expect(loginPageOf(page).title).toBeVisible();
      expect(await storedIn(page)).not.toContain('not for ben');
    });

  test('a draft ends if the user changes without a logout', { tag: '@slow' }, async ({ page }) => {
    await writeDraft(page);
    await page.goto('/healthz');
    await page.context().clearCookies();
    await openAs(await page.context().newPage(), 'ben');
    await page.goto(TIMELINE);
    await expect(sessionOf(page).button).toContainText('ben');
    await expect(page.getByRole('region', { name: 'Notes', exact: true })).toContainText('No notes');
    expect(await storedIn(page)).not.toContain('not for ben');
  });

  test(
    "logging out everywhere ends another browser's session",
    { tag: '@slow' },
    async ({ page, board, newVisitor }) => {
      const [other, ben] = [await newVisitor(), await newVisitor()];
      await openAs(other.page, 'ana', '/clusters/prod?sort=name');
      await openAs(ben.page, 'ben');
      await openAs(page, 'ana');
      for (const each of [board, other, ben]) await expect(each.header).toContainText('live');
      await logOut(page, 'Log out everywhere');
      await expect(loginPageOf(page).title).toBeVisible();
      await expect(loginPageOf(other.page).title).toBeVisible();
      await expect(other.page).toHaveURL(`/login?next=${encodeURIComponent('/clusters/prod?sort=name')}`);
      await expect(ben.header).toContainText('live');
    },
  );

  test(
    "an operator's notes show their author and are readable by a viewer",
    { tag: '@slow' },
    async ({ page, newVisitor }) => {
      await openAs(page, 'ana', '/clusters/prod/timeline?range=all');
      const panel = page.getByRole('region', { name: 'Notes', exact: true });
      await panel.getByRole('button', { name: 'Add note' }).click();
      await panel.getByRole('textbox', { name: 'Note text (Markdown)' }).fill('the cable');
      await panel.getByRole('button', { name: 'Save' }).click();
      await expect(panel.getByRole('listitem')).toContainText('ana');
      const ben = await newVisitor();
      await openAs(ben.page, 'ben', '/clusters/prod/timeline?range=all');
      await expect(sessionOf(ben.page).button).toContainText('ben');
      const theirs = ben.page.getByRole('region', { name: 'Notes', exact: true });
      await expect(theirs.getByRole('listitem')).toContainText('the cable');
      await expect(theirs.getByRole('button', { name: 'Add note' })).toBeDisabled();
      await expect(theirs.getByRole('button', { name: /^(Edit|Delete)$/ })).toHaveCount(0);
      const refused = await ben.page.request.post('/api/clusters/prod/notes', {
        headers: { 'X-Rollcall': '1' },
        data: { fromMs: 1, toMs: null, text: 'mine' },
      });
      expect(refused.status()).toBe(403);
    },
  );

  test(
    'login works from a wall, by keyboard and with a foreign return address',
    { tag: '@slow' },
    async ({ board, page }) => {
      await checkedStep(page, 'a wall shows that it is logged out and recovers after login', async () => {
        await page.goto('/wall/prod');
        const title = page.getByRole('heading', { name: 'Not logged in' });
        await expect(title).toBeVisible();
        const box = await title.boundingBox();
        // The title must be readable from several meters.
        expect(box?.height).toBeGreaterThan(50);
        await expectAccessible(page, 'a wall without a log-in');
        await page.getByRole('link', { name: 'Log in' }).click();
        await loginPageOf(page).fill('ben', 'battery staple');
        await expect(page).toHaveURL('/wall/prod');
        await expect(page.getByText('node-1').first()).toBeVisible();
        await page.request.delete('/api/session', { headers: { 'X-Rollcall': '1' } });
        await expect(title).toBeVisible();
      });

      await checkedStep(page, 'login and logout work by keyboard and fit a phone', async () => {
        await page.setViewportSize({ width: 390, height: 844 });
        await page.goto('/clusters/prod');
        await expect(loginPageOf(page).name).toBeFocused();
        await expectNoHorizontalScroll(page, 'the log-in');
        await page.keyboard.type('ana');
        await page.keyboard.press('Tab');
        await page.keyboard.type('correct horse');
        await page.keyboard.press('Enter');
        await expect(board.names.first()).toBeVisible();
        await expectNoHorizontalScroll(page, 'logged in');
        await expect(sessionOf(page).button).toBeVisible();
        await awaitKeyboard(page);
        await pressAll(page, 'Control+k');
        await page.getByRole('combobox', { name: /^Find/ }).fill('log out');
        await page.keyboard.press('Enter');
        await expect(loginPageOf(page).title).toBeVisible();
      });

      await checkedStep(page, 'login never redirects to another site', async () => {
        await page.goto(`/login?next=${encodeURIComponent('//evil.example/')}`);
        await loginPageOf(page).fill('ana', 'correct horse');
        await expect(page).toHaveURL('/clusters/prod');
        await expect(page.getByRole('region', { name: 'Verdict' })).toBeVisible();
      });
    },
  );
});

test('shows no login controls without accounts', { tag: '@slow' }, async ({ page, board }) => {
  const requests = recordRequests(page);
  await board.open();
  await expect(board.header).toContainText('live');
  await expect(sessionOf(page).button).toHaveCount(0);
  expect(requests.filter((url) => /session|login/i.test(url))).toEqual([]);
  await page.goto('/login?next=/clusters/prod?sort=name');
  await expect(page).toHaveURL('/clusters/prod?sort=name');
  await expect(board.names.first()).toBeVisible();
});
