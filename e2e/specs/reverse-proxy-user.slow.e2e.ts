/** Tests trusted header authentication in the browser. */

import {
  awaitKeyboard,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  loginPageOf,
  test,
} from '../fixtures.ts';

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

  for (const [path, rejection] of [
    ['/clusters/prod', { status: 302, headers: { location: '/portal' } }],
    ['/wall/prod', { status: 401, body: 'Unauthorized' }],
  ] as const) {
    test(`${path} asks for a login after status ${rejection.status}`, async ({ page, rollcall }) => {
      await page.goto(path);
      await awaitKeyboard(page);
      await page.route('**/api/**', (route) => route.fulfill(rejection));
      // Ends the open stream, as the reverse proxy would.
      await rollcall.kill();
      const logIn = page.getByRole('alert').getByRole('button', { name: 'Log in again' });
      await expect(logIn).toBeVisible();
      await page.route(`**${path}`, (route) =>
        route.fulfill({ contentType: 'text/html', body: '<h1>Portal</h1>' }),
      );
      await logIn.click();
      await expect(page.getByRole('heading')).toHaveText('Portal');
    });
  }
});

test.describe('with a reverse proxy user who has no role', () => {
  test.use({ extraHTTPHeaders: { 'X-Forwarded-User': 'eve' }, viewport: { width: 390, height: 844 } });

  test('the page reports the missing access', async ({ page }) => {
    await page.goto('/clusters/prod');
    const { title, problem, password } = loginPageOf(page);
    await expect(title).toBeVisible();
    await expect(problem).toContainText('you have no role in Rollcall');
    await expect(password).toHaveCount(0);
    await expectAccessible(page, 'no role by the reverse proxy');
    await expectNoHorizontalScroll(page, 'no role by the reverse proxy');
  });
});

test('explains how to log in when the reverse proxy names no user', async ({ page }) => {
  await page.goto('/clusters/prod');
  await expect(loginPageOf(page).title).toBeVisible();
  await expect(page.getByText('Open Rollcall through the reverse proxy')).toBeVisible();
});
