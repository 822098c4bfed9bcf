import { createServer } from 'node:http';
import { connect, createServer as createTcpServer } from 'node:net';
import { describe, expect, it, vi } from 'vitest';
import { explainConnectionError } from '#core/outbound/connection-errors.ts';
import { findProxy } from '#core/outbound/forward-proxy.ts';
import { testChannel } from '#testing/alert-channel.ts';
import { listen, startReceiver } from '#testing/http-receiver.ts';
import { pingUrl } from '../send.ts';
import { certificateFor, deliver } from '../testing/delivery.ts';

const pair = await certificateFor('127.0.0.1');
const reasonOf = async (url: string, caPem: string | null = null, timeoutMs?: number): Promise<string> => {
  const error = await deliver(testChannel('webhook', `${url}/SECRET`, { caPem }), undefined, timeoutMs);
  expect(error?.reason ?? '').not.toContain('SECRET');
  return error?.reason ?? 'delivered';
};
async function closedPort(): Promise<number> {
  const server = createTcpServer();
  const port = await listen(server);
  server.close();
  return port;
}

it.each([
  [{ login: { user: 'me', password: 'p/ss' } }, `Basic ${btoa('me:p/ss')}`],
  [{ token: 'tk_1' }, 'Bearer tk_1'],
])('authenticates with %j', async (credentials, authorization) => {
  const { url, requests } = await startReceiver();
  await deliver(testChannel('ntfy', `${url}/ops`, credentials));
  expect(requests).toMatchObject([{ headers: { authorization } }]);
});

it.each([
  [302, false, /redirects/],
  [400, true, /rejected the message/],
  [401, false, /authentication/],
  [404, false, /check the URL/],
  [410, true, /archived/],
  [413, true, /rejected the message/],
  [429, false, /rate limit/],
  [503, false, /unavailable/],
])('explains status %i without quoting the response', async (status, permanent, reason) => {
  const { url } = await startReceiver(({ path }) => ({ status, json: { error: path } }));
  const error = await deliver(testChannel('slack', `${url}/SECRET`));
  const suspect = [302, 404, 503].includes(status) ? 'message' : undefined;
  expect(error).toEqual({ permanent, waitMs: null, reason: expect.stringMatching(reason), suspect });
  expect(error?.reason).not.toContain('SECRET');
});

it.each([
  ['2.5', 2500],
  ['Fri, 01 Jan 2100 00:00:00 GMT', 3_600_000],
  ['soon', null],
])('reads Retry-After: %s', async (header, waitMs) => {
  const { url } = await startReceiver(() => ({ status: 429, headers: { 'retry-after': header } }));
  expect(await deliver(testChannel('slack', url))).toMatchObject({ waitMs });
});

describe('connection errors', () => {
  it('names a failed DNS lookup', () => {
    expect(explainConnectionError('ENOTFOUND', 'chat.example', 'https:')).toMatch(
      /DNS lookup of chat.example/,
    );
  });

  it('names a refused connection and a timeout', async () => {
    expect(await reasonOf(`http://127.0.0.1:${await closedPort()}`)).toMatch(/refused the connection/);
    expect(await reasonOf(`http://127.0.0.1:${await listen(createTcpServer())}`, null, 50)).toMatch(
      /timed out/,
    );
  });

  it('suspects the message only if the receiver took the request', async () => {
    const suspectOf = async (port: number) =>
      (await deliver(testChannel('webhook', `http://127.0.0.1:${port}`)))?.suspect;
    const crashing = createTcpServer((socket) => socket.once('data', () => socket.destroy()));
    expect(await suspectOf(await listen(crashing))).toBe('message');
    expect(await suspectOf(await closedPort())).toBeUndefined();
  });

  it('trusts a private CA only for its channel', async () => {
    const { url } = await startReceiver(undefined, pair);
    expect(await reasonOf(url, pair.cert)).toBe('delivered');
    expect(await reasonOf(url)).toMatch(/self-signed.*ca/);
  });

  it.each([
    ['127.0.0.2', 1, /another name/],
    ['127.0.0.1', -1, /expired/],
  ])('names the problem of a certificate for %s that is valid for %i days', async (address, days, reason) => {
    const other = await certificateFor(address, days);
    expect(await reasonOf((await startReceiver(undefined, other)).url, other.cert)).toMatch(reason);
  });

  it('names the wrong TLS mode', async () => {
    const [plain, secure] = [await startReceiver(), await startReceiver(undefined, pair)];
    expect(await reasonOf(`https://127.0.0.1:${plain.port}`)).toContain('start the URL with http://');
    expect(await reasonOf(`http://127.0.0.1:${secure.port}`)).toContain('start the URL with https://');
  });
});

describe('forward proxy', () => {
  /** Connects every tunnel to `targetPort`, or rejects it with `status`. */
  async function startTunnel(targetPort: number, status = 200): Promise<{ host: string; logins: unknown[] }> {
    const logins: unknown[] = [];
    const server = createServer().on('connect', ({ headers }, client) => {
      logins.push(headers['proxy-authorization']);
      client.write(`HTTP/1.1 ${status} Status\r\n\r\n`);
      if (status !== 200) client.end();
      else client.pipe(connect(targetPort, '127.0.0.1').on('error', () => {})).pipe(client);
    });
    return { host: `127.0.0.1:${await listen(server)}`, logins };
  }

  it('tunnels HTTPS with the login of the proxy and the CA of the channel', async () => {
    const { url, port } = await startReceiver(undefined, pair);
    const { host, logins } = await startTunnel(port);
    vi.stubEnv('https_proxy', `http://me:p/ss@${host}`);
    expect(await reasonOf(url, pair.cert)).toBe('delivered');
    vi.stubEnv('no_proxy', '127.0.0.0/8');
    expect(await reasonOf(url, pair.cert)).toBe('delivered');
    expect(logins).toEqual([`Basic ${btoa('me:p/ss')}`]);
  });

  it('forwards the heartbeat', async () => {
    const [target, proxy] = [await startReceiver(), await startReceiver()];
    vi.stubEnv('http_proxy', proxy.url);
    await pingUrl(`${target.url}/ping`);
    expect(proxy.requests).toMatchObject([{ method: 'GET', path: `${target.url}/ping` }]);
    expect(target.requests).toEqual([]);
  });

  it.each([
    [407, /proxy .* requires authentication/],
    [403, /proxy .* did not connect .*403.*NO_PROXY/],
  ])('names a proxy that responds with %i', async (status, reason) => {
    const { url, port } = await startReceiver(undefined, pair);
    vi.stubEnv('https_proxy', `http://me:SECRET@${(await startTunnel(port, status)).host}`);
    expect(await reasonOf(url)).toMatch(reason);
  });

  it('names a proxy that is down, unresponsive or invalid', async () => {
    const { url } = await startReceiver(undefined, pair);
    vi.stubEnv('https_proxy', `127.0.0.1:${await closedPort()}`);
    expect(await reasonOf(url)).toMatch(/^the proxy .* refused the connection/);
    vi.stubEnv('https_proxy', `127.0.0.1:${await listen(createTcpServer())}`);
    expect(await reasonOf(url, null, 50)).toMatch(/through the proxy .* timed out/);
    vi.stubEnv('https_proxy', 'ftp://me:SECRET@127.0.0.1');
    expect(await reasonOf(url)).toMatch(/is not the URL of an HTTP proxy/);
  });

  it.each([
    ['*', 'https://a.example', true],
    ['b.example, .A.example', 'https://x.a.example', true],
    ['a.example', 'https://nota.example', false],
    ['a.example:443', 'https://a.example', true],
    ['a.example:8443', 'https://a.example', false],
    ['10.0.0.0/8', 'https://10.1.2.3', true],
    ['10.0.0.0/99', 'https://10.1.2.3', false],
    ['::1', 'https://[::1]:9093', true],
    ['', 'http://a.example', true],
  ])('with HTTPS_PROXY and NO_PROXY=%s, connects directly to %s: %s', (NO_PROXY, url, isDirect) => {
    const proxy = findProxy(new URL(url), { HTTPS_PROXY: 'proxy.example:3128', NO_PROXY });
    expect(proxy).toEqual({ ok: true, value: isDirect ? null : expect.anything() });
  });
});
