/** Tests the creation, use and misuse of display links against the full app. */

import { randomBytes } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import { pino } from 'pino';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { type AuthenticatorDeps, startAuthenticator } from '#core/auth/login-authenticator.ts';
import { openSessionKeys } from '#core/auth/session-keys.ts';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import { MAX_TOKENS, openTokens } from '#core/auth/tokens.ts';
import { NOW_MS, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { SessionRevocation } from '#core/history/store.ts';
import { ok } from '#core/util/result.ts';
import { ApiError, ClustersResponse } from '#core/wire/api.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { type DisplayDraft, CreateDisplayResponse, DisplaysResponse } from '#core/wire/display.ts';
import { SessionResponse } from '#core/wire/login.ts';
import { listen, makeApp } from '#testing/app.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';
import { type TestRequestOptions, createRequester, cookieOf } from '#testing/requests.ts';
import { openStream } from '#testing/stream-client.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const PASSWORD = 'correct horse';
const ACCOUNTS = [
  { name: 'ana', password: cheapHash(PASSWORD), role: 'operator' },
  { name: 'ben', password: cheapHash(PASSWORD), role: 'viewer' },
] as const;
const cluster = (key: string) => snapshotOf({ cluster: { ...snapshotOf().cluster, key, name: key } });
/** The response to every cluster request. */
const CLUSTER_ANSWER = {
  status: 200,
  contentType: 'application/json',
  etag: null,
  date: null,
  body: Buffer.from('{}'),
  ms: 1,
};

const key = { id: 'k', key: randomBytes(32) };
let nowMs = NOW_MS;
let kept: SessionRevocation[];
let logged: string;
let history: TestHistory;
let apps: FastifyInstance[];
let app: FastifyInstance;
beforeEach(async () => {
  nowMs = NOW_MS;
  kept = [];
  logged = '';
  apps = [];
  history = await makeHistory();
  app = await start();
});
afterEach(async () => {
  for (const each of apps) await each.close();
  await history.store.close();
});

/** Simulates a restart. */
async function start(differs: Partial<AuthenticatorDeps> = {}): Promise<FastifyInstance> {
  const now = () => nowMs;
  const tokens = await openTokens({ store: history.store, onError: () => {}, now });
  const logIns = startAuthenticator({
    limits: { idleMs: 10 * HOUR, longestMs: 48 * HOUR },
    accounts: ACCOUNTS,
    tokens,
    headerAuth: null,
    oidc: null,
    publicUrl: null,
    trustedProxies: [],
    keys: { current: () => key, all: () => [key] },
    endings: [...kept],
    saveRevocation: (ending) => kept.push(ending),
    checkIntervalMs: 20,
    now,
    ...differs,
  });
  const made = await makeApp({
    ...logIns,
    tokens,
    history,
    snapshots: [cluster('prod'), cluster('lab'), cluster('edge')],
    partsOf: () => ({ get: async () => ok(CLUSTER_ANSWER) }),
    beatMs: 20,
    log: pino({ level: 'trace' }, { write: (line: string) => (logged += line) }),
    now,
  });
  apps.push(made);
  return made;
}

const send = createRequester(() => app);
const loggedIn = async (name = 'ana'): Promise<string> =>
  cookieOf(await send('POST', '/api/session', { name, password: PASSWORD }));
const make = async (clusters: DisplayDraft['clusters'] = ['lab'], name = 'Hall') =>
  CreateDisplayResponse.parse(
    (await send('POST', '/api/displays', { name, clusters }, { cookie: await loggedIn() })).json(),
  );
const enter = (token: string, sent: TestRequestOptions = {}) =>
  send('POST', '/api/displays/session', { token }, sent);
const entered = async (clusters: DisplayDraft['clusters'] = ['lab']) => {
  const made = await make(clusters);
  return { ...made, cookie: cookieOf(await enter(made.token)) };
};
const revoke = async (id: string) =>
  send('DELETE', `/api/displays/${id}`, undefined, { cookie: await loggedIn() });
const get = (url: string, cookie: string, at = app) => send('GET', url, undefined, { cookie, at });
const until = (condition: () => boolean) => expect.poll(condition).toBe(true);
const listed = async () =>
  DisplaysResponse.parse((await get('/api/displays', await loggedIn())).json()).displays;

describe('creating a display link', () => {
  it('returns the token once and never stores or logs it', async () => {
    const answer = await send(
      'POST',
      '/api/displays',
      { name: '  Hall 2, left ', clusters: ['lab', 'lab'] },
      { cookie: await loggedIn() },
    );
    expect([answer.statusCode, answer.headers['cache-control']]).toEqual([201, 'no-store']);
    const { token, display } = CreateDisplayResponse.parse(answer.json());
    expect(token).toMatch(/^[A-Za-z0-9_-]{43}$/);
    const madeAs = {
      id: display.id,
      name: 'Hall 2, left',
      clusters: ['lab'],
      madeAtMs: nowMs,
      madeBy: 'ana',
    };
    expect(await listed()).toEqual([
      { ...madeAs, firstUsedAtMs: null, lastSeenAtMs: null, revokedAtMs: null },
    ]);
    expect((await get('/api/displays', await loggedIn())).body).not.toMatch(/sha256|token/i);
    const stored = await history.store.tokens();
    expect(JSON.stringify(stored)).not.toContain(token);
    expect(logged).not.toContain(token);
  });

  it('requires the operator role', async () => {
    for (const [who, expected] of [['ben', 403]] as const) {
      const cookie = await loggedIn(who);
      const answers = [
        send('GET', '/api/displays', undefined, { cookie }),
        send('POST', '/api/displays', { name: 'x', clusters: 'all' }, { cookie }),
        send('DELETE', '/api/displays/x', undefined, { cookie }),
      ];
      for (const { statusCode } of await Promise.all(answers)) expect(statusCode).toBe(expected);
    }
    expect((await send('POST', '/api/displays', { name: 'x', clusters: 'all' })).statusCode).toBe(401);
    expect((await send('GET', '/api/displays')).statusCode).toBe(401);
  });

  it('rejects cross-origin requests', async () => {
    const { display, token } = await make();
    const cookie = await loggedIn();
    const evil = { headers: { 'x-rollcall': '', origin: 'http://evil.example' }, cookie };
    const answers = [
      send('POST', '/api/displays', { name: 'x', clusters: 'all' }, evil),
      send('DELETE', `/api/displays/${display.id}`, undefined, evil),
      enter(token, evil),
    ];
    for (const { statusCode, headers } of await Promise.all(answers)) {
      expect([statusCode, headers['set-cookie']]).toEqual([403, undefined]);
    }
  });

  it('rejects an invalid name or scope', async () => {
    const cookie = await loggedIn();
    for (const [draft, code] of [
      [{ name: ' ', clusters: 'all' }, 'bad-name'],
      [{ name: '\ud800', clusters: 'all' }, 'bad-name'],
      [{ name: 'x'.repeat(65), clusters: 'all' }, 'bad-request'],
      [{ name: 'x', clusters: [] }, 'bad-clusters'],
      [{ name: 'x', clusters: ['lab', 'nope'] }, 'unknown-cluster'],
      [{ name: 'x', clusters: 'lab' }, 'bad-request'],
      [{ name: 'x' }, 'bad-request'],
      [{ clusters: 'all' }, 'bad-request'],
    ] as const) {
      const answer = await send('POST', '/api/displays', draft, { cookie });
      expect([draft, answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([draft, 400, code]);
    }
    expect(await listed()).toEqual([]);
  });

  it('returns 503 and no token if the store fails', async () => {
    history.store.putToken = async () => ({ ok: false, error: { kind: 'disk-full', message: 'full' } });
    const answer = await send(
      'POST',
      '/api/displays',
      { name: 'x', clusters: 'all' },
      { cookie: await loggedIn() },
    );
    expect([answer.statusCode, answer.json()]).toMatchObject([503, { code: 'history-unavailable' }]);
    expect(answer.body).not.toContain('"token"');
    expect(await listed()).toEqual([]);
  });

  it('returns 409 at the link limit', { tags: 'slow' }, async () => {
    const cookie = await loggedIn();
    const draft = { name: 'x', clusters: 'all' };
    for (let time = 0; time < MAX_TOKENS; time += 1) await send('POST', '/api/displays', draft, { cookie });
    const answer = await send('POST', '/api/displays', draft, { cookie });
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([409, 'too-many-displays']);
    const [one] = await listed();
    await revoke(one?.id ?? '');
    expect((await send('POST', '/api/displays', draft, { cookie })).statusCode).toBe(201);
  });
});

describe('a display link', () => {
  it('creates a viewer session with a 400-day cookie', async () => {
    const { token } = await make();
    const answer = await enter(token);
    expect([answer.statusCode, answer.headers['cache-control']]).toEqual([200, 'no-store']);
    expect(SessionResponse.parse(answer.json()).viewer).toEqual({
      name: 'Hall',
      role: 'viewer',
      by: 'display',
    });
    expect(answer.headers['set-cookie']).toMatch(
      /^rollcall_k=[^;]+; Max-Age=34560000; Path=\/; HttpOnly; SameSite=Strict$/,
    );
    expect((await get('/api/clusters/lab', cookieOf(answer))).statusCode).toBe(200);
  });

  it('works on several screens', async () => {
    const { token } = await make();
    const cookies = [cookieOf(await enter(token)), cookieOf(await enter(token))];
    for (const cookie of cookies) expect((await get('/api/clusters', cookie)).statusCode).toBe(200);
  });

  it('ends an existing user session, but not a display session', async () => {
    const { token } = await make();
    const cookie = await loggedIn();
    const wall = cookieOf(await enter(token, { cookie }));
    expect((await get('/api/audit', cookie)).statusCode).toBe(401);
    expect((await get('/api/audit', wall)).statusCode).toBe(403);
    const before = kept.length;
    await enter(token, { cookie: wall });
    expect(kept).toHaveLength(before);
  });

  it('grants access to every cluster if its scope is all', async () => {
    const { cookie } = await entered('all');
    const { clusters } = ClustersResponse.parse((await get('/api/clusters', cookie)).json());
    expect(clusters.map((each) => each.key)).toEqual(['prod', 'lab', 'edge']);
  });

  it('returns 404 if login is disabled', async () => {
    const open = await makeApp({ history });
    const draft = { name: 'x', clusters: 'all' };
    const answers = [
      send('GET', '/api/displays', undefined, { at: open }),
      send('POST', '/api/displays', draft, { at: open }),
      send('DELETE', '/api/displays/x', undefined, { at: open }),
      enter('x', { at: open }),
    ];
    for (const answer of await Promise.all(answers)) {
      expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'no-log-in']);
    }
    await open.close();
  });
});

describe('a display session', () => {
  it('can read the wall data of its clusters', async () => {
    const { cookie } = await entered(['lab', 'edge']);
    const { clusters } = ClustersResponse.parse((await get('/api/clusters', cookie)).json());
    expect(clusters.map((each) => each.key)).toEqual(['lab', 'edge']);
    const clustersNow = [
      '/api/clusters/lab',
      '/api/clusters/edge',
      '/api/clusters/edge/instance-states',
      '/api/clusters/edge/load-trends',
      '/api/clusters/edge/last-incident',
      '/api/stream?cluster=lab&compress=1&once=1',
    ];
    for (const url of [...clustersNow, '/api/session', '/healthz', '/readyz']) {
      expect([url, (await get(url, cookie)).statusCode]).toEqual([url, 200]);
    }
    const port = await listen(app);
    const stream = openStream(port, '?cluster=lab&cluster=edge', [`Cookie: ${cookie}`]);
    await until(() => stream.events().filter(({ event }) => event === 'view').length === 2);
    expect(stream.events().find(({ event }) => event === 'hello')?.data).toMatchObject({
      viewer: { by: 'display' },
    });
    expect(stream.body()).not.toContain('"prod"');
    stream.socket.destroy();
  });

  it('cannot read anything but the wall data', async () => {
    const { cookie } = await entered();
    for (const url of [
      '/api/clusters/lab/members/node-1',
      '/api/clusters/lab/members/node-1/hardware',
      '/api/clusters/lab/members/node-1/instances',
      '/api/clusters/lab/members/node-1/series',
      '/api/clusters/lab/instances',
      '/api/clusters/lab/instance-matches',
      '/api/clusters/lab/instance-matches?filter=user.team%3Dbilling',
      '/api/clusters/lab/notes',
      '/api/clusters/lab/notes/1/revisions',
      '/api/clusters/lab/export',
      '/api/clusters/lab/changes',
      '/api/clusters/lab/events',
      '/api/clusters/lab/samples',
      '/api/clusters/lab/trails',
      '/api/clusters?at=2026-11-23T03:00:00Z',
      '/api/clusters/lab?at=2026-11-23T03:00:00Z',
      '/api/clusters/lab?%61t=2026-11-23T03:00:00Z',
      '/api/clusters?other=1',
      '/api/stream?cluster=lab&at=2026-11-23T03:00:00Z',
      '/api/audit',
      '/api/displays',
      '/api/settings',
      '/api/openapi.json',
      '/api/nonsense',
      '/1.0',
      '/1.0/cluster/members',
      '/1.0/events',
      '/lxd/lab/1.0',
      '/lxd/lab/1.0/cluster/members/node-1',
    ]) {
      for (const method of ['GET', 'HEAD'] as const)
        expect((await send(method, url, undefined, { cookie })).statusCode, `${method} ${url}`).toBe(403);
    }
  });

  it.each(['prod', 'nope'])('cannot detect whether the cluster %s exists', async (other) => {
    const { cookie } = await entered();
    const answer = await get(`/api/clusters/${other}`, cookie);
    expect([answer.statusCode, ApiError.parse(answer.json()).remedy]).toEqual([404, 'Configured: lab.']);
    const stream = await get(`/api/stream?cluster=lab&cluster=${other}`, cookie);
    expect([stream.statusCode, ApiError.parse(stream.json()).remedy]).toEqual([404, 'Configured: lab.']);
  });

  it('cannot write', async () => {
    const { cookie, display } = await entered();
    const note = { fromMs: 1, toMs: null, text: 'x' };
    const answers = [
      send('POST', '/api/clusters/lab/notes', note, { cookie }),
      send('POST', '/api/displays', { name: 'x', clusters: 'all' }, { cookie }),
      send('DELETE', `/api/displays/${display.id}`, undefined, { cookie }),
      send('DELETE', '/api/sessions', undefined, { cookie }),
    ];
    for (const { statusCode } of await Promise.all(answers)) expect(statusCode).toBe(403);
  });

  it('cannot subscribe to LXD events', async () => {
    const { cookie } = await entered('all');
    const port = await listen(app);
    const socket = new WebSocket(`ws://127.0.0.1:${port}/1.0/events`, { headers: { cookie } });
    const status = await new Promise((resolve) => {
      socket.on('unexpected-response', (_request, response) => resolve(response.statusCode));
      socket.on('open', () => resolve('open'));
    });
    expect(status).toBe(403);
  });

  it('stays valid for years of use, across restarts and key rotations', { tags: 'slow' }, async () => {
    const keys = openSessionKeys({ path: null, longestMs: 400 * DAY, nowMs, onError: () => {} });
    const { token } = await make();
    let at = await start({ keys });
    let cookie = cookieOf(await enter(token, { at }));
    let renewals = 0;
    for (let day = 0; day < 1500; day += 5) {
      nowMs += 5 * DAY;
      if (day % 100 === 0) at = await start({ keys });
      // The wall sends this request periodically.
      const answer = await send('HEAD', '/api/clusters', undefined, { cookie, at });
      expect([day, answer.statusCode]).toEqual([day, 200]);
      if (answer.headers['set-cookie'] === undefined) continue;
      renewals += 1;
      expect(answer.headers['set-cookie']).toContain('Max-Age=34560000;');
      cookie = cookieOf(answer);
    }
    // The cookie is renewed well before it expires, but not on every request.
    expect(renewals).toBe(37);
  });

  it('expires after 400 days without use', async () => {
    const { cookie, token } = await entered();
    nowMs += 400 * DAY;
    const answer = await get('/api/clusters', cookie);
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([401, 'not-logged-in']);
    expect((await enter(token)).statusCode).toBe(200);
  });

  it('updates its last-seen time every minute from requests and streams', async () => {
    const { cookie } = await entered();
    const seen = async () => (await listed())[0]?.lastSeenAtMs ?? 0;
    expect(await listed()).toMatchObject([{ firstUsedAtMs: NOW_MS, lastSeenAtMs: NOW_MS }]);
    nowMs += MINUTE - 1;
    await get('/api/clusters', cookie);
    expect(await seen()).toBe(NOW_MS);
    nowMs += 1;
    await get('/api/clusters', cookie);
    expect(await seen()).toBe(NOW_MS + MINUTE);
    const port = await listen(app);
    const stream = openStream(port, '?cluster=lab', [`Cookie: ${cookie}`]);
    await until(() => stream.events().some(({ event }) => event === 'view'));
    nowMs += MINUTE;
    await expect.poll(seen).toBe(NOW_MS + 2 * MINUTE);
    expect(await history.store.tokens()).toMatchObject({ value: [{ lastSeenAtMs: NOW_MS + 2 * MINUTE }] });
    stream.socket.destroy();
  });

  it('shows the last-seen time that another process recorded', async () => {
    const { cookie } = await entered();
    const [first, second] = [app, await start()];
    nowMs += 5 * MINUTE;
    app = second;
    await get('/api/clusters', cookie);
    app = first;
    await expect.poll(listed).toMatchObject([{ lastSeenAtMs: nowMs }]);
  });
});

describe('revoking a display link', () => {
  it('closes its streams immediately and leaves other links working', async () => {
    const [one, other] = [await entered(), await entered()];
    const port = await listen(app);
    const streams = [one, other].map(({ cookie }) => openStream(port, '?cluster=lab', [`Cookie: ${cookie}`]));
    const [ofOne, ofOther] = streams;
    await until(() => streams.every((each) => each.events().some(({ event }) => event === 'view')));
    const answer = await revoke(one.display.id);
    expect([answer.statusCode, answer.json()]).toMatchObject([
      200,
      { id: one.display.id, revokedAtMs: nowMs },
    ]);
    await until(() => ofOne?.complete() === true);
    const heard = ofOther?.events().length ?? 0;
    await until(() => (ofOther?.events().length ?? 0) > heard);
    expect((await get('/api/clusters', other.cookie)).statusCode).toBe(200);
    ofOther?.socket.destroy();
  });

  it('rejects its requests with display-revoked, even after a restart', async () => {
    const { cookie, token, display } = await entered();
    await revoke(display.id);
    for (const at of [app, await start()]) {
      for (const answer of [
        await get('/api/clusters', cookie, at),
        await get('/api/stream?cluster=lab', cookie, at),
        await enter(token, { at }),
        await enter(token, { at, cookie }),
      ]) {
        expect([answer.statusCode, ApiError.parse(answer.json())]).toEqual([
          401,
          {
            code: 'display-revoked',
            message: 'This display link was revoked.',
            remedy: 'An operator can create a new one at /help/wall.',
          },
        ]);
        expect(answer.headers['set-cookie']).toBeUndefined();
      }
      expect((await get('/api/clusters/lab/members/node-1', cookie, at)).statusCode).toBe(401);
      expect(SessionResponse.parse((await get('/api/session', cookie, at)).json()).viewer).toBeNull();
    }
  });

  it('keeps the original revocation time if repeated', async () => {
    const { display } = await make();
    await revoke(display.id);
    nowMs += HOUR;
    expect((await revoke(display.id)).json()).toMatchObject({ revokedAtMs: NOW_MS });
    expect((await revoke('nope')).statusCode).toBe(404);
    expect((await listed())[0]?.revokedAtMs).toBe(NOW_MS);
  });

  it('takes effect and returns 503 if the store fails', async () => {
    const { cookie, display } = await entered();
    const put = history.store.putToken;
    history.store.putToken = async () => ({ ok: false, error: { kind: 'disk-full', message: 'full' } });
    const answer = await revoke(display.id);
    expect([answer.statusCode, ApiError.parse(answer.json()).message]).toEqual([
      503,
      'The token was revoked, but the change could not be saved: full',
    ]);
    expect((await get('/api/clusters', cookie)).statusCode).toBe(401);
    history.store.putToken = put;
    expect((await revoke(display.id)).statusCode).toBe(200);
    expect((await get('/api/clusters', cookie, await start())).statusCode).toBe(401);
  });
});

describe('display token validation', () => {
  it('throttles guesses by address without blocking valid tokens', async () => {
    const { token, display } = await make();
    const guess = (from: string) => enter(randomBytes(32).toString('base64url'), { from });
    for (let time = 0; time < 5; time += 1) {
      const answer = await guess('192.0.2.1');
      expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([401, 'unknown-display']);
    }
    const slowed = await guess('192.0.2.1');
    expect([slowed.statusCode, slowed.headers['retry-after']]).toEqual([429, '1']);
    expect((await guess('192.0.2.2')).statusCode).toBe(401);
    expect((await enter(token, { from: '192.0.2.1' })).statusCode).toBe(200);
    await revoke(display.id);
    for (let time = 0; time < 20; time += 1) {
      expect((await enter(token, { from: '192.0.2.3' })).statusCode).toBe(401);
    }
    // Password logins from the same address are not throttled.
    expect(
      (await send('POST', '/api/session', { name: 'ana', password: PASSWORD }, { from: '192.0.2.1' }))
        .statusCode,
    ).toBe(200);
  });

  it.each([{}, { token: 1 }, { token: ['x'] }, { token: 'x'.repeat(201) }, null, 'x'])(
    'returns 400 for the body %j',
    async (body) => {
      const answer = await send('POST', '/api/displays/session', body);
      expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([400, 'bad-request']);
    },
  );

  it.each(['', '__proto__', 'é'])('returns 401 for the token %j', async (token) => {
    await make();
    expect((await enter(token)).statusCode).toBe(401);
  });

  it('rejects the stored digest, the link ID and altered tokens', async () => {
    const { token, display } = await make();
    const stored = await history.store.tokens();
    const digest = stored.ok ? (stored.value[0]?.tokenSha256 ?? '') : '';
    expect(digest).toMatch(/^[0-9a-f]{64}$/);
    for (const guess of [digest, display.id, ` ${token}`, token.toLowerCase(), token.slice(0, -1)]) {
      expect((await enter(guess, { from: `2001:db8:${guess.length}::1` })).statusCode).toBe(401);
    }
  });

  it('never logs a token, even on errors', async () => {
    const { token } = await make();
    await enter(token);
    await enter(`${token}x`);
    await send('POST', '/api/displays/session', { token, name: token });
    await send('POST', '/api/displays/session', { token: [token] });
    await send('POST', '/api/displays/session', token);
    await send('POST', `/api/displays/session?token=${token}`, { token });
    expect(logged).not.toContain(token);
  });
});

describe('the audit log', () => {
  it('records link creation, first use, revocation and failed attempts', async () => {
    const { token, display } = await make(['lab', 'edge']);
    for (let time = 0; time < 3; time += 1) await enter(token, { from: '192.0.2.7' });
    await enter('guess', { from: '192.0.2.8' });
    await revoke(display.id);
    await revoke(display.id);
    await enter(token);
    nowMs += 1;
    const { entries } = AuditResponse.parse((await get('/api/audit', await loggedIn())).json());
    expect(
      entries
        .filter(({ kind, by }) => kind.startsWith('display') || by === 'display')
        .map(({ kind, by, name, address, detail }) => [kind, by, name, address, detail])
        .toReversed(),
    ).toEqual([
      ['display-link-made', 'account', 'ana', '127.0.0.1', 'Hall, for lab, edge'],
      ['display-link-used', 'display', 'Hall', '192.0.2.7', null],
      ['log-in-refused', 'display', null, '192.0.2.8', 'no such display link'],
      ['display-link-revoked', 'account', 'ana', '127.0.0.1', 'Hall, for lab, edge'],
    ]);
    expect(JSON.stringify(entries)).not.toContain(token);
  });
});
