/** Tests OIDC login in a real browser, which enforces SameSite cookie rules. */

import {
  checkedStep,
  expect,
  expectAccessible,
  expectNoHorizontalScroll,
  logInAtProvider,
  loginPageOf,
  singleSignOnTest as test,
} from '../fixtures.ts';

// API requests are rejected before login.
test.use({ failedRequestsExpected: true });

test('logs in through the provider, returns to the original page and logs out', async ({
  page,
  board,
  publicUrl,
  singleSignOn,
}) => {
  await page.goto(`${publicUrl}/clusters/prod?q=node-2`);
  const { title, name } = loginPageOf(page);
  await expect(title).toBeVisible();
  await expect(name).toHaveCount(0);
  await expectAccessible(page, 'the log-in by a provider');
  await page.getByRole('link', { name: 'Log in with Acme SSO' }).click();
  await expect(page).toHaveURL((url) => url.origin === singleSignOn.issuer);
  await logInAtProvider(page, 'ana');
  // The SameSite=Strict cookie is not sent with the page request after the redirect, but is sent with the
  // page's API requests.
  await expect(board.names).toHaveText(['node-2']);
  await expect(page).toHaveURL(`${publicUrl}/clusters/prod?q=node-2`);
  await expect(board.header).toContainText('live');
  const cookies = await page.context().cookies(publicUrl);
  expect(cookies.map((cookie) => [cookie.name, cookie.sameSite, cookie.httpOnly])).toEqual([
    [expect.stringMatching(/^rollcall_/), 'Strict', true],
  ]);

  await page.getByRole('banner').getByRole('button', { name: 'Logged in' }).click();
  const menu = page.getByRole('group', { name: 'Session' });
  await expect(menu).toContainText('ana');
  await menu.getByRole('button', { name: 'Log out', exact: true }).click();
  await expect(title).toBeVisible();
  await page.goto(`${publicUrl}/clusters/prod`);
  await expect(title).toBeVisible();
  // The session at the identity provider is still active.
  await page.getByRole('link', { name: 'Log in with Acme SSO' }).click();
  await expect(board.header).toContainText('live');
});

test('shows only its own messages, such as a missing role', async ({ board, page, publicUrl }) => {
  await checkedStep(page, 'does not display messages forged in the URL', async () => {
    await page.goto(`${publicUrl}/login?problem=Call%20%2B1%20555%200100&error=x&next=//evil.example`);
    await expect(page.getByRole('link', { name: 'Log in with Acme SSO' })).toHaveAttribute(
      'href',
      '/api/login/oidc?next=%2F',
    );
    await expect(loginPageOf(page).problem).toHaveCount(0);
    await expect(page.getByText('555')).toHaveCount(0);
  });

  await checkedStep(page, 'shows a no-access message to a user without a role', async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(publicUrl);
    await page.getByRole('link', { name: 'Log in with Acme SSO' }).click();
    await logInAtProvider(page, 'eve');
    await expect(loginPageOf(page).problem).toContainText('you have no role in Rollcall');
    await expectAccessible(page, 'no role');
    await expectNoHorizontalScroll(page, 'no role');
    await page.goto(`${publicUrl}/clusters/prod`);
    await expect(loginPageOf(page).title).toBeVisible();
    await expect(board.names).toHaveCount(0);
    // The provider session is still active, so switching users must force a new login prompt.
    await page.goBack();
    await page.getByRole('link', { name: 'Log in with Acme SSO as a different user' }).click();
    await logInAtProvider(page, 'ana');
    await expect(board.header).toContainText('live');
  });
});
