/** Tests OIDC login against a real provider implementation. */

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { pendingCookieOf } from '#core/auth/cookie.ts';
import { OIDC_CALLBACK_PATH, OIDC_PATH } from '#core/auth/oidc/settings.ts';
import { type RealProvider, startRealProvider } from '#core/auth/oidc/testing/real-provider.ts';
import { createVisitor } from '#core/auth/oidc/testing/visitor.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { SessionResponse } from '#core/wire/login.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';
import {
  CALLBACK,
  CLIENT,
  HOME,
  type LogInApp,
  createBrowser,
  makeLogInApp,
  settingsFor,
} from '#testing/login-app.ts';

const PEOPLE = {
  ana: { preferred_username: 'Ana', groups: ['staff', 'operators'] },
  ben: { preferred_username: 'Ben', groups: 'staff' },
  eve: { preferred_username: 'Eve', groups: ['guests'] },
  kim: { preferred_username: 'Kim', realm_access: { roles: ['operators'] } },
  lee: { names: { short: 'Lee' }, 'https://example.org/roles': ['staff'] },
  nil: { preferred_username: 'Nil' },
};

let provider: RealProvider;
let history: TestHistory;
let running: LogInApp[];
let app: LogInApp;
beforeEach(async () => {
  // Silence the provider's warnings about its development settings.
  for (const level of ['info', 'warn'] as const) vi.spyOn(console, level).mockReturnValue();
  provider = await startRealProvider({ people: PEOPLE, redirectUri: CALLBACK, ...CLIENT });
  history = await makeHistory();
  running = [];
  app = await start();
});
afterEach(async () => {
  for (const each of running) await each.close();
  await provider.close();
  await history.store.close();
});

async function start(differs: Parameters<typeof settingsFor>[1] = {}): Promise<LogInApp> {
  const made = await makeLogInApp({
    settings: settingsFor(provider.issuer, differs),
    store: history.store,
    now: Date.now,
  });
  running.push(made);
  return made;
}

/** Logs in at the provider and follows the redirect to the callback. */
async function comeBack(
  browser: ReturnType<typeof createBrowser>,
  name: string,
  next = '/',
): Promise<string> {
  const begun = await browser.go(`${OIDC_PATH}?${new URLSearchParams({ next }).toString()}`);
  const back = await createVisitor(HOME).logIn(begun.headers.location ?? '', name);
  return back.pathname + back.search;
}
async function logIn(name: string, { at = app, next = '/' } = {}) {
  const browser = createBrowser(at.app);
  return { browser, answer: await browser.go(await comeBack(browser, name, next)) };
}
const viewerOf = async ({ go }: ReturnType<typeof createBrowser>) =>
  SessionResponse.parse((await go('/api/session')).json()).viewer;
const until = (condition: () => Promise<boolean>) => expect.poll(condition).toBe(true);

it('redirects under the base path after login', async () => {
  const home = `${HOME}/rollcall`;
  const redirectUri = home + OIDC_CALLBACK_PATH;
  const own = await startRealProvider({ people: PEOPLE, redirectUri, ...CLIENT });
  const below = await makeLogInApp({
    settings: settingsFor(own.issuer, { redirectUri }),
    store: history.store,
    now: Date.now,
    access: { publicUrl: home },
  });
  running.push(below);
  const browser = createBrowser(below.app);
  const begun = await browser.go(`/rollcall${OIDC_PATH}?next=/wall`);
  const back = await createVisitor(HOME).logIn(begun.headers.location ?? '', 'ana');
  expect(back.pathname).toBe(`/rollcall${OIDC_CALLBACK_PATH}`);
  const answer = await browser.go(back.pathname + back.search);
  expect(answer.headers.location).toBe('/rollcall/wall');
  expect(String(answer.headers['set-cookie'])).toContain('Path=/rollcall;');
  expect(await viewerOf(browser)).toMatchObject({ name: 'Ana' });
  await own.close();
});

it('redirects to the provider with parameters that bind the login to the browser', async () => {
  const answer = await createBrowser(app.app).go(`${OIDC_PATH}?next=/wall`);
  expect([answer.statusCode, answer.headers['cache-control']]).toEqual([303, 'no-store']);
  const url = new URL(answer.headers.location ?? '');
  expect(url.origin).toBe(provider.issuer);
  expect(Object.fromEntries(url.searchParams)).toEqual({
    client_id: 'rollcall',
    response_type: 'code',
    redirect_uri: CALLBACK,
    scope: 'openid profile groups',
    state: expect.stringMatching(/^[\w-]{43}$/),
    nonce: expect.stringMatching(/^[\w-]{43}$/),
    code_challenge: expect.stringMatching(/^[\w-]{43}$/),
    code_challenge_method: 'S256',
  });
  const cookie = String(answer.headers['set-cookie']);
  expect(cookie).toMatch(/^rollcall-log-in_\w{8}=[\w.-]+; Max-Age=600; Path=\/; HttpOnly; SameSite=Lax$/);
  for (const text of [url.searchParams.get('state'), url.searchParams.get('nonce'), 'wall'])
    expect(cookie).not.toContain(text);
});

it('reads roles from a nested claim, as Keycloak sends them', async () => {
  const at = await start({ rolesClaim: 'realm_access.roles' });
  const { browser } = await logIn('kim', { at });
  expect(await viewerOf(browser)).toMatchObject({ name: 'Kim', role: 'operator' });
});

it('reads a nested name claim and a roles claim whose name contains dots', async () => {
  const at = await start({ nameClaim: 'names.short', rolesClaim: 'https://example.org/roles' });
  const { browser } = await logIn('lee', { at });
  expect(await viewerOf(browser)).toMatchObject({ name: 'Lee', role: 'viewer' });
});

it('sends prompt=login only if reauthentication is requested', async () => {
  const ask = async (query: string) =>
    new URL(String((await createBrowser(app.app).go(OIDC_PATH + query)).headers.location)).searchParams;
  expect((await ask('?anew=1')).get('prompt')).toBe('login');
  expect((await ask('?next=/wall')).has('prompt')).toBe(false);
});

it('redirects to the public URL before starting a login', async () => {
  const elsewhere = createBrowser(app.app, 'localhost:8484');
  const answer = await elsewhere.go(`${OIDC_PATH}?next=/wall`);
  expect([answer.statusCode, answer.headers.location, answer.headers['set-cookie']]).toEqual([
    303,
    `${HOME}${OIDC_PATH}?next=%2Fwall&moved=1`,
    undefined,
  ]);
  // Redirect only once, because a reverse proxy may rewrite the Host header.
  const again = await elsewhere.go(`${OIDC_PATH}?next=/wall&moved=1`);
  expect(again.headers.location).toContain(provider.issuer);
});

it('sets a Secure __Host- login cookie for HTTPS', async () => {
  const at = await makeLogInApp({
    settings: settingsFor(provider.issuer, { redirectUri: CALLBACK.replace('http:', 'https:') }),
    store: history.store,
    now: Date.now,
    access: { publicUrl: HOME.replace('http:', 'https:') },
  });
  running.push(at);
  const browser = createBrowser(at.app);
  const answer = await browser.go(OIDC_PATH);
  expect(answer.headers['set-cookie']).toMatch(
    /^__Host-rollcall-log-in_\w{8}=[\w.-]+; Max-Age=600; Path=\/; HttpOnly; SameSite=Lax; Secure$/,
  );
});

it('keeps the pending logins of two installations on one host apart', async () => {
  const other = await start({ redirectUri: CALLBACK.replace('.org', '.org:8485') });
  const names = new Set<string>();
  for (const at of [app, other]) {
    const browser = createBrowser(at.app);
    await browser.go(`${OIDC_PATH}?moved=1`);
    for (const name of browser.cookies.keys()) names.add(name);
  }
  expect(names.size).toBe(2);
});

describe('the OIDC callback', () => {
  it.each([
    ['ana', { name: 'Ana', role: 'operator', by: 'oidc' }],
    ['ben', { name: 'Ben', role: 'viewer', by: 'oidc' }],
  ])('logs the user in and redirects to the requested page: %s', async (name, viewer) => {
    const { browser, answer } = await logIn(name, { next: '/clusters/prod?at=2026-11-20T03:12:07Z#x' });
    expect([answer.statusCode, answer.headers.location]).toEqual([
      303,
      '/clusters/prod?at=2026-11-20T03:12:07Z#x',
    ]);
    expect(answer.headers['set-cookie']).toEqual([
      expect.stringMatching(/^rollcall-log-in_\w{8}=; Max-Age=0; Path=\/; HttpOnly; SameSite=Lax$/),
      expect.stringMatching(/^rollcall_k=[\w.-]+; Max-Age=3600; Path=\/; HttpOnly; SameSite=Strict$/),
    ]);
    expect(await viewerOf(browser)).toEqual(viewer);
    expect((await browser.go('/api/clusters')).statusCode).toBe(200);
    expect((await browser.go('/api/audit')).statusCode).toBe(viewer.role === 'operator' ? 200 : 403);
  });

  it.each(['eve', 'nil'])('denies access to a user without a role: %s', async (name) => {
    const { browser, answer } = await logIn(name, { next: '/wall' });
    expect([answer.statusCode, answer.headers.location]).toEqual([
      303,
      '/login?problem=no-role&next=%2Fwall',
    ]);
    expect(await viewerOf(browser)).toBeNull();
    expect((await browser.go('/api/clusters')).statusCode).toBe(401);
  });

  it('audits successful and rejected logins', async () => {
    await logIn('eve');
    const { browser } = await logIn('ana');
    const entries = async () => AuditResponse.parse((await browser.go('/api/audit')).json()).entries;
    await until(async () => (await entries()).length === 2);
    expect((await entries()).map(({ kind, name, by, detail }) => ({ kind, name, by, detail }))).toEqual([
      { kind: 'log-in', name: 'Ana', by: 'oidc', detail: null },
      { kind: 'log-in-refused', name: 'Eve', by: 'oidc', detail: 'no-role' },
    ]);
  });

  it('reports a login that was canceled at the provider', async () => {
    const browser = createBrowser(app.app);
    const begun = await browser.go(OIDC_PATH);
    const back = await createVisitor(HOME).abort(begun.headers.location ?? '');
    const answer = await browser.go(back.pathname + back.search);
    expect(answer.headers.location).toBe('/login?problem=cancelled&next=%2F');
  });

  it('rejects a replay', async () => {
    const browser = createBrowser(app.app);
    const back = await comeBack(browser, 'ana');
    const pending = new Map(browser.cookies);
    expect((await browser.go(back)).headers.location).toBe('/');
    expect((await browser.go(back)).headers.location).toBe('/login?problem=expired&next=%2F');
    // Replay the earlier cookies against both this app and a restarted one.
    for (const at of [app, await start()]) {
      const again = createBrowser(at.app);
      for (const [name, value] of pending) again.cookies.set(name, value);
      expect((await again.go(back)).headers.location).toMatch(/^\/login\?problem=(?:expired|wrong-answer)&/);
      expect(await viewerOf(again)).toBeNull();
    }
  });

  it('rejects a browser that did not start the login', async () => {
    const back = await comeBack(createBrowser(app.app), 'ana');
    const other = createBrowser(app.app);
    expect((await other.go(back)).headers.location).toBe('/login?problem=expired&next=%2F');
    await other.go(OIDC_PATH);
    expect((await other.go(back)).headers.location).toBe('/login?problem=expired&next=%2F');
    expect(await viewerOf(other)).toBeNull();
  });

  it("rejects an authorization code from another browser's login", async () => {
    const [victim, thief] = [createBrowser(app.app), createBrowser(app.app)];
    const stolen = new URL(await comeBack(victim, 'ana'), HOME).searchParams.get('code') ?? '';
    const own = new URL(await comeBack(thief, 'eve'), HOME);
    own.searchParams.set('code', stolen);
    expect((await thief.go(own.pathname + own.search)).headers.location).toBe(
      '/login?problem=wrong-answer&next=%2F',
    );
    expect(await viewerOf(thief)).toBeNull();
  });

  it('rejects a mismatched iss parameter', async () => {
    const browser = createBrowser(app.app);
    const back = new URL(await comeBack(browser, 'ana'), HOME);
    expect(back.searchParams.get('iss')).toBe(provider.issuer);
    back.searchParams.set('iss', 'https://evil.example');
    expect((await browser.go(back.pathname + back.search)).headers.location).toBe(
      '/login?problem=wrong-answer&next=%2F',
    );
  });
});

describe('an OIDC session', () => {
  it('ends on logout, or when the same user logs out everywhere', async () => {
    const [{ browser: one }, { browser: other }, { browser: bens }] = [
      await logIn('ana'),
      await logIn('ana'),
      await logIn('ben'),
    ];
    const leave = (path: string, cookies: Map<string, string>) =>
      app.app.inject({
        method: 'DELETE',
        url: path,
        headers: { 'x-rollcall': '1', cookie: `rollcall_k=${cookies.get('rollcall_k')}` },
      });
    expect((await leave('/api/session', one.cookies)).statusCode).toBe(200);
    expect([await viewerOf(one), await viewerOf(other)]).toEqual([
      null,
      expect.objectContaining({ name: 'Ana' }),
    ]);
    expect((await leave('/api/sessions', other.cookies)).statusCode).toBe(200);
    expect(await viewerOf(other)).toBeNull();
    expect(await viewerOf(bens)).toMatchObject({ name: 'Ben' });
  });

  it('survives a restart unless its provider or role mapping changes', async () => {
    const { browser } = await logIn('ben');
    const at = async (differs: Parameters<typeof settingsFor>[1]) => {
      const after = createBrowser((await start(differs)).app);
      for (const [name, value] of browser.cookies) after.cookies.set(name, value);
      return viewerOf(after);
    };
    expect(await at({})).toMatchObject({ name: 'Ben', role: 'viewer' });
    expect(await at({ roles: { operator: ['other'], viewer: ['staff'] }, label: 'New' })).toMatchObject({
      name: 'Ben',
    });
    expect(await at({ roles: { operator: ['operators'], viewer: [] } })).toBeNull();
    expect(await at({ roles: { operator: ['staff'], viewer: ['other'] } })).toBeNull();
    expect(await at({ clientId: 'other' })).toBeNull();
    expect(await at({ issuer: 'https://other.example.org' })).toBeNull();
    expect(await at({ rolesClaim: 'roles' })).toBeNull();
  });

  it('has a cookie that is not interchangeable with the login cookie', async () => {
    const browser = createBrowser(app.app);
    await browser.go(OIDC_PATH);
    browser.cookies.set('rollcall_k', browser.cookies.get(pendingCookieOf(HOME).name) ?? '');
    expect(await viewerOf(browser)).toBeNull();
    const { browser: known } = await logIn('ana');
    known.cookies.set(pendingCookieOf(HOME).name, known.cookies.get('rollcall_k') ?? '');
    expect((await known.go(`${OIDC_CALLBACK_PATH}?code=x&state=undefined`)).headers.location).toBe(
      '/login?problem=expired&next=%2F',
    );
  });
});

it.each([
  '//evil.example',
  '/\\evil.example',
  'https://evil.example',
  'javascript:alert(1)',
  '/\t/evil.example',
  '/login?next=/',
  '/api/session',
  `/${'x'.repeat(2000)}`,
  '',
])('redirects to / if next is unsafe (%#)', async (next) => {
  const { answer } = await logIn('ana', { next });
  expect(answer.headers.location).toBe('/');
});

it('logs in as a public client if no secret is set', async () => {
  await provider.close();
  provider = await startRealProvider({
    people: PEOPLE,
    redirectUri: CALLBACK,
    clientId: 'rollcall',
    clientSecret: null,
  });
  const { browser } = await logIn('ana', { at: await start({ clientSecret: null }) });
  expect(await viewerOf(browser)).toMatchObject({ name: 'Ana' });
});

it('reports a wrong client secret as a configuration error without logging it', async () => {
  const at = await start({ clientSecret: 'another secret' });
  const browser = createBrowser(at.app);
  const back = await comeBack(browser, 'ana');
  expect((await browser.go(back)).headers.location).toBe('/login?problem=not-set-up&next=%2F');
  expect(at.logged()).toContain('the client ID or secret was rejected');
  const code = new URL(back, HOME).searchParams.get('code') ?? 'none';
  for (const secret of ['another secret', code]) expect(at.logged()).not.toContain(secret);
});

it('retries a provider that was initially unavailable', async () => {
  const { port } = new URL(provider.issuer);
  await provider.close();
  const browser = createBrowser(app.app);
  expect((await browser.go(OIDC_PATH)).headers.location).toBe('/login?problem=provider-away&next=%2F');
  expect(app.logged()).toContain('ECONNREFUSED');
  const again = () =>
    startRealProvider({ people: PEOPLE, redirectUri: CALLBACK, ...CLIENT, port: Number(port) });
  provider = await again();
  expect((await logIn('ana')).answer.headers.location).toBe('/');
  await provider.close();
  provider = await again();
  expect((await logIn('ana')).answer.headers.location).toBe('/');
});
