/** Tests trusted header authentication in the browser. */
import { expect, expectAccessible, expectNoSidewaysScroll, logInPageOf, test } from '../fixtures.ts';

const header = { name: 'X-Forwarded-User', from: ['127.0.0.1'], viewers: ['ben'] };
// Unauthenticated API requests are rejected.
test.use({ settings: { access: { header } }, failedRequestsExpected: true });

test.describe('with a viewer named by the reverse proxy', () => {
  test.use({ extraHTTPHeaders: { 'X-Forwarded-User': 'ben' } });

  test('the live overview opens without login or logout', async ({ page, board }) => {
    await page.goto('/clusters/prod');
    await expect(board.names.first()).toBeVisible();
    await expect(board.header).toContainText('live');
    await page.getByRole('banner').getByRole('button', { name: 'Logged in' }).click();
    const menu = page.getByRole('group', { name: 'Session' });
    await expect(menu).toContainText('ben');
    await expect(menu).toContainText('viewer');
    await expect(menu.getByRole('button')).toHaveCount(0);
    expect(await page.context().cookies()).toEqual([]);
  });
});

test.describe('with a reverse proxy user who has no role', () => {
  test.use({ extraHTTPHeaders: { 'X-Forwarded-User': 'eve' }, viewport: { width: 390, height: 844 } });

  test('the page reports the missing access', async ({ page }) => {
    await page.goto('/clusters/prod');
    const { title, problem, password } = logInPageOf(page);
    await expect(title).toBeVisible();
    await expect(problem).toContainText('you have no role in Rollcall');
    await expect(password).toHaveCount(0);
    await expectAccessible(page, 'no role by the reverse proxy');
    await expectNoSidewaysScroll(page, 'no role by the reverse proxy');
  });
});

test('explains how to log in when the reverse proxy names no user', async ({ page }) => {
  await page.goto('/clusters/prod');
  await expect(logInPageOf(page).title).toBeVisible();
  await expect(page.getByText('Open Rollcall through the reverse proxy')).toBeVisible();
});
