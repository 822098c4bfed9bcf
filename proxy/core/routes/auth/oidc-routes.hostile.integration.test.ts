/** Tests OIDC login with an unreachable, slow, broken or impersonated provider, and with forged callbacks. */

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { pendingCookieOf } from '#core/auth/cookie.ts';
import { OIDC_CALLBACK_PATH, OIDC_PATH } from '#core/auth/oidc/settings.ts';
import { type HostileProvider, startHostileProvider } from '#core/auth/oidc/testing/hostile-provider.ts';
import { seal } from '#core/auth/seal.ts';
import { SessionResponse } from '#core/wire/login.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';
import {
  CALLBACK,
  CLIENT,
  KEY,
  type LogInApp,
  createBrowser,
  HOME,
  makeLogInApp,
  settingsFor,
} from '#testing/login-app.ts';

const { clientId, clientSecret } = CLIENT;
/** Long enough that a responsive provider never times out on a busy machine. */
const LONG_MS = 100_000;

let provider: HostileProvider;
let history: TestHistory;
let app: LogInApp;
let behindMs = 0;
beforeEach(async () => {
  behindMs = 0;
  provider = await startHostileProvider(clientId, clientSecret);
  history = await makeHistory();
  app = await start();
});
afterEach(async () => {
  await app.close();
  await provider.close();
  await history.store.close();
});

const start = (differs: Parameters<typeof settingsFor>[1] = {}, deadlineMs = LONG_MS): Promise<LogInApp> =>
  makeLogInApp({
    settings: settingsFor(provider.issuer, differs),
    store: history.store,
    now: () => Date.now() + behindMs,
    deadlineMs,
  });

type Browser = ReturnType<typeof createBrowser>;
const known = async ({ go }: Browser) => SessionResponse.parse((await go('/api/session')).json()).viewer;
const problemOf = (location: unknown): string | null =>
  new URL(String(location), 'http://x').searchParams.get('problem');

/** Starts a login and returns the callback parameters that a correct provider would send. */
async function leave(browser: Browser): Promise<URLSearchParams> {
  const begun = await browser.go(OIDC_PATH);
  const asked = new URL(String(begun.headers.location)).searchParams;
  provider.nonce = asked.get('nonce') ?? '';
  return new URLSearchParams({ code: 'c0de', state: asked.get('state') ?? '', iss: provider.issuer });
}
const comeBack = ({ go }: Browser, answer: URLSearchParams) =>
  go(`${OIDC_CALLBACK_PATH}?${answer.toString()}`);

/** Runs a complete login and returns the error code or the logged-in user. */
async function outcome(bend: (answer: URLSearchParams) => void = () => {}): Promise<unknown> {
  const browser = createBrowser(app.app);
  const answer = await leave(browser);
  bend(answer);
  const back = await comeBack(browser, answer);
  const viewer = await known(browser);
  const problem = problemOf(back.headers.location);
  expect(problem === null).toBe(viewer !== null);
  return problem ?? viewer;
}
const ANA = { name: 'ana', role: 'operator', by: 'oidc' };

it('accepts a valid login and exchanges the code with a PKCE verifier', async () => {
  expect(await outcome()).toEqual(ANA);
  const asked = provider.asked.find(({ path }) => path === '/token');
  expect(Object.fromEntries(new URLSearchParams(asked?.body))).toEqual({
    grant_type: 'authorization_code',
    code: 'c0de',
    redirect_uri: CALLBACK,
    code_verifier: expect.stringMatching(/^[\w-]{43}$/),
  });
});

describe('an invalid callback', () => {
  it.each<[string, (answer: URLSearchParams) => void, string]>([
    ['has another state', (answer) => answer.set('state', 'x'.repeat(43)), 'expired'],
    ['has no state', (answer) => answer.delete('state'), 'expired'],
    ['has two states', (answer) => answer.append('state', 'x'), 'expired'],
    ['comes from another provider', (answer) => answer.set('iss', 'https://evil.example'), 'wrong-answer'],
    ['has no iss parameter', (answer) => answer.delete('iss'), 'wrong-answer'],
    ['has two codes', (answer) => answer.append('code', 'other'), 'wrong-answer'],
    ['has no code', (answer) => answer.delete('code'), 'wrong-answer'],
    ['includes an id_token parameter', (answer) => answer.set('id_token', 'a.b.c'), 'not-set-up'],
  ])('is rejected if it %s', async (_what, bend, problem) => {
    expect(await outcome(bend)).toBe(problem);
    expect(provider.asked.map(({ path }) => path)).not.toContain('/token');
  });

  it('does not cancel the pending login', async () => {
    const browser = createBrowser(app.app);
    const answer = await leave(browser);
    await browser.go(`${OIDC_CALLBACK_PATH}?code=x&state=x`);
    await comeBack(browser, answer);
    expect(await known(browser)).toEqual(ANA);
  });

  it('is rejected if the login has expired', async () => {
    const browser = createBrowser(app.app);
    const answer = await leave(browser);
    behindMs = 10 * 60_000;
    expect(problemOf((await comeBack(browser, answer)).headers.location)).toBe('expired');
    expect(await known(browser)).toBeNull();
  });

  it('is rejected if the login cookie is forged', async () => {
    const pending = {
      kind: 'log-in',
      state: 's',
      nonce: 'n',
      verifier: 'v',
      next: '/',
      untilMs: Date.now() + 9e5,
    };
    provider.nonce = 'n';
    const forged = seal(pending, { ...KEY, key: Buffer.alloc(32) });
    for (const [cookie, problem] of [
      [forged, 'expired'],
      ['x', 'expired'],
      [seal(pending, KEY), null],
    ] as const) {
      const browser = createBrowser(app.app);
      browser.cookies.set(pendingCookieOf(HOME).name, cookie);
      const back = await comeBack(
        browser,
        new URLSearchParams({ code: 'c', state: 's', iss: provider.issuer }),
      );
      expect(problemOf(back.headers.location)).toBe(problem);
    }
  });
});

describe('an ID token', () => {
  it('with a wrong or missing claim is rejected', async () => {
    for (const [what, claims] of [
      ['with the wrong nonce', { nonce: 'x'.repeat(43) }],
      ['without a nonce', { nonce: undefined }],
      ['for another client', { aud: 'other' }],
      ['with another client as the authorized party', { aud: [clientId, 'other'], azp: 'other' }],
      ['from another issuer', { iss: 'https://evil.example' }],
      ['without a subject', { sub: undefined }],
      ['without an expiry', { exp: undefined }],
    ] as const) {
      provider.bent.claims = claims;
      expect(await outcome(), what).toBe('wrong-answer');
    }
  });

  it.each(['the key of another', 'unsigned', 'the secret'] as const)(
    'signed by %s is rejected',
    async (signedBy) => {
      provider.bent.signedBy = signedBy;
      expect(await outcome()).toMatch(/^(?:wrong-answer|not-set-up)$/);
    },
  );

  it.each<[string, Record<string, number>, unknown]>([
    ['that has expired is rejected', { exp: -600 }, 'clock'],
    ['that is not valid yet is rejected', { nbf: 600 }, 'clock'],
    ['from a clock that is a little behind is accepted', { exp: -30, iat: -330 }, ANA],
    ['from a clock that is a little ahead is accepted', { nbf: 30, iat: 30 }, ANA],
  ])('%s', async (_what, offsetsS, expected) => {
    vi.setSystemTime(Date.now());
    const nowS = Math.floor(Date.now() / 1000);
    for (const [claim, offsetS] of Object.entries(offsetsS)) provider.bent.claims[claim] = nowS + offsetS;
    expect(await outcome()).toEqual(expected);
  });

  it("is verified with the provider's current keys after a rotation", async () => {
    expect(await outcome()).toEqual(ANA);
    await provider.rotate();
    expect(await outcome()).toEqual(ANA);
    provider.bent.signedBy = 'the key of another';
    expect(await outcome()).toBe('wrong-answer');
  });
});

describe('user claims', () => {
  it('are mapped to a name and a role', async () => {
    const cases: [Record<string, unknown>, unknown][] = [
      [{ groups: 'operators' }, ANA],
      [{ groups: 'staff operators' }, 'no-role'],
      [{ groups: ['guests', 'staff'] }, { ...ANA, role: 'viewer' }],
      [{ groups: [['operators']] }, 'no-role'],
      [{ groups: { operators: true } }, 'no-role'],
      [{ groups: ['Operators', 'operators '] }, 'no-role'],
      [{ groups: true }, 'no-role'],
      [{ groups: null }, 'no-role'],
      [
        { preferred_username: undefined, email: 'ana@example.org' },
        { ...ANA, name: 'sub-1' },
      ],
      [
        { preferred_username: undefined, email: 'ana@example.org', email_verified: true },
        { ...ANA, name: 'ana@example.org' },
      ],
      [
        { preferred_username: 7, email: undefined },
        { ...ANA, name: 'sub-1' },
      ],
      [
        { preferred_username: 'a\u202eb', email: 'ana@example.org', email_verified: true },
        { ...ANA, name: 'ana@example.org' },
      ],
      [{ preferred_username: '<b>ana</b>' }, { ...ANA, name: '<b>ana</b>' }],
      [{ preferred_username: 'x'.repeat(65), sub: 'y'.repeat(65) }, 'no-name'],
    ];
    for (const [claims, expected] of cases) {
      provider.bent.claims = claims;
      expect(await outcome(), JSON.stringify(claims)).toEqual(expected);
    }
  });

  it('logs that the provider omitted groups', async () => {
    provider.bent.claims = {
      groups: undefined,
      _claim_names: { groups: 'src1' },
      _claim_sources: { src1: { endpoint: 'https://directory.example.org/groups' } },
    };
    expect(await outcome()).toBe('no-role');
    expect(app.logged()).toContain('the provider omitted groups');
  });

  it('falls back to userinfo, but only for the same subject', async () => {
    provider.bent.claims = { groups: undefined };
    expect(await outcome()).toBe('no-role');
    provider.bent.userinfo = { groups: ['staff'], preferred_username: 'not this one' };
    expect(await outcome()).toEqual({ ...ANA, role: 'viewer' });
    provider.bent.userinfo = { groups: ['staff'], sub: 'sub-2' };
    expect(await outcome()).toBe('wrong-answer');
  });

  it('merges userinfo with the ID token, which takes precedence', async () => {
    await app.close();
    app = await start({ nameClaim: 'names.short', rolesClaim: 'access.roles' });
    provider.bent.claims = { access: { since: 7 } };
    provider.bent.userinfo = { access: { roles: ['staff'] }, names: { short: 'Ana' } };
    expect(await outcome()).toEqual({ ...ANA, name: 'Ana', role: 'viewer' });
    provider.bent.claims = { access: { roles: ['staff'] } };
    provider.bent.userinfo = { 'access.roles': ['operators'], names: { short: 'Ana' } };
    expect(await outcome()).toEqual({ ...ANA, name: 'Ana', role: 'viewer' });
  });
});

describe('provider requests', () => {
  const DISCOVERY = '/.well-known/openid-configuration';
  const begin = async () => problemOf((await createBrowser(app.app).go(OIDC_PATH)).headers.location);

  it.each<[string, HostileProvider['bent']['answers'][string]]>([
    ['returns 502', { status: 502, body: '<h1>Bad Gateway</h1>', type: 'text/html' }],
    ['returns invalid JSON', { status: 200, body: '{"iss', type: 'application/json' }],
    ['returns HTML', { status: 200, body: '<h1>Wi-Fi</h1>', type: 'text/html' }],
    ['returns an oversized body', { status: 200, body: `"${'x'.repeat(2 ** 21)}"` }],
    ['redirects', { status: 302, body: '' }],
  ])('reports provider-away while an endpoint %s, then recovers', async (_what, instead) => {
    provider.bent.answers = { [DISCOVERY]: instead };
    expect(await begin()).toBe('provider-away');
    for (const path of ['/token', '/keys']) {
      provider.bent.answers = { [path]: instead };
      expect(await outcome()).toBe('provider-away');
    }
    provider.bent.answers = {};
    expect(await outcome()).toEqual(ANA);
  });

  it('reports provider-away while an endpoint times out, then recovers', async () => {
    await app.close();
    app = await start({}, 200);
    provider.bent.answers = { [DISCOVERY]: 'nothing' };
    expect(await begin()).toBe('provider-away');
    // On a busy machine, the working endpoints can time out too.
    for (const path of ['/token', '/keys']) {
      provider.bent.answers = { [path]: 'nothing' };
      await expect.poll(() => outcome()).toBe('provider-away');
    }
    provider.bent.answers = {};
    await expect.poll(() => outcome()).toEqual(ANA);
  });

  it('shares one discovery request among concurrent logins', async () => {
    await app.close();
    app = await start({}, 1000);
    provider.bent.answers = { [DISCOVERY]: 'nothing' };
    expect(await Promise.all(Array.from({ length: 20 }, begin))).toEqual(
      Array.from({ length: 20 }, () => 'provider-away'),
    );
    expect(provider.asked).toHaveLength(1);
  });

  it('caches the discovery document until it expires', async () => {
    for (let each = 0; each < 3; each += 1) await outcome();
    expect(provider.asked.filter(({ path }) => path === DISCOVERY)).toHaveLength(1);
    behindMs = 2 * 3_600_000;
    await outcome();
    expect(provider.asked.filter(({ path }) => path === DISCOVERY)).toHaveLength(2);
  });

  it.each<[string, Record<string, unknown>]>([
    ['reports a different issuer', { issuer: 'https://evil.example' }],
    ['has no authorization endpoint', { authorization_endpoint: undefined }],
    ['has a non-HTTP authorization endpoint', { authorization_endpoint: 'javascript:alert(1)' }],
  ])('reports not-set-up if the provider %s', async (_what, metadata) => {
    provider.bent.metadata = metadata;
    expect(await begin()).toBe('not-set-up');
    expect(app.logged()).toContain('not-set-up');
  });

  it.each([
    ['invalid_grant', 400, 'wrong-answer'],
    ['invalid_client', 400, 'not-set-up'],
    ['unauthorized_client', 400, 'not-set-up'],
    ['server_error', 503, 'provider-away'],
  ])('maps the token error %s (%d) to %s', async (error, status, problem) => {
    const body = JSON.stringify({ error, error_description: '<img src=x onerror=alert(1)>' });
    provider.bent.answers = { '/token': { status, body } };
    expect(await outcome()).toBe(problem);
    expect(app.logged()).not.toContain('onerror');
  });

  it.each([
    ['access_denied', 'cancelled'],
    ['login_required', 'cancelled'],
    ['temporarily_unavailable', 'provider-away'],
    ['invalid_scope', 'not-set-up'],
    ['<script>alert(1)</script>', 'not-set-up'],
  ])('maps the callback error %s to %s', async (error, problem) => {
    const said = await outcome((answer) => {
      answer.delete('code');
      answer.set('error', error);
      answer.set('error_description', 'Call +1 555 0100 to unlock your account');
    });
    expect(said).toBe(problem);
    expect(app.logged()).not.toMatch(/script|555 0100/);
  });

  it('allows at most 16 logins to wait for a slow provider', async () => {
    expect(await outcome()).toEqual(ANA);
    provider.bent.answers = { '/token': 'nothing' };
    const outcomes: unknown[] = [];
    const logins = Array.from({ length: 20 }, async () => outcomes.push(await outcome()));
    await expect.poll(() => outcomes).toEqual(Array(4).fill('busy'));
    await provider.close();
    await Promise.all(logins);
    expect(outcomes.slice(4)).toEqual(Array(16).fill('provider-away'));
  });
});

it('never logs login secrets', async () => {
  provider.bent.claims = { nonce: 'wrong-nonce' };
  expect(await outcome()).toBe('wrong-answer');
  const { verifier } = {
    verifier: /code_verifier=([\w-]+)/.exec(provider.asked.map(({ body }) => body).join())?.[1],
  };
  for (const secret of [
    'c0de',
    clientSecret,
    'access-token-of-the-tests',
    'wrong-nonce',
    provider.nonce,
    verifier ?? '?',
  ])
    expect(app.logged()).not.toContain(secret);
});

it('disables OIDC login if no provider is configured', async () => {
  await app.close();
  app = await makeLogInApp({
    settings: settingsFor(provider.issuer),
    store: history.store,
    now: Date.now,
    access: { oidc: null },
  });
  for (const url of [OIDC_PATH, OIDC_CALLBACK_PATH])
    expect((await createBrowser(app.app).go(url)).statusCode).toBe(404);
});
