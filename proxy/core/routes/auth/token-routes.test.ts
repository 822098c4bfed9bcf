/** Tests the creation and use of API tokens against the full app. */

import { randomBytes } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startAuthenticator } from '#core/auth/login-authenticator.ts';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import { type TokensDeps, openTokens } from '#core/auth/tokens.ts';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import { err, ok } from '#core/util/result.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { CreateDisplayResponse } from '#core/wire/display.ts';
import { SessionResponse } from '#core/wire/login.ts';
import { type TokenDraft, CreateTokenResponse, TokensResponse } from '#core/wire/token.ts';
import { listen, makeApp } from '#testing/app.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';
import { createRequester, cookieOf } from '#testing/requests.ts';
import { openStream } from '#testing/stream-client.ts';

const DAY = 86_400_000;
const PASSWORD = 'correct horse';
const cluster = (key: string) => snapshotOf({ cluster: { ...snapshotOf().cluster, key, name: key } });

let nowMs: number;
let history: TestHistory;
let app: FastifyInstance;
let ana: string;
let failedReads: number | null;
beforeEach(async () => {
  failedReads = null;
  nowMs = Date.UTC(2026, 11, 20);
  history = await makeHistory();
  const now = () => nowMs;
  const key = { id: 'k', key: randomBytes(32) };
  const store: TokensDeps['store'] = {
    putToken: history.store.putToken,
    async tokens() {
      if (failedReads === null) return history.store.tokens();
      failedReads += 1;
      return err({ kind: 'corrupt', message: 'unreadable' });
    },
  };
  const tokens = await openTokens({ store, onError: () => {}, now });
  const logIns = startAuthenticator({
    limits: { idleMs: DAY, longestMs: DAY },
    accounts: [{ name: 'ana', password: cheapHash(PASSWORD), role: 'operator' }],
    tokens,
    headerAuth: null,
    oidc: null,
    publicUrl: null,
    trustedProxies: [],
    keys: { current: () => key, all: () => [key] },
    endings: [],
    saveRevocation: () => expect.unreachable('a program has no session that could end'),
    checkIntervalMs: 20,
    now,
  });
  app = await makeApp({
    ...logIns,
    tokens,
    history,
    snapshots: [cluster('hidden'), cluster('lab')],
    partsOf: (of) => ({
      history: history.past(of),
      get: async () =>
        ok({
          status: 200,
          contentType: 'application/json',
          etag: null,
          date: null,
          body: Buffer.from(JSON.stringify({ type: 'sync', metadata: { environment: { server_name: of } } })),
          ms: 1,
        }),
    }),
    beatMs: 20,
    now,
  });
  ana = cookieOf(await send('POST', '/api/session', { name: 'ana', password: PASSWORD }));
});
afterEach(async () => {
  await app.close();
  await history.store.close();
});

const send = createRequester(() => app);
const ask = (draft: Partial<TokenDraft> = {}, sent: object = { cookie: ana }) =>
  send(
    'POST',
    '/api/tokens',
    { name: 'prometheus', role: 'viewer', clusters: ['lab'], forMs: null, ...draft },
    sent,
  );
const make = async (draft?: Partial<TokenDraft>) => CreateTokenResponse.parse((await ask(draft)).json());
const bearer = (secret: string) => ({ headers: { authorization: `Bearer ${secret}` } });
const get = (url: string, secret: string) => send('GET', url, undefined, bearer(secret));
const list = async () =>
  TokensResponse.parse((await send('GET', '/api/tokens', undefined, { cookie: ana })).json()).tokens;

describe('an API token', () => {
  it('is returned once, and only its digest is stored', async () => {
    const { secret, token } = await make();
    expect(secret).toMatch(/^rollcall_[\w-]{43}$/);
    expect(token).toMatchObject({
      name: 'prometheus',
      role: 'viewer',
      clusters: ['lab'],
      madeBy: 'ana',
      lastUsedAtMs: null,
    });
    expect(JSON.stringify([await history.store.tokens(), await list()])).not.toContain(secret);
    expect((await send('GET', '/api/displays', undefined, { cookie: ana })).json()).toEqual({ displays: [] });
  });

  it('grants access, records its last use and creates no session', async () => {
    const { secret } = await make();
    const answer = await get('/api/clusters/lab', secret);
    expect([answer.statusCode, answer.headers['set-cookie']]).toEqual([200, undefined]);
    expect((await list())[0]?.lastUsedAtMs).toBe(nowMs);
    expect(SessionResponse.parse((await get('/api/session', secret)).json())).toMatchObject({
      viewer: { name: 'prometheus', role: 'viewer', by: 'token' },
      canLogOut: false,
    });
    expect((await send('POST', '/api/displays/session', { token: secret })).statusCode).toBe(401);
    for (const path of ['/api/session', '/api/sessions'])
      await send('DELETE', path, undefined, bearer(secret));
    expect((await get('/api/clusters/lab', secret)).statusCode).toBe(200);
  });

  it('exposes no data about other clusters', async () => {
    const { secret } = await make({ role: 'operator' });
    const { paths } = (await get('/api/openapi.json', secret)).json<{ paths: Record<string, object> }>();
    const urls = Object.entries(paths)
      .filter(([url, methods]) => 'get' in methods && !url.includes('stream'))
      .map(([url]) => url.replace('{cluster}', 'lab').replaceAll(/\{\w+\}/g, '1'));
    expect(urls.length).toBeGreaterThan(20);
    for (const url of [...urls, '/1.0', '/lxd/lab/1.0']) {
      const answer = await get(url, secret);
      expect([url, answer.statusCode === 500, answer.body.includes('hidden')]).toEqual([url, false, false]);
    }
    expect((await get('/metrics', secret)).body).toContain('cluster="lab"');
    for (const url of ['/api/clusters/hidden', '/lxd/hidden/1.0', '/api/stream?cluster=hidden'])
      expect([url, (await get(url, secret)).statusCode]).toEqual([url, 404]);
  });

  it('can write as its role allows, but cannot manage tokens', async () => {
    const note = { fromMs: 1, toMs: null, text: 'x' };
    const [viewer, operator] = [await make(), await make({ name: 'deploy', role: 'operator' })];
    const write = (secret: string) => send('POST', '/api/clusters/lab/notes', note, bearer(secret));
    expect((await write(viewer.secret)).statusCode).toBe(403);
    expect((await write(operator.secret)).json()).toMatchObject({ author: 'deploy' });
    expect((await ask({ name: 'more' }, bearer(operator.secret))).statusCode).toBe(403);
    const own = `/api/tokens/${viewer.token.id}`;
    expect((await send('DELETE', own, undefined, bearer(operator.secret))).statusCode).toBe(403);
  });

  it('is rejected immediately on revocation, and its streams close', async () => {
    const { secret, token } = await make();
    const stream = openStream(await listen(app), '?cluster=lab', [`Authorization: Bearer ${secret}`]);
    await expect.poll(() => stream.events().some(({ event }) => event === 'view')).toBe(true);
    expect((await send('DELETE', `/api/tokens/${token.id}`, undefined, { cookie: ana })).statusCode).toBe(
      200,
    );
    const refused = await get('/metrics', secret);
    expect([refused.statusCode, refused.json()]).toMatchObject([401, { code: 'token-refused' }]);
    await expect.poll(() => stream.complete()).toBe(true);
    expect(await list()).toEqual([]);
  });

  it('reserves its name and expires after its lifetime', async () => {
    expect((await ask({ forMs: 1e15 })).json()).toMatchObject({ code: 'bad-time' });
    const { secret } = await make({ forMs: DAY });
    expect((await ask()).json()).toMatchObject({ code: 'name-taken' });
    nowMs += DAY - 1;
    expect((await get('/metrics', secret)).statusCode).toBe(200);
    nowMs += 1;
    expect((await get('/metrics', secret)).statusCode).toBe(401);
  });

  it('stays revoked after an external revocation, despite a concurrent use', async () => {
    const { secret, token } = await make();
    const [kept] = await tokensKept();
    if (kept === undefined) throw new Error('none is kept');
    await history.store.putToken({ ...kept, revokedAtMs: nowMs }, 0);
    // The running server may write the token before it has seen the revocation.
    await history.store.putToken({ ...kept, lastSeenAtMs: nowMs }, 0);
    await expect.poll(async () => (await get('/metrics', secret)).statusCode).toBe(401);
    expect(await tokensKept()).toMatchObject([{ id: token.id, revokedAtMs: nowMs }]);
  });
});

it('ignores an unrelated bearer token that is sent with a session', async () => {
  const { headers } = bearer('eyJhbGciOi');
  expect((await send('GET', '/api/clusters', undefined, { headers, cookie: ana })).statusCode).toBe(200);
  expect((await get('/api/clusters', 'eyJhbGciOi')).json()).toMatchObject({ code: 'not-logged-in' });
});

it.each(['/api/clusters', '/metrics', '/1.0'])('explains bearer tokens in a 401 for %s', async (path) => {
  const anonymous = await send('GET', path);
  expect([anonymous.statusCode, anonymous.headers['www-authenticate']]).toEqual([
    401,
    'Bearer realm="Rollcall"',
  ]);
  expect(anonymous.body).toContain('Authorization: Bearer TOKEN');
  expect((await get(path, 'rollcall_wrong')).headers['www-authenticate']).toContain('error="invalid_token"');
});

it('responds with 503 to tokens and links that it cannot look up, until the store is readable', async () => {
  const cached = await make();
  failedReads = 0;
  await expect.poll(() => failedReads).toBeGreaterThan(0);
  const otherProcess = await openTokens({ store: history.store, onError: () => {}, now: () => nowMs });
  const create = async (role: 'viewer' | null): Promise<string> => {
    const created = await otherProcess.create(
      { name: 'new', clusters: 'all', role, expiresAtMs: null },
      null,
    );
    return created.ok ? created.value.secret : expect.unreachable();
  };
  const [secret, link] = [await create('viewer'), await create(null)];
  const statuses = async () => [
    (await get('/metrics', cached.secret)).statusCode,
    (await get('/metrics', secret)).statusCode,
    (await get('/1.0', secret)).statusCode,
    (await send('POST', '/api/displays/session', { token: link })).statusCode,
  ];
  expect(await statuses()).toEqual([200, 503, 503, 503]);
  failedReads = null;
  await expect.poll(statuses).toEqual([200, 200, 200, 200]);
});

it.each(['is revoked', 'expires'])(
  'ends a display link when the API token that created it %s',
  async (end) => {
    const { secret, token } = await make({ name: 'ana', role: 'operator', forMs: 60_000 });
    const createLink = async (sent: object) =>
      CreateDisplayResponse.parse(
        (await send('POST', '/api/displays', { name: 'Hall', clusters: ['lab'] }, sent)).json(),
      );
    const [byToken, byUser] = [await createLink(bearer(secret)), await createLink({ cookie: ana })];
    const enter = (link: CreateDisplayResponse) =>
      send('POST', '/api/displays/session', { token: link.token });
    const cookie = cookieOf(await enter(byToken));
    const read = () => send('GET', '/api/clusters/lab', undefined, { cookie });
    expect((await read()).statusCode).toBe(200);

    if (end === 'expires') nowMs += 60_000;
    else await send('DELETE', `/api/tokens/${token.id}`, undefined, { cookie: ana });
    expect((await read()).json()).toMatchObject({ code: 'display-revoked' });
    expect([(await enter(byToken)).statusCode, (await enter(byUser)).statusCode]).toEqual([401, 200]);
    const afterRestart = await openTokens({ store: history.store, onError: () => {}, now: () => nowMs });
    expect(afterRestart.list()?.find(({ id }) => id === byToken.display.id)?.revokedAtMs).toBe(nowMs);
  },
);

it('writes the display links that end with an API token to the audit log, once', async () => {
  const { secret, token } = await make({ role: 'operator' });
  await send('POST', '/api/displays', { name: 'Hall', clusters: ['lab'] }, bearer(secret));
  await send('POST', '/api/displays', { name: 'Lobby', clusters: ['lab'] }, { cookie: ana });
  for (let time = 0; time < 2; time += 1)
    await send('DELETE', `/api/tokens/${token.id}`, undefined, { cookie: ana });
  const { entries } = AuditResponse.parse(
    (await send('GET', '/api/audit', undefined, { cookie: ana })).json(),
  );
  expect(entries.filter(({ kind }) => kind === 'display-link-revoked')).toMatchObject([
    { name: 'ana', detail: 'Hall, for lab' },
  ]);
});

async function tokensKept() {
  const found = await history.store.tokens();
  return found.ok ? found.value : [];
}

describe('the filter by user keys', () => {
  const filter = (secret: string, ...values: number[]) =>
    get(
      `/api/clusters/lab/instance-matches?${values.map((each) => `filter=user.pin%3D${each}`).join('&')}`,
      secret,
    );
  async function exhausted(): Promise<string> {
    const { secret } = await make();
    for (let first = 0; first < 600; first += 8)
      expect(
        (await filter(secret, ...Array.from({ length: 8 }, (_, index) => first + index))).statusCode,
      ).toBe(200);
    return secret;
  }

  it('rejects a new value after 600 different ones, until the minute ends', async () => {
    const secret = await exhausted();
    nowMs += 45_000;
    const refused = await filter(secret, 0, 600);
    expect([refused.statusCode, refused.headers['retry-after']]).toEqual([429, '15']);
    nowMs += 15_000;
    expect((await filter(secret, 600)).statusCode).toBe(200);
  });

  it('still accepts repeated values and other clients', async () => {
    const secret = await exhausted();
    expect((await filter(secret, 0, 599)).statusCode).toBe(200);
    expect((await filter((await make({ name: 'other' })).secret, 600)).statusCode).toBe(200);
  });
});

describe('a repeated request for a token', () => {
  const keyed = (key: string) => ({ cookie: ana, headers: { 'idempotency-key': key } });

  it('with the same key creates one and returns its secret again', async () => {
    const answers = [
      ...(await Promise.all([ask({}, keyed('a')), ask({}, keyed('a'))])),
      await ask({}, keyed('a')),
    ];
    expect(answers.map(({ statusCode }) => statusCode)).toEqual([201, 201, 201]);
    expect(new Set(answers.map((each) => CreateTokenResponse.parse(each.json()).secret)).size).toBe(1);
    expect(await list()).toHaveLength(1);
  });

  it('without a key finds the name taken, even while the first is being saved', async () => {
    const answers = await Promise.all([ask(), ask()]);
    expect(answers.map(({ statusCode }) => statusCode)).toEqual([201, 409]);
  });

  it('runs again if the first one failed', async () => {
    const { token } = await make();
    expect((await ask({}, keyed('a'))).statusCode).toBe(409);
    await send('DELETE', `/api/tokens/${token.id}`, undefined, { cookie: ana });
    expect((await ask({}, keyed('a'))).statusCode).toBe(201);
  });

  it('is separate if its key, body or client differs', async () => {
    const { secret } = await make({ name: 'program', role: 'operator' });
    await ask({}, keyed('a'));
    expect((await ask({}, keyed('b'))).statusCode).toBe(409);
    expect((await ask({ name: 'other' }, keyed('a'))).json()).toMatchObject({ token: { name: 'other' } });
    const headers = { ...bearer(secret).headers, 'idempotency-key': 'a' };
    expect((await ask({}, { headers })).statusCode).toBe(403);
  });
});
