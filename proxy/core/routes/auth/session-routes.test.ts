/** Tests login and logout against the full app, with both normal and malicious clients. */

import { randomBytes } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { type AuthenticatorDeps, startAuthenticator } from '#core/auth/login-authenticator.ts';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import { openTokens } from '#core/auth/tokens.ts';
import { NOW_MS } from '#core/domain/testing/snapshots.ts';
import type { SessionRevocation } from '#core/history/store.ts';
import { ApiError } from '#core/wire/api.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { Note } from '#core/wire/history.ts';
import { SessionResponse } from '#core/wire/login.ts';
import { listen, makeApp } from '#testing/app.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';
import { CSRF_HEADERS, type TestRequestOptions, createRequester, cookieOf } from '#testing/requests.ts';
import { openStream } from '#testing/stream-client.ts';

const HOUR = 3_600_000;
const LIMITS = { idleMs: 10 * HOUR, longestMs: 48 * HOUR };
const PASSWORD = 'correct horse';
const ACCOUNTS = [
  { name: 'ana', password: cheapHash(PASSWORD), role: 'operator' },
  { name: 'ben', password: cheapHash('battery staple'), role: 'viewer' },
] as const;

const key = { id: 'k', key: randomBytes(32) };
let nowMs = NOW_MS;
let kept: SessionRevocation[];
let history: TestHistory;
let apps: FastifyInstance[];
let app: FastifyInstance;
beforeEach(async () => {
  nowMs = NOW_MS;
  kept = [];
  apps = [];
  history = await makeHistory();
  app = await start();
});
afterEach(async () => {
  for (const each of apps) await each.close();
  await history.store.close();
});

/** Simulates a restart with the same keys and stored data. */
async function start(differs: Partial<AuthenticatorDeps> = {}): Promise<FastifyInstance> {
  const logIns = startAuthenticator({
    limits: LIMITS,
    accounts: ACCOUNTS,
    tokens: await openTokens({ store: history.store, onError: () => {}, now: () => nowMs }),
    headerAuth: null,
    oidc: null,
    publicUrl: null,
    trustedProxies: [],
    keys: { current: () => key, all: () => [key] },
    endings: [...kept],
    saveRevocation: (ending) => kept.push(ending),
    checkIntervalMs: 20,
    now: () => nowMs,
    ...differs,
  });
  const made = await makeApp({
    ...logIns,
    history,
    beatMs: 20,
    now: () => nowMs,
  });
  apps.push(made);
  return made;
}

const send = createRequester(() => app);

const logIn = (name: string, password: string, sent: TestRequestOptions = {}) =>
  send('POST', '/api/session', { name, password }, sent);

const loggedIn = async (name = 'ana', password = PASSWORD, sent: TestRequestOptions = {}): Promise<string> =>
  cookieOf(await logIn(name, password, sent));
const status = async (cookie: string, at = app) =>
  (await send('GET', '/api/clusters', undefined, { cookie, at })).statusCode;
const until = (condition: () => boolean) => expect.poll(condition).toBe(true);
/** Opens a stream and waits for its first view. */
const helloTo = async (port: number, cookie: string) => {
  const client = openStream(port, '?cluster=prod', [`Cookie: ${cookie}`]);
  await until(() => client.events().some(({ event }) => event === 'view'));
  return client;
};

it('an account limited to some clusters cannot access others', async () => {
  const lea = { name: 'lea', password: cheapHash(PASSWORD), role: 'operator' as const, clusters: ['lab'] };
  const at = await start({ accounts: [lea] });
  const cookie = await loggedIn('lea', PASSWORD, { at });
  const reaches = async (path: string) =>
    (await send('GET', `/api/clusters${path}`, undefined, { cookie, at })).statusCode;
  expect([await reaches(''), await reaches('/prod')]).toEqual([200, 404]);
});

describe('logging in', () => {
  it('sets an HttpOnly, SameSite session cookie for the correct password', async () => {
    const answer = await logIn('ana', PASSWORD);
    expect(answer.statusCode).toBe(200);
    expect(SessionResponse.parse(answer.json())).toEqual({
      viewer: { name: 'ana', role: 'operator', by: 'account' },
      ways: ['password'],
      canLogOut: true,
      provider: null,
      refused: null,
    });
    expect(answer.headers['set-cookie']).toMatch(
      /^rollcall_k=[A-Za-z0-9_.-]+; Max-Age=36000; Path=\/; HttpOnly; SameSite=Strict$/,
    );
    expect(answer.headers['cache-control']).toBe('no-store');
    expect(await status(cookieOf(answer))).toBe(200);
    expect(answer.headers['set-cookie']).not.toContain('ana');
  });

  it.each([
    ['ana', 'correct hors'],
    ['ana', ''],
    ['ana', 'battery staple'],
    ['Ana', PASSWORD],
    ['ana ', PASSWORD],
    ['', PASSWORD],
    ['root', PASSWORD],
    ['__proto__', PASSWORD],
    ['ana', ACCOUNTS[0].password],
  ])('as %j with %j fails with a generic error and no cookie', async (name, password) => {
    const answer = await logIn(name, password);
    expect([answer.statusCode, ApiError.parse(answer.json())]).toEqual([
      401,
      {
        code: 'wrong-credentials',
        message: 'Incorrect user name or password.',
        remedy: 'Both are case-sensitive.',
      },
    ]);
    expect(answer.headers).not.toHaveProperty('set-cookie');
  });

  it('returns 400 for a malformed body', async () => {
    for (const body of [
      {},
      { name: 'ana' },
      { name: 'ana', password: 1 },
      { name: ['ana'], password: PASSWORD },
      { name: 'x'.repeat(65), password: PASSWORD },
      { name: 'ana', password: 'x'.repeat(513) },
      null,
      [],
      'ana',
    ]) {
      const answer = await send('POST', '/api/session', body);
      expect([body, answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([
        body,
        400,
        'bad-request',
      ]);
    }
  });

  it('rejects cross-site requests', async () => {
    const evil = [
      { 'x-rollcall': '', 'content-type': 'text/plain' },
      { 'x-rollcall': '', origin: 'http://evil.example' },
      { 'sec-fetch-site': 'cross-site' },
      { origin: 'null' },
    ];
    for (const headers of evil) {
      for (const method of ['POST', 'DELETE'] as const) {
        const body = method === 'POST' ? { name: 'ana', password: PASSWORD } : undefined;
        const answer = await send(method, '/api/session', body, { headers });
        expect([answer.statusCode, answer.headers['set-cookie']]).toEqual([403, undefined]);
      }
    }
    const form = await app.inject({
      method: 'POST',
      url: '/api/session',
      headers: { ...CSRF_HEADERS, 'content-type': 'application/x-www-form-urlencoded' },
      payload: `name=ana&password=${PASSWORD}`,
    });
    expect(form.statusCode).toBe(415);
  });

  it('over HTTPS sets a __Host- cookie that is invalid over HTTP', async () => {
    const secure = await start({ trustedProxies: ['127.0.0.1'] });
    const https = { headers: { 'x-forwarded-proto': 'https' }, at: secure };
    const answer = await logIn('ana', PASSWORD, https);
    expect(answer.headers['set-cookie']).toMatch(
      /^__Host-rollcall_k=[^;]+; Max-Age=36000; Path=\/; HttpOnly; SameSite=Strict; Secure$/,
    );
    const cookie = cookieOf(answer);
    const ask = (sent: TestRequestOptions) =>
      send('GET', '/api/clusters', undefined, { at: secure, ...sent });
    expect((await ask({ ...https, cookie })).statusCode).toBe(200);
    expect((await ask({ cookie })).statusCode).toBe(401);
    const planted = cookie.replace('__Host-rollcall', 'rollcall');
    expect((await ask({ ...https, cookie: planted })).statusCode).toBe(401);
    expect((await ask({ ...https, cookie: `rollcall_k=x; ${cookie}` })).statusCode).toBe(200);
  });

  it('ends the previous session', async () => {
    const first = await loggedIn();
    const second = cookieOf(await logIn('ben', 'battery staple', { cookie: first }));
    expect([await status(first), await status(second)]).toEqual([401, 200]);
  });
});

describe('the current user', () => {
  const who = async (cookie?: string) =>
    SessionResponse.parse(
      (await send('GET', '/api/session', undefined, cookie === undefined ? {} : { cookie })).json(),
    );

  it('is returned by GET /api/session, or null without a session', async () => {
    expect(await who()).toMatchObject({ viewer: null, ways: ['password'], canLogOut: false });
    expect(await who('rollcall_k=nonsense')).toMatchObject({ viewer: null });
    expect(await who(await loggedIn('ben', 'battery staple'))).toMatchObject({
      viewer: { name: 'ben', role: 'viewer' },
      canLogOut: true,
    });
  });

  it('is an anonymous operator if login is disabled', async () => {
    const open = await makeApp({ history });
    apps.push(open);
    expect((await send('GET', '/api/session', undefined, { at: open })).json()).toEqual({
      viewer: { name: null, role: 'operator', by: 'open' },
      ways: [],
      canLogOut: false,
      provider: null,
      refused: null,
    });
    expect((await logIn('ana', PASSWORD, { at: open })).statusCode).toBe(404);
    expect((await send('DELETE', '/api/session', undefined, { at: open })).json()).toMatchObject({
      viewer: { by: 'open' },
    });
    const everywhere = await send('DELETE', '/api/sessions', undefined, { at: open });
    expect([everywhere.statusCode, ApiError.parse(everywhere.json()).code]).toEqual([409, 'no-session']);
  });

  it('is sent in the hello event of a stream', async () => {
    const cookie = await loggedIn();
    const client = openStream(await listen(app), '', [`Cookie: ${cookie}`]);
    await until(() => client.events().length > 0);
    expect(client.events()[0]).toMatchObject({
      event: 'hello',
      data: { viewer: { name: 'ana', role: 'operator', by: 'account' } },
    });
  });
});

describe('a session', () => {
  it('survives a restart, but not a password change or account removal', async () => {
    const cookie = await loggedIn();
    const [{ name, role }, ben] = ACCOUNTS;
    const changed = { name, role, password: cheapHash('another one') };
    expect(await status(cookie, await start())).toBe(200);
    expect(await status(cookie, await start({ accounts: [changed, ben] }))).toBe(401);
    expect(await status(cookie, await start({ accounts: [ben] }))).toBe(401);
    // The same password with a new salt counts as a changed password.
    const salted = { name, role, password: cheapHash(PASSWORD, { salt: Buffer.from('another salt') }) };
    expect(await status(cookie, await start({ accounts: [salted] }))).toBe(401);
  });

  it('uses the currently configured role', async () => {
    const cookie = await loggedIn();
    const demoted = await start({ accounts: [{ ...ACCOUNTS[0], role: 'viewer' }] });
    expect(await status(cookie, demoted)).toBe(200);
    expect((await send('GET', '/api/audit', undefined, { cookie, at: demoted })).statusCode).toBe(403);
  });

  it('is invalidated by a restart that cannot read the revoked sessions', async () => {
    const cookie = await loggedIn();
    nowMs += 1;
    const unsure = await start({ endings: null });
    expect(await status(cookie, unsure)).toBe(401);
    expect(await status(await loggedIn('ana', PASSWORD, { at: unsure }), unsure)).toBe(200);
  });

  it('is renewed by use and expires when idle', async () => {
    let cookie = await loggedIn();
    expect((await send('GET', '/api/clusters', undefined, { cookie })).headers).not.toHaveProperty(
      'set-cookie',
    );
    nowMs += 2 * HOUR;
    const renewed = await send('GET', '/api/clusters', undefined, { cookie });
    expect(renewed.headers['set-cookie']).toMatch(
      /^rollcall_k=[^;]+; Max-Age=36000; Path=\/; HttpOnly; SameSite=Strict$/,
    );
    nowMs += LIMITS.idleMs - 1;
    expect(await status(cookie)).toBe(401);
    cookie = cookieOf(renewed);
    expect(await status(cookie)).toBe(200);
    nowMs += 1;
    expect(await status(cookie)).toBe(401);
  });

  it('is renewed by opening a stream', async () => {
    const cookie = await loggedIn();
    const port = await listen(app);
    nowMs += 2 * HOUR;
    const client = openStream(port, '', [`Cookie: ${cookie}`]);
    await until(() => client.head() !== '');
    expect(client.head()).toMatch(/\r\nset-cookie: rollcall_k=/i);
  });

  it('is rejected if its cookie is malformed', async () => {
    for (const cookie of [
      '',
      'rollcall_k=',
      'rollcall',
      'rollcall_k=a.b.c.d.e',
      `rollcall_k=${'x'.repeat(8000)}`,
      ';;;=;',
      'rollcall_k="x"',
    ])
      expect(await status(cookie), cookie.slice(0, 20)).toBe(401);
  });
});

it('sets Vary: cookie only if login is enabled', async () => {
  const cookie = await loggedIn();
  const vary = async (url: string, at = app) =>
    (await send('GET', url, undefined, { cookie, at })).headers.vary;
  expect(await vary('/api/clusters/prod')).toBe('cookie, accept-encoding');
  expect(await vary('/api/clusters/prod/changes')).toBe('accept, cookie, accept-encoding');
  const open = await makeApp({ history });
  apps.push(open);
  expect([await vary('/api/clusters/prod', open), await vary('/api/clusters/prod/changes', open)]).toEqual([
    'accept-encoding',
    'accept, accept-encoding',
  ]);
});

describe('logging out', () => {
  it('clears the cookie and ends the session, even across a restart', async () => {
    const [one, other] = [await loggedIn(), await loggedIn()];
    const answer = await send('DELETE', '/api/session', undefined, { cookie: one });
    expect([answer.statusCode, answer.headers['set-cookie']]).toEqual([
      200,
      'rollcall_k=; Max-Age=0; Path=/; HttpOnly; SameSite=Strict',
    ]);
    expect(SessionResponse.parse(answer.json()).viewer).toBeNull();
    expect([await status(one), await status(other)]).toEqual([401, 200]);
    const again = await start();
    expect([await status(one, again), await status(other, again)]).toEqual([401, 200]);
  });

  it('does not renew a cookie that was due for renewal', async () => {
    const cookie = await loggedIn();
    nowMs += 2 * HOUR;
    const answer = await send('DELETE', '/api/session', undefined, { cookie });
    expect(cookieOf(answer)).toBe('rollcall_k=');
  });

  it('everywhere ends all sessions of that account', async () => {
    const [one, other, ben] = [await loggedIn(), await loggedIn(), await loggedIn('ben', 'battery staple')];
    expect((await send('DELETE', '/api/sessions', undefined, { cookie: one })).statusCode).toBe(200);
    const later = await loggedIn();
    for (const at of [app, await start()]) {
      expect(await Promise.all([one, other, ben, later].map((each) => status(each, at)))).toEqual([
        401, 401, 200, 200,
      ]);
    }
  });

  it('without a session changes nothing', async () => {
    expect((await send('DELETE', '/api/session')).statusCode).toBe(200);
    expect((await send('DELETE', '/api/sessions')).statusCode).toBe(401);
    expect(kept).toEqual([]);
  });
});

describe('open streams and WebSockets', () => {
  const openSocket = async (port: number, cookie: string) => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/1.0/events`, { headers: { cookie } });
    const heard = { code: 0 };
    socket.on('close', (code) => {
      heard.code = code;
    });
    await new Promise((resolve, reject) => {
      socket.on('open', resolve);
      socket.on('error', reject);
    });
    return heard;
  };

  it.each(['/api/session', '/api/sessions'])('close on logout with DELETE %s', async (url) => {
    const [cookie, bens] = [await loggedIn(), await loggedIn('ben', 'battery staple')];
    const port = await listen(app);
    const [stream, socket] = [await helloTo(port, cookie), await openSocket(port, cookie)];
    const [others, otherSocket] = [await helloTo(port, bens), await openSocket(port, bens)];
    await send('DELETE', url, undefined, { cookie });
    await until(() => stream.complete() && socket.code === 1008);
    const heard = others.events().length;
    await until(() => others.events().length > heard);
    expect(otherSocket.code).toBe(0);
    others.socket.destroy();
  });

  it("survive another session's logout, but close on logout everywhere", async () => {
    const [here, there] = [await loggedIn(), await loggedIn()];
    const port = await listen(app);
    const [stream, socket] = [await helloTo(port, there), await openSocket(port, there)];
    await send('DELETE', '/api/session', undefined, { cookie: here });
    const heard = stream.events().length;
    await until(() => stream.events().length > heard);
    expect(socket.code).toBe(0);
    await send('DELETE', '/api/sessions', undefined, { cookie: await loggedIn() });
    await until(() => stream.complete() && socket.code === 1008);
  });

  it('close after the idle timeout', async () => {
    const cookie = await loggedIn();
    const port = await listen(app);
    const [stream, socket] = [await helloTo(port, cookie), await openSocket(port, cookie)];
    nowMs += LIMITS.idleMs;
    await until(() => stream.complete() && socket.code === 1008);
  });
});

describe('login throttling', () => {
  it('returns 429 with Retry-After per address, even for the correct password', async () => {
    for (let time = 0; time < 5; time += 1)
      expect((await logIn('ana', `guess ${time}`)).statusCode).toBe(401);
    const answer = await logIn('ana', PASSWORD);
    expect([answer.statusCode, answer.headers['retry-after'], ApiError.parse(answer.json())]).toEqual([
      429,
      '1',
      { code: 'too-many-attempts', message: 'Too many failed logins.', remedy: 'Try again in 1 s.' },
    ]);
    expect((await logIn('ben', 'battery staple')).statusCode).toBe(429);
    expect((await logIn('ben', 'battery staple', { from: '192.0.2.9' })).statusCode).toBe(200);
    nowMs += 1000;
    expect((await logIn('ana', PASSWORD)).statusCode).toBe(200);
  });

  it('briefly blocks an account after failures from many addresses', async () => {
    for (let time = 0; time < 5; time += 1) await logIn('ana', 'guess', { from: `192.0.2.${time}` });
    expect((await logIn('ana', PASSWORD, { from: '192.0.2.99' })).statusCode).toBe(429);
    nowMs += 30_000;
    expect((await logIn('ana', PASSWORD, { from: '192.0.2.99' })).statusCode).toBe(200);
  });

  it('uses the address from a trusted proxy and ignores spoofed ones', async () => {
    const behind = await start({ trustedProxies: ['127.0.0.1'] });
    const from = (address: string) => ({ at: behind, headers: { 'x-forwarded-for': `6.6.6.6, ${address}` } });
    for (let time = 0; time < 5; time += 1) await logIn(`n${time}`, 'guess', from('192.0.2.1'));
    expect((await logIn('ana', PASSWORD, from('192.0.2.1'))).statusCode).toBe(429);
    expect((await logIn('ana', PASSWORD, from('192.0.2.2'))).statusCode).toBe(200);
    for (let time = 0; time < 5; time += 1) {
      await logIn(`n${time}`, 'guess', { headers: { 'x-forwarded-for': `192.0.2.${time}` } });
    }
    expect((await logIn('ana', PASSWORD, { headers: { 'x-forwarded-for': '192.0.2.77' } })).statusCode).toBe(
      429,
    );
  });

  it('rejects a distributed flood while streams keep working', { tags: 'slow' }, async () => {
    // One attempt takes longer than the heartbeat interval.
    const costly = { ...ACCOUNTS[0], password: cheapHash(PASSWORD, { r: 8 }) };
    app = await start({ accounts: [costly] });
    const cookie = await loggedIn();
    const stream = await helloTo(await listen(app), cookie);
    const heard = stream.events().length;
    const flood = Array.from({ length: 300 }, (_each, index) =>
      logIn(`name-${index}`, 'guess', { from: `10.${index % 256}.0.${index >> 8}` }),
    );
    expect(await status(cookie)).toBe(200);
    const statuses = (await Promise.all(flood)).map(({ statusCode, headers }) =>
      [statusCode, headers['retry-after']].join(),
    );
    // A few attempts ran sequentially without blocking the stream.
    expect(new Set(statuses)).toEqual(new Set(['401,', '503,5']));
    expect(statuses.filter((each) => each === '401,').length).toBeLessThan(20);
    expect(stream.events().length - heard).toBeGreaterThan(3);
    expect((await logIn('ana', PASSWORD, { from: '203.0.113.1' })).statusCode).toBe(200);
    stream.socket.destroy();
  });
});

describe('the audit log', () => {
  const audit = async (cookie: string, query = '') =>
    send('GET', `/api/audit${query}`, undefined, { cookie });
  const NOTE = { fromMs: NOW_MS - 1000, toMs: null, text: 'cable' };

  it('records logins, logouts and note edits with user and address', async () => {
    await logIn('ana', 'wrong', { from: '192.0.2.1' });
    await logIn('m\u202eallory'.padEnd(60, 'x'), 'wrong', { from: '192.0.2.1' });
    nowMs += 1;
    const cookie = await loggedIn('ana', PASSWORD, { from: '192.0.2.2' });
    const added = await send('POST', '/api/clusters/prod/notes', NOTE, { cookie, from: '192.0.2.2' });
    const { id } = Note.parse(added.json());
    await send(
      'PUT',
      `/api/clusters/prod/notes/${id}`,
      { ...NOTE, revision: 1 },
      { cookie, from: '192.0.2.2' },
    );
    await send('PUT', `/api/clusters/prod/notes/${id}`, { ...NOTE, revision: 1 }, { cookie });
    await send('DELETE', `/api/clusters/prod/notes/${id}?revision=2`, undefined, {
      cookie,
      from: '192.0.2.2',
    });
    await send('DELETE', '/api/session', undefined, { cookie, from: '192.0.2.2' });
    await send('DELETE', '/api/sessions', undefined, { cookie: await loggedIn(), from: '192.0.2.3' });
    const { entries } = AuditResponse.parse((await audit(await loggedIn())).json());
    expect(
      entries.map(({ kind, name, address, detail }) => [kind, name, address, detail]).toReversed(),
    ).toEqual([
      ['log-in-refused', 'ana', '192.0.2.1', 'wrong password'],
      ['log-in-refused', null, '192.0.2.1', 'no such account'],
      ['log-in', 'ana', '192.0.2.2', null],
      ['note-written', 'ana', '192.0.2.2', `note ${id} of prod`],
      ['note-edited', 'ana', '192.0.2.2', `note ${id} of prod`],
      ['note-deleted', 'ana', '192.0.2.2', `note ${id} of prod`],
      ['log-out', 'ana', '192.0.2.2', null],
      ['log-in', 'ana', '127.0.0.1', null],
      ['log-out-everywhere', 'ana', '192.0.2.3', null],
      ['log-in', 'ana', '127.0.0.1', null],
    ]);
    expect(JSON.stringify(entries)).not.toContain(PASSWORD);
  });

  it('requires the operator role', async () => {
    const answer = await audit(await loggedIn('ben', 'battery staple'));
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([403, 'not-allowed']);
    expect((await send('GET', '/api/audit')).statusCode).toBe(401);
  });

  it('is paginated and rejects invalid parameters', async () => {
    const cookies: string[] = [];
    for (let time = 0; time < 5; time += 1) {
      cookies.push(await loggedIn());
      nowMs += 1000;
    }
    const cookie = cookies.at(-1) ?? '';
    const first = AuditResponse.parse((await audit(cookie, '?limit=2')).json());
    expect(first.entries.map(({ atMs }) => atMs - NOW_MS)).toEqual([4000, 3000]);
    const second = AuditResponse.parse((await audit(cookie, `?limit=2&cursor=${first.next}`)).json());
    expect(second.entries.map(({ atMs }) => atMs - NOW_MS)).toEqual([2000, 1000]);
    for (const query of ['?limit=0', '?cursor=x', '?from=yesterday', '?form=x'])
      expect([query, (await audit(cookie, query)).statusCode]).toEqual([query, 400]);
  });

  it('does not block login if it cannot be written', async () => {
    history.store.addAudit = async () => ({
      ok: false,
      error: { kind: 'disk-full', message: 'the disk is full' },
    });
    expect((await logIn('ana', PASSWORD)).statusCode).toBe(200);
  });
});

describe('a note', () => {
  const NOTE = { fromMs: NOW_MS - 1000, toMs: null, text: 'cable' };
  it('takes its author from the session, not the request body', async () => {
    const cookie = await loggedIn();
    const added = await send('POST', '/api/clusters/prod/notes', { ...NOTE, author: 'ben' }, { cookie });
    expect(Note.parse(added.json())).toMatchObject({ author: 'ana', revision: 1 });
  });

  it('cannot be written by a viewer', async () => {
    const cookie = await loggedIn('ben', 'battery staple');
    const answer = await send('POST', '/api/clusters/prod/notes', NOTE, { cookie });
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([403, 'not-allowed']);
  });
});
