/**
 * Tests trusted header authentication against the full app, including clients that bypass the reverse proxy.
 */

import { randomBytes } from 'node:crypto';
import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { startAuthenticator } from '#core/auth/login-authenticator.ts';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import { openTokens } from '#core/auth/tokens.ts';
import { createHeaderAuth } from '#core/auth/trusted-header.ts';
import { ApiError } from '#core/wire/api.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import { SessionResponse } from '#core/wire/login.ts';
import { listen, makeApp } from '#testing/app.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';
import { openStream } from '#testing/stream-client.ts';

const HEADER = 'x-forwarded-user';
const PROXY = '10.0.0.1';
const BROWSER = '192.0.2.7';
const PASSWORD = 'correct horse';

let history: TestHistory;
let app: FastifyInstance;
beforeEach(async () => {
  history = await makeHistory();
  const key = { id: 'k', key: randomBytes(32) };
  app = await makeApp({
    history,
    beatMs: 20,
    ...startAuthenticator({
      limits: { idleMs: 3_600_000, longestMs: 36_000_000 },
      accounts: [{ name: 'lea', password: cheapHash(PASSWORD), role: 'operator' }],
      tokens: await openTokens({ store: history.store, onError: () => {}, now: Date.now }),
      headerAuth: createHeaderAuth(
        {
          name: HEADER,
          groups: 'x-forwarded-groups',
          from: [PROXY, '127.0.0.1'],
          operators: ['ana'],
          operatorGroups: [],
          viewers: ['ben'],
          viewerGroups: ['staff'],
          everyone: false,
        },
        () => {},
      ),
      oidc: null,
      publicUrl: null,
      // The socket's address is checked even if the proxy's X-Forwarded-For header is trusted.
      trustedProxies: [PROXY, '10.0.0.2'],
      keys: { current: () => key, all: () => [key] },
      endings: [],
      saveRevocation: () => {},
      checkIntervalMs: 20,
      now: Date.now,
    }),
  });
});
afterEach(async () => {
  await app.close();
  await history.store.close();
});

const ask = (url: string, headers: Record<string, string | string[]> = {}, from = PROXY) =>
  app.inject({ url, headers, remoteAddress: from });
const as = (name: string) => ({ [HEADER]: name });
const codeOf = (answer: { json(): unknown }) => ApiError.parse(answer.json()).code;

it('authenticates the user in the header with their role, without a cookie', async () => {
  for (const [name, role] of [
    ['ana', 'operator'],
    ['ben', 'viewer'],
  ] as const) {
    const answer = await ask('/api/session', as(name));
    expect(SessionResponse.parse(answer.json())).toEqual({
      viewer: { name, role, by: 'header' },
      ways: ['password'],
      canLogOut: false,
      provider: null,
      refused: null,
    });
    expect(answer.headers['set-cookie']).toBeUndefined();
    const board = await ask('/api/clusters', as(name));
    expect([board.statusCode, board.headers['set-cookie']]).toEqual([200, undefined]);
    expect((await ask('/api/audit', as(name))).statusCode).toBe(role === 'operator' ? 200 : 403);
  }
});

it('requires the header on every request', async () => {
  expect((await ask('/api/clusters', as('ana'))).statusCode).toBe(200);
  expect((await ask('/api/clusters')).statusCode).toBe(401);
});

describe('header authentication', () => {
  it.each([
    ['from another address', {}, BROWSER],
    ['from another address with a spoofed X-Forwarded-For', { 'x-forwarded-for': PROXY }, BROWSER],
    ['from a proxy trusted only for X-Forwarded-For', { 'x-forwarded-for': PROXY }, '10.0.0.2'],
  ])('rejects the header %s', async (_what, headers, from) => {
    const answer = await ask('/api/clusters', { ...as('ana'), ...headers }, from);
    expect([answer.statusCode, codeOf(answer)]).toEqual([401, 'not-logged-in']);
  });

  it('rejects a user without a role with no-role', async () => {
    for (const name of ['eve', 'Ana', 'lea']) {
      const answer = await ask('/api/clusters', as(name));
      expect([answer.statusCode, codeOf(answer)]).toEqual([403, 'no-role']);
      expect((await ask('/1.0', as(name))).statusCode).toBe(403);
      expect((await ask('/api/session', as(name))).json()).toMatchObject({
        viewer: null,
        refused: 'no-role',
      });
    }
  });

  it('rejects duplicate user headers, even with a session', async () => {
    const cookie = await logIn();
    for (const headers of [{ [HEADER]: ['ben', 'ana'] }, { [HEADER]: 'ben, ana' }]) {
      const answer = await ask('/api/clusters', { ...headers, cookie });
      expect(answer.statusCode).toBe(403);
      expect(codeOf(answer)).toMatch(/^(?:doubled|garbled)-header$/);
    }
  });
});

const logIn = async (): Promise<string> => {
  const answer = await app.inject({
    method: 'POST',
    url: '/api/session',
    headers: { 'x-rollcall': '1', ...as('eve') },
    payload: { name: 'lea', password: PASSWORD },
    remoteAddress: PROXY,
  });
  return String(answer.headers['set-cookie']).split(';')[0] ?? '';
};

it('falls back to the account session if the header is absent, untrusted or roleless', async () => {
  const cookie = await logIn();
  const nameBy = async (headers: Record<string, string>, from = PROXY) =>
    SessionResponse.parse((await ask('/api/session', { cookie, ...headers }, from)).json()).viewer?.name;
  expect(await nameBy(as('eve'))).toBe('lea');
  expect(await nameBy({})).toBe('lea');
  expect(await nameBy(as('ana'), BROWSER)).toBe('lea');
  expect(await nameBy(as('ben'))).toBe('ben');
});

it('records activity under the user name from the header', async () => {
  const note = await app.inject({
    method: 'POST',
    url: '/api/clusters/prod/notes',
    headers: { 'x-rollcall': '1', ...as('ana') },
    payload: { fromMs: 1, toMs: null, text: 'x' },
    remoteAddress: PROXY,
  });
  expect([note.statusCode, note.json()]).toEqual([201, expect.objectContaining({ author: 'ana' })]);
  const entries = async () => AuditResponse.parse((await ask('/api/audit', as('ana'))).json()).entries;
  await expect.poll(entries).toMatchObject([{ kind: 'note-written', name: 'ana', by: 'header' }]);
});

it('applies header authentication to streams and WebSockets', async () => {
  const port = await listen(app);
  const stream = openStream(port, '', [`${HEADER}: ben`]);
  await expect.poll(stream.body).toContain('"name":"ben"');
  stream.socket.destroy();
  const opened = async (headers: Record<string, string>) =>
    new Promise<number>((resolve) => {
      const socket = new WebSocket(`ws://127.0.0.1:${port}/1.0/events`, { headers });
      socket.on('open', () => {
        socket.close();
        resolve(101);
      });
      socket.on('unexpected-response', (_request, { statusCode }) => resolve(statusCode ?? 0));
    });
  expect(await Promise.all([as('ben'), as('eve'), {}].map(opened))).toEqual([101, 403, 401]);
});
