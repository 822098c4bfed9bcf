/** Tests that sessions survive restarts of the full service. */

import { mkdtemp, readFile, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DEFAULT_LIMITS } from '../core/auth/account.ts';
import { cheapHash } from '../core/auth/testing/cheap-hash.ts';
import { openStore } from '../core/history/open.ts';
import type { HistoryStore } from '../core/history/store.ts';
import { err } from '../core/util/result.ts';
import { CreateDisplayResponse } from '../core/wire/display.ts';
import { CreateTokenResponse } from '../core/wire/token.ts';
import { type Sim, startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';
import { waitFor } from '../testing/wait-for.ts';
import type { Service } from './serve.ts';

let dataDir = '';
let sim: Sim;
let running: Service | null = null;
let logged = '';
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'rollcall-access-'));
  sim = await startSim({ members: 1 });
  logged = '';
});
afterEach(async () => {
  await running?.close();
  await sim.close();
  await rm(dataDir, { recursive: true });
});

/** Replaces the running service. With `demo`, no cluster is configured. */
async function start({
  demo = false,
  name = 'ana',
  rights = {},
  config = {},
  wrap = (store: HistoryStore) => store,
} = {}): Promise<string> {
  await running?.close();
  const access = {
    sessions: DEFAULT_LIMITS,
    accounts: [{ name, password: cheapHash('correct horse'), role: 'operator' as const, ...rights }],
    oidc: null,
    header: null,
  };
  running = await startService(
    { dataDir, clusters: demo ? [] : [clusterOf(sim)], access, ...config },
    {
      log: pino({ level: 'trace' }, { write: (line: string) => (logged += line) }),
      async openStore(place) {
        const opened = await openStore(place ?? ':memory:');
        if (!opened.ok) throw new Error(opened.error.message);
        return wrap(opened.value);
      },
    },
  );
  return running.url;
}

async function logIn(url: string): Promise<string> {
  const answer = await fetch(`${url}/api/session`, {
    method: 'POST',
    headers: { 'x-rollcall': '1', 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'ana', password: 'correct horse' }),
  });
  return answer.headers.get('set-cookie')?.split(';')[0] ?? '';
}
const ask = async (url: string, cookie: string, method = 'GET', path = '/api/clusters'): Promise<number> =>
  (await fetch(`${url}${path}`, { method, headers: { cookie, 'x-rollcall': '1' } })).status;

it('sessions and logouts survive restarts', async () => {
  const first = await start();
  const [one, other] = [await logIn(first), await logIn(first)];
  expect([await ask(first, one), await ask(first, '')]).toEqual([200, 401]);
  expect((await stat(join(dataDir, 'session.keys'))).mode & 0o777).toBe(0o600);
  expect(await ask(first, one, 'DELETE', '/api/session')).toBe(200);
  const second = await start();
  expect([await ask(second, one), await ask(second, other)]).toEqual([401, 200]);
  expect(await ask(second, other, 'DELETE', '/api/sessions')).toBe(200);
  expect(await ask(await start(), other)).toBe(401);
  for (const secret of ['correct horse', one.slice(one.indexOf('=') + 1), cheapHash('correct horse')])
    expect(logged).not.toContain(secret);
});

/** Creates a token as ana, and returns the headers that use it. */
async function createToken(url: string, draft: object): Promise<Record<string, string>> {
  const created = await fetch(`${url}/api/tokens`, {
    method: 'POST',
    headers: { cookie: await logIn(url), 'x-rollcall': '1', 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'deploy', ...draft, forMs: null }),
  });
  return { authorization: `Bearer ${CreateTokenResponse.parse(await created.json()).secret}` };
}

it("an account's API token is refused only while the account is missing from the configuration", async () => {
  const headers = await createToken(await start(), { role: 'operator', clusters: 'all' });
  const statusWith = async (name: string) =>
    (await fetch(`${await start({ name })}/api/clusters`, { headers })).status;
  expect([await statusWith('ana'), await statusWith('anna'), await statusWith('ana')]).toEqual([
    200, 401, 200,
  ]);
  expect(logged.match(/an API token is suspended/g)).toHaveLength(1);
});

it.each([
  [{ role: 'viewer' }, { role: 'operator', clusters: 'all' }, [200, 403]],
  [{ role: 'viewer' }, { role: 'viewer', clusters: 'all' }, [200, 403]],
  [{ clusters: ['lab'] }, { role: 'viewer', clusters: 'all' }, [404, 403]],
  [{ clusters: ['lab'] }, { role: 'viewer', clusters: ['prod'] }, [401, 401]],
  [{ clusters: ['prod'] }, { role: 'operator', clusters: ['prod'] }, [200, 200]],
])('with the account limited to %o, its token %o reads and operates: %o', async (rights, draft, statuses) => {
  const headers = await createToken(await start(), draft);
  const url = await start({ rights });
  const statusOf = async (path: string) => (await fetch(url + path, { headers })).status;
  expect([await statusOf('/api/clusters/prod'), await statusOf('/api/tokens')]).toEqual(statuses);
});

it('requires a new login if logout records are unreadable', async () => {
  const cookie = await logIn(await start());
  const unread = await start({
    wrap: (store) => ({ ...store, endings: async () => err({ kind: 'corrupt', message: 'gone' }) }),
  });
  expect(await ask(unread, cookie)).toBe(401);
  expect(await ask(unread, await logIn(unread))).toBe(200);
  expect(logged).toContain('all users must log in again');
});

it('a demo has no data gap between its generated history and the live one', { tags: 'slow' }, async () => {
  const from = new Date(Date.now() - 60_000).toISOString();
  // At the short interval of the tests, a busy machine causes a real gap.
  const url = await start({ demo: true, config: { rollCallIntervalMs: 2000 } });
  const headers = { cookie: await logIn(url) };
  const get = async (path: string) => (await fetch(`${url}/api/clusters/demo${path}`, { headers })).json();
  await waitFor(async () => expect(await get('')).toMatchObject({ verdict: { level: 'ok' } }));
  expect(await get(`/trails?from=${from}&to=${new Date().toISOString()}`)).toMatchObject({ blind: [] });
});

it('a demo writes no sessions or other data to disk', { tags: 'slow' }, async () => {
  const url = await start({ demo: true });
  expect(await ask(url, await logIn(url))).toBe(200);
  expect(await readdir(dataDir)).toEqual([]);
});

describe('display links', () => {
  const post = (url: string, path: string, body: object, cookie = '') =>
    fetch(`${url}${path}`, {
      method: 'POST',
      headers: { 'x-rollcall': '1', 'content-type': 'application/json', cookie },
      body: JSON.stringify(body),
    });
  const make = async (url: string) => {
    const draft = { name: 'Hall', clusters: 'all' };
    const made = await post(url, '/api/displays', draft, await logIn(url));
    return CreateDisplayResponse.parse(await made.json());
  };
  const enter = async (url: string, token: string) => {
    const { status, headers } = await post(url, '/api/displays/session', { token });
    return { status, cookie: headers.get('set-cookie')?.split(';')[0] ?? '' };
  };

  it.each([false, true])('are made, opened and revoked (demo: %s), and no token is logged', async (demo) => {
    const url = await start({ demo });
    const { token, display } = await make(url);
    const { status, cookie } = await enter(url, token);
    expect([status, await ask(url, cookie)]).toEqual([200, 200]);
    await post(url, '/api/displays/session', { token: `${token}x` });
    await post(url, '/api/displays/session', { token, x: { token } });
    await fetch(`${url}/api/displays/session`, { method: 'POST', body: token });
    expect(await ask(url, await logIn(url), 'DELETE', `/api/displays/${display.id}`)).toBe(200);
    expect((await enter(url, token)).status).toBe(401);
    expect(await ask(url, cookie)).toBe(401);
    expect(logged).toContain('"level":');
    for (const secret of [token, cookie.slice(cookie.indexOf('=') + 1)]) expect(logged).not.toContain(secret);
  });

  it('survive restarts, as do revocations', async () => {
    const first = await start();
    const { token, display } = await make(first);
    const { cookie } = await enter(first, token);
    const second = await start();
    expect([await ask(second, cookie), (await enter(second, token)).status]).toEqual([200, 200]);
    await ask(second, await logIn(second), 'DELETE', `/api/displays/${display.id}`);
    const third = await start();
    expect([await ask(third, cookie), (await enter(third, token)).status]).toEqual([401, 401]);
    const kept = await readFile(join(dataDir, 'rollcall.db'));
    expect(kept.includes(token)).toBe(false);
  });

  it('are rejected while their store is unreadable, and work again afterward', async () => {
    const { token } = await make(await start());
    let broken = true;
    const url = await start({
      wrap: (store) => ({
        ...store,
        tokens: async () => (broken ? err({ kind: 'corrupt', message: 'gone' }) : store.tokens()),
      }),
    });
    expect((await enter(url, token)).status).toBe(503);
    expect(logged).toContain('could not load the display links and tokens');
    broken = false;
    await expect.poll(async () => (await enter(url, token)).status).toBe(200);
  });
});
