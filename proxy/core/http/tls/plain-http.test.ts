import { once } from 'node:events';
import { type Socket, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS } from '#core/domain/time.ts';
import { listen, makeApp } from '#testing/app.ts';
import { exchange } from '#testing/raw-http.ts';
import { createPlainHttpHandler } from './plain-http.ts';
import { createTlsServer } from './server.ts';
import { makeTlsPair } from './testing/pairs.ts';

const HOST = 'rollcall.example.org:8484';
const warn = vi.fn<() => void>();
let nowMs = 0;
const handler = createPlainHttpHandler(
  { hosts: new Set(['rollcall.example.org']), root: '/base' },
  { log: { warn }, now: () => nowMs },
);
const app = await makeApp({ tls: createTlsServer(await makeTlsPair(), handler) });
const port = await listen(app);
afterAll(() => app.close());

const page = (path: string, host = HOST, ...headers: string[]): string =>
  [`GET ${path} HTTP/1.1`, `Host: ${host}`, 'Accept: text/html,*/*', ...headers, '\r\n'].join('\r\n');
const NAVIGATE = 'Sec-Fetch-Mode: navigate';

it.each([
  [HOST, '/'],
  [HOST, '/base/wall/a%20b?rotate=30s&zone=Europe/Berlin'],
  [HOST, '//other.example/wall'],
  ['192.0.2.1:443', '/wall'],
  ['[2001:db8::1]:8484', '/docs/metrics'],
])('redirects %s%s temporarily, and changes only the scheme', async (host, path) => {
  const [response] = await exchange(port, page(path, host));
  expect(response?.status).toBe(307);
  expect(response?.headers.get('location')).toBe(`https://${host}${path}`);
  expect(response?.headers.get('cache-control')).toBe('no-store');
});

it.each(['localhost', '127.0.0.1', '[::1]'])('redirects a browser on %s', async (name) => {
  expect(await exchange(port, page('/', `${name}:${port}`, NAVIGATE))).toMatchObject([{ status: 307 }]);
});

it.each([
  ...['/api/clusters', '/1.0', '/lxd/prod/1.0', '/metrics', '/healthz', '/readyz?a=1']
    .flatMap((path) => [path, `/base${path}`])
    .map((path): [string, string] => [path, page(path)]),
  ['a write', page('/login').replace('GET', 'POST')],
  ['a write that waits to send its body', page('/', HOST, 'Expect: 100-continue').replace('GET', 'PUT')],
  ['a WebSocket', page('/1.0/events', HOST, 'Connection: Upgrade', 'Upgrade: websocket')],
  ['a program', page('/').replace('text/html,', '')],
  ['an unknown host', page('/', 'other.example:8484')],
  ['a host with a user name', page('/', `${HOST}@other.example:8484`)],
  ['an invalid port', page('/', 'localhost:99999')],
  ['two hosts', page('/', HOST, 'Host: other.example')],
  ['an absolute URL', page('http://other.example/')],
  ['a malformed request', 'HELLO\r\n\r\n'],
])('returns the error for %s', async (_name, request) => {
  expect(await exchange(port, request)).toMatchObject([
    { status: 400, body: expect.stringContaining('plain-http') },
  ]);
});

it.each([
  ['a proxy that adds a header', page('/', HOST, 'X-Forwarded-Proto: https')],
  ['a proxy that uses HTTP/1.0', page('/').replace('1.1', '1.0')],
  ['a proxy on the default port', page('/', 'rollcall.example.org')],
  ['a proxy that only removes TLS', page('/', `rollcall.example.org:${port}`, NAVIGATE)],
  ['a local proxy that only removes TLS', page('/', 'localhost:444', NAVIGATE)],
  ['a proxy with an unknown host', page('/', 'other.example')],
])('explains the upstream on a page for %s', async (_name, request) => {
  const [response] = await exchange(port, request);
  expect(response).toMatchObject({ status: 400, body: expect.stringMatching(/upstream.*<code>tls</s) });
  expect(response?.headers.get('content-type')).toContain('text/html');
});

it.each([
  ['a token', page('/1.0', HOST, 'X-Forwarded-Proto: https', 'Authorization: Bearer token')],
  ['a health check', 'OPTIONS * HTTP/1.0\r\n\r\n'],
])('explains the upstream in JSON for %s from a proxy', async (_name, request) => {
  const [response] = await exchange(port, request);
  expect(response?.status).toBe(400);
  expect(JSON.parse(response?.body ?? '')).toMatchObject({
    code: 'plain-http',
    remedy: expect.stringContaining('upstream'),
  });
});

it('logs a proxy once an hour, and a direct client never', async () => {
  const proxied = page('/', HOST, 'Via: 1.1 proxy');
  const linesAfter = async (ms: number, request: string): Promise<number> => {
    warn.mockClear();
    nowMs += ms;
    await exchange(port, request);
    return warn.mock.calls.length;
  };
  expect(await linesAfter(HOUR_MS, page('/api/clusters'))).toBe(0);
  expect(await linesAfter(0, proxied)).toBe(1);
  expect(await linesAfter(HOUR_MS - 1, proxied)).toBe(0);
  expect(await linesAfter(1, proxied)).toBe(1);
});

it('responds once to pipelined requests', async () => {
  expect(await exchange(port, page('/') + page('/api/clusters'))).toMatchObject([{ status: 307 }]);
});

/** Resolves when the server has received the bytes. */
async function beginRequest(bytes: string): Promise<Socket> {
  const client = connect(port, '127.0.0.1');
  const [accepted] = await once(app.server, 'connection');
  client.write(bytes);
  await once(accepted, 'data');
  return client;
}

it('waits for headers that arrive in parts', async () => {
  const client = await beginRequest(page('/').slice(0, 25));
  client.write(page('/').slice(25));
  expect(await text(client)).toContain(`location: https://${HOST}/\r\n`);
});

it('closes a connection whose headers never end', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const client = await beginRequest('GET /');
  vi.advanceTimersByTime(10_000);
  expect(await text(client)).toBe('');
});
