/** Requests as a reverse proxy that rewrites the Host header forwards them. */

import { randomBytes } from 'node:crypto';
import { pino } from 'pino';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { createOpenAuthenticator } from '../core/auth/authenticator.ts';
import { startAuthenticator } from '../core/auth/login-authenticator.ts';
import { cheapHash } from '../core/auth/testing/cheap-hash.ts';
import { openTokens } from '../core/auth/tokens.ts';
import { NOW_MS } from '../core/domain/testing/snapshots.ts';
import { formatRfc3339 } from '../core/domain/text/rfc3339.ts';
import { ApiError } from '../core/wire/api.ts';
import { listen, makeApp } from '../testing/app.ts';
import { makeHistory } from '../testing/history.ts';
import { cookieOf } from '../testing/requests.ts';

const PUBLIC = 'https://board.example:8443';
const LOGIN = { name: 'ana', password: 'correct horse' };
type Headers = Record<string, string>;

async function start(publicUrl: string | null) {
  const history = await makeHistory();
  const key = { id: 'k', key: randomBytes(32) };
  const now = (): number => NOW_MS;
  const warnings: string[] = [];
  const app = await makeApp({
    ...startAuthenticator({
      limits: { idleMs: 3_600_000, longestMs: 3_600_000 },
      accounts: [{ name: 'ana', password: cheapHash(LOGIN.password), role: 'operator' }],
      tokens: await openTokens({ store: history.store, onError: () => {}, now }),
      headerAuth: null,
      oidc: null,
      publicUrl,
      trustedProxies: ['127.0.0.1'],
      keys: { current: () => key, all: () => [key] },
      endings: [],
      saveRevocation: () => {},
      checkIntervalMs: 1000,
      now,
    }),
    history,
    hosts: ['board.example'],
    log: pino({ level: 'warn' }, { write: (line: string) => warnings.push(line) }),
  });
  onTestFinished(async () => {
    await app.close();
    await history.store.close();
  });
  const port = await listen(app);
  return {
    app,
    warnings,
    logIn: (headers: Headers) => app.inject({ method: 'POST', url: '/api/session', headers, payload: LOGIN }),
    /** Resolves to the status of the handshake. */
    openSocket: (headers: Headers) =>
      new Promise<number | undefined>((resolve) => {
        const socket = new WebSocket(`ws://127.0.0.1:${port}/1.0/events`, { headers });
        const finish = (status: number | undefined): void => {
          resolve(status);
          socket.terminate();
        };
        socket.on('open', () => finish(101)).on('error', () => {});
        socket.on('unexpected-response', (_request, response) => finish(response.statusCode));
      }),
  };
}

describe.each<[string, Headers]>([
  ['a bare proxy_pass', { host: '127.0.0.1:8484' }],
  ["Debian's proxy_params", { host: 'board.example', 'x-forwarded-proto': 'https' }],
  ['a proxy that forwards neither the port nor the scheme', { host: 'board.example' }],
])('behind %s', (_title, forwarded) => {
  const fromPage = { ...forwarded, origin: PUBLIC };

  it('a page at publicUrl logs in with a Secure cookie, reads, opens a socket and logs out', async () => {
    const { app, logIn, openSocket } = await start(PUBLIC);
    const answer = await logIn(fromPage);
    expect(answer.headers['set-cookie']).toMatch(/^__Host-rollcall.*; Secure$/);
    const cookie = cookieOf(answer);
    const read = async () =>
      (await app.inject({ url: '/api/clusters', headers: { ...forwarded, cookie } })).statusCode;
    expect([await read(), await openSocket({ ...fromPage, cookie })]).toEqual([200, 101]);
    await app.inject({ method: 'DELETE', url: '/api/session', headers: { ...fromPage, cookie } });
    expect(await read()).toBe(401);
  });

  it('another site, another port and HTTP are refused', async () => {
    const { logIn, openSocket } = await start(PUBLIC);
    const cookie = cookieOf(await logIn(fromPage));
    for (const origin of [
      'https://other.example:8443',
      'https://board.example:8444',
      'https://board.example',
      'http://board.example:8443',
      'http://board.example',
    ]) {
      const headers = { ...forwarded, origin, cookie };
      expect([(await logIn(headers)).statusCode, await openSocket(headers)], origin).toEqual([403, 403]);
    }
  });

  it.each([null, 'https://board.example:9443'])(
    'the error and the log name the values that differ, with the publicUrl %s',
    async (publicUrl) => {
      const { logIn, warnings } = await start(publicUrl);
      await logIn(fromPage);
      const { code, message } = ApiError.parse((await logIn(fromPage)).json());
      expect([code, warnings.length]).toEqual(['other-origin', 1]);
      for (const text of [message, String(JSON.parse(warnings[0] ?? '').msg)])
        for (const part of [PUBLIC, `"${forwarded['host']}"`, publicUrl ?? 'publicUrl', 'reverse proxy'])
          expect(text).toContain(part);
    },
  );

  it('a report links to publicUrl', async () => {
    const { app, logIn } = await start(`${PUBLIC}/ops`);
    const cookie = cookieOf(await logIn(fromPage));
    const url = `/api/clusters/prod/export?from=${formatRfc3339(NOW_MS - 60_000)}&to=${formatRfc3339(NOW_MS)}`;
    const { body } = await app.inject({ url, headers: { ...forwarded, cookie } });
    expect(body).toContain(`${PUBLIC}/ops/clusters/prod/timeline`);
  });
});

it.each([
  ['http://board.example:8080', 'Serve HTTPS'],
  [PUBLIC, `Open "${PUBLIC}"`],
])('an HTTP page is told that its request came over HTTPS, with the publicUrl %s', async (publicUrl, fix) => {
  const { logIn } = await start(publicUrl);
  const origin = 'http://board.example:8080';
  const answer = await logIn({ host: 'board.example:8080', 'x-forwarded-proto': 'https', origin });
  const { message } = ApiError.parse(answer.json());
  expect(answer.statusCode).toBe(403);
  for (const part of [origin, 'plain HTTP', fix]) expect(message).toContain(part);
  expect(message).not.toContain('matches neither');
});

it('a tunnel past the reverse proxy still logs in over HTTP', async () => {
  const { app, logIn } = await start(PUBLIC);
  const host = 'localhost:9001';
  const answer = await logIn({ host, origin: `http://${host}` });
  expect(answer.headers['set-cookie']).not.toContain('Secure');
  const read = await app.inject({ url: '/api/clusters', headers: { host, cookie: cookieOf(answer) } });
  expect(read.statusCode).toBe(200);
});

it('without login, a page on plain HTTP at the public host name is not taken for HTTPS', () => {
  const { clientOf } = createOpenAuthenticator([], 'https://board.example');
  expect(clientOf({ headers: { host: 'board.example' }, socket: {} }).secure).toBe(false);
});

it('logs a refused socket', async () => {
  const { logIn, openSocket, warnings } = await start(null);
  const cookie = cookieOf(await logIn({ 'x-rollcall': '1' }));
  expect(await openSocket({ origin: PUBLIC, cookie })).toBe(403);
  expect(warnings).toEqual([expect.stringContaining(PUBLIC)]);
});

it('refused origins cannot flood the log', async () => {
  const { logIn, warnings } = await start(null);
  for (let port = 1; port <= 30; port += 1) await logIn({ origin: `http://other.example:${port}` });
  expect(warnings).toHaveLength(10);
});
