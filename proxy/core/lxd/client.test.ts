import { spawn } from 'node:child_process';
import type { TLSSocket } from 'node:tls';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type CertifiedKey, selfSigned } from '../util/self-signed.ts';
import { USER_AGENT } from '../util/version.ts';
import type { LxdClient } from './client.ts';
import type { PinnedIdentity } from './pinned-connector.ts';
import { connectAs } from './testing/connect.ts';
import { type RecordingServer, httpResponse, startHeldRelay, startTlsServer } from './testing/servers.ts';

const DEADLINE = { deadlineMs: 60_000 };
const OK = 'HTTP/1.1 200 OK\r\n';
const CHUNKED = `${OK}Transfer-Encoding: chunked\r\n\r\n`;

let server: CertifiedKey;
let clientCertificate: CertifiedKey;

beforeAll(async () => {
  const fromMs = Date.now();
  [server, clientCertificate] = await Promise.all([
    selfSigned({ commonName: 'root@test', usage: 'server', fromMs, years: 1 }),
    selfSigned({ commonName: 'rollcall', usage: 'client', fromMs, years: 1 }),
  ]);
});

const identity = (): PinnedIdentity => ({
  clientCertPem: clientCertificate.certPem,
  clientKeyPem: clientCertificate.keyPem,
  serverFingerprint: server.fingerprint,
});

const connect = (): LxdClient => connectAs(identity());

/**
 * Starts a server that responds to every request with these bytes, then closes the connection or leaves it
 * open.
 */
const startSaying = (bytes: string, then: 'ends' | 'stays' = 'stays'): Promise<RecordingServer> =>
  startTlsServer(server, (socket) => {
    if (then === 'ends') socket.end(bytes);
    else socket.write(bytes);
  });

describe('the User-Agent header', () => {
  it('identifies Rollcall and its version in a GET request', async () => {
    const recording = await startSaying(httpResponse('{}'));
    await connect().get(recording.origin, '/1.0', DEADLINE);
    expect(recording.received.join('')).toMatch(/^user-agent: Rollcall\/\d+\.\d+\.\d+\S*$/m);
  });

  it('is sent when opening the event socket', async () => {
    const recording = await startTlsServer(server, () => {});
    const { socket, end } = connect().openEvents(recording.origin, '/1.0/events');
    socket.addEventListener('error', () => {});
    onTestFinished(end);
    await expect.poll(() => recording.received.join('')).toContain(`\r\nuser-agent: ${USER_AGENT}\r\n`);
  });
});

describe('connections', () => {
  it('are reused for consecutive requests', async () => {
    const recording = await startSaying(httpResponse('{}'));
    const client = connect();
    for (let round = 0; round < 5; round++) await client.get(recording.origin, '/1.0', DEADLINE);
    expect(recording.received).toHaveLength(5);
    expect(recording.connections()).toBe(1);
  });

  it('are added while another request is pending', async () => {
    const recording = await startTlsServer(server, (socket, request) => {
      if (request > 1) socket.write(httpResponse('{}'));
    });
    const client = connect();
    const waiting = client.get(recording.origin, '/blocked', { deadlineMs: 1000 });
    await expect.poll(() => recording.received.length).toBe(1);
    expect((await client.get(recording.origin, '/1.0', DEADLINE)).ok).toBe(true);
    expect(await waiting).toMatchObject({ ok: false, error: { kind: 'timeout' } });
  });

  it('are replaced after a reset, and the request is retried', async () => {
    const recording = await startTlsServer(server, (socket, request) => {
      if (request === 1) socket.destroy();
      else socket.write(httpResponse('{"second":true}'));
    });
    const answer = await connect().get(recording.origin, '/1.0', DEADLINE);
    expect(answer.ok && answer.value.body.toString()).toBe('{"second":true}');
    expect(recording.connections()).toBe(2);
  });

  it('are not retried after a second reset', async () => {
    const recording = await startTlsServer(server, (socket) => void socket.destroy());
    expect(await connect().get(recording.origin, '/1.0', DEADLINE)).toMatchObject({
      ok: false,
      error: { kind: 'reset' },
    });
    expect(recording.received).toHaveLength(2);
  });

  it('are limited to nine, and queued requests use the first free one', async () => {
    const held: TLSSocket[] = [];
    const recording = await startTlsServer(server, (socket, request) => {
      if (request <= 9) held.push(socket);
      else socket.write(httpResponse('{}'));
    });
    const client = connect();
    const givingUp = new AbortController();
    const ask = (path: string, signal?: AbortSignal) =>
      client.get(recording.origin, path, { deadlineMs: 60_000, ...(signal && { signal }) });
    const first = Array.from({ length: 9 }, () => ask('/first'));
    const [givenUp, ...later] = [ask('/given-up', givingUp.signal), ask('/later'), ask('/last')];
    await vi.waitUntil(() => held.length === 9, 60_000);
    givingUp.abort();
    expect((await givenUp).ok).toBe(false);
    held.pop()?.write(httpResponse('{}'));
    expect(await Promise.all(later)).toMatchObject([{ ok: true }, { ok: true }]);
    expect(recording.received.slice(9).map((request) => request.split(' ')[1])).toEqual(['/later', '/last']);
    expect(recording.connections()).toBe(9);
    await client.close();
    expect((await Promise.all(first)).filter(({ ok }) => ok)).toHaveLength(1);
  });

  it('are replaced for a queued request when a running one is canceled', async () => {
    const recording = await startTlsServer(server, (socket, request) => {
      if (request > 9) socket.write(httpResponse('{}'));
    });
    const client = connect();
    const running = Array.from({ length: 9 }, () => new AbortController());
    for (const { signal } of running) void client.get(recording.origin, '/blocked', { ...DEADLINE, signal });
    const queued = client.get(recording.origin, '/1.0', DEADLINE);
    await vi.waitUntil(() => recording.received.length === 9, 60_000);
    running[0]?.abort();
    expect((await queued).ok).toBe(true);
  });

  it.each([
    ['says that it closes', httpResponse('1', 'Connection: close\r\n')],
    ['uses HTTP/1.0', 'HTTP/1.0 200 OK\r\nContent-Length: 1\r\n\r\n1'],
    ['answers twice', httpResponse('1') + httpResponse('"for nobody"')],
  ])('are not reused if the server %s', async (_what, bytes) => {
    const recording = await startSaying(bytes);
    const client = connect();
    for (const connections of [1, 2]) {
      const answer = await client.get(recording.origin, '/1.0', DEADLINE);
      expect(answer.ok && answer.value.body.toString()).toBe('1');
      expect(recording.connections()).toBe(connections);
    }
  });

  it('are closed when the server sends unsolicited data', async () => {
    const { promise: connected, resolve } = Promise.withResolvers<TLSSocket>();
    const { origin } = await startTlsServer(server, (socket) => {
      socket.write(httpResponse('{}'));
      resolve(socket);
    });
    await connect().get(origin, '/1.0', DEADLINE);
    const socket = await connected;
    socket.write(httpResponse('"unsolicited"'));
    await expect.poll(() => socket.destroyed).toBe(true);
  });

  it.each([
    { outcome: 'reused', idleMs: 24_000, connections: 1 },
    { outcome: 'closed', idleMs: 25_001, connections: 2 },
  ])('are $outcome after $idleMs ms without a request', async ({ idleMs, connections }) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const recording = await startSaying(httpResponse('{}'));
    const client = connect();
    await client.get(recording.origin, '/1.0', DEADLINE);

    vi.advanceTimersByTime(idleMs);

    expect((await client.get(recording.origin, '/1.0', DEADLINE)).ok).toBe(true);
    expect(recording.connections()).toBe(connections);
  });

  it('are not opened to an invalid address', async () => {
    expect(await connect().get('https://[fe80::1%eth0]:8443', '/1.0', DEADLINE)).toMatchObject({
      error: {
        kind: 'unreachable',
        message: '"https://[fe80::1%eth0]:8443" is not a usable address',
      },
    });
  });

  it('are unusable after the client is closed', async () => {
    const recording = await startSaying(httpResponse('{}'));
    const client = connect();
    await client.get(recording.origin, '/1.0', DEADLINE);
    await client.close();
    expect((await client.get(recording.origin, '/1.0', DEADLINE)).ok).toBe(false);
    expect(recording.received).toHaveLength(1);
  });
});

describe('a request', () => {
  it('uses GET with the path unchanged', async () => {
    const recording = await startSaying(httpResponse('{}'));
    await connect().get(recording.origin, '/1.0/cluster/members?recursion=1', DEADLINE);
    expect(recording.received[0]).toMatch(/^GET \/1\.0\/cluster\/members\?recursion=1 HTTP\/1\.1\r\n/);
  });

  it('has a UTF-8 body, its length in bytes and If-Match', async () => {
    const recording = await startSaying(httpResponse('{}'));
    await connect().send(recording.origin, 'PUT', '/1.0/a', { name: 'ž€' }, '"e"');
    expect(Buffer.from(recording.received.join(''), 'latin1').toString()).toBe(
      `PUT /1.0/a HTTP/1.1\r\nhost: ${new URL(recording.origin).host}\r\nconnection: keep-alive\r\n` +
        `user-agent: ${USER_AGENT}\r\ncontent-type: application/json\r\n` +
        'if-match: "e"\r\ncontent-length: 16\r\n\r\n{"name":"ž€"}',
    );
  });

  it.each([
    ['/1.0 HTTP/1.1\r\nx: y', null],
    ['/1.0\n', null],
    // Truncated to one byte, this character is a line feed.
    ['/1.0\u010a', null],
    ['https://elsewhere/1.0', null],
    ['/1.0', 'a\r\nx: y'],
  ])('is not sent with the path %j and the etag %j', async (path, etag) => {
    const recording = await startSaying(httpResponse('{}'));
    expect((await connect().send(recording.origin, 'PUT', path, null, etag)).ok).toBe(false);
    expect(recording.connections()).toBe(0);
  });
});

describe('a write', () => {
  it.each(['POST', 'PUT', 'PATCH', 'DELETE'] as const)(
    'with %s is not repeated if a reused connection closes',
    async (method) => {
      const recording = await startTlsServer(server, (socket, request) => {
        if (request === 2) socket.destroy();
        else socket.write(httpResponse('{}'));
      });
      const client = connect();
      await client.get(recording.origin, '/1.0', DEADLINE);
      expect(await client.send(recording.origin, method, '/1.0')).toMatchObject({ error: { kind: 'reset' } });
      await client.get(recording.origin, '/1.0', DEADLINE);
      expect(recording.received.map((request) => request.split(' ')[0])).toEqual(['GET', method, 'GET']);
    },
  );

  it('uses a new connection if the server has closed the idle one', async () => {
    const { promise: closed, resolve } = Promise.withResolvers<boolean>();
    const { origin } = await startTlsServer(server, (socket) => {
      socket.once('close', resolve).end(httpResponse('{}'));
    });
    const client = connect();
    await client.get(origin, '/1.0', DEADLINE);
    await closed;
    expect((await client.send(origin, 'POST', '/1.0')).ok).toBe(true);
  });

  it('is not sent if the connection opens after its deadline', async () => {
    const recording = await startSaying(httpResponse('{}'));
    const relay = await startHeldRelay(recording.origin);
    const client = connect();
    expect(await client.send(relay.origin, 'POST', '/1.0', null, null, 20)).toMatchObject({
      error: { kind: 'timeout' },
    });
    relay.release();
    await vi.waitUntil(() => client.serverNotAfterMs() !== null, 60_000);
    await client.get(relay.origin, '/1.0', DEADLINE);
    expect(recording.received.map((request) => request.split(' ')[0])).toEqual(['GET']);
  });

  it('with a long timeout does not keep the process alive', async () => {
    const recording = await startTlsServer(server, () => {});
    // Test files share this process. The child's standard input keeps it alive until the request has arrived.
    const script = `
      import { createLxdClient } from './client.ts';
      const client = createLxdClient(${JSON.stringify(identity())}, { connectTimeoutMs: 60_000 });
      client.send('${recording.origin}', 'DELETE', '/1.0', null, null, 600_000);
      process.stdin.resume();`;
    const child = spawn(process.execPath, ['--input-type=module', '--eval', script], {
      cwd: import.meta.dirname,
      stdio: ['pipe', 'inherit', 'inherit'],
    });
    onTestFinished(() => void child.kill());
    await expect.poll(() => recording.received).toHaveLength(1);
    child.stdin.end();
    await expect.poll(() => child.exitCode).toBe(0);
  });
});

describe('a response', () => {
  it('includes the status, content type, ETag and duration', async () => {
    const { origin } = await startSaying(
      'HTTP/1.1 404 Not Found\r\nContent-Type: application/json\r\nETag: "abc"\r\nContent-Length: 2\r\n\r\n{}',
    );
    const answer = await connect().get(origin, '/1.0/nosuch', DEADLINE);
    expect(answer).toMatchObject({
      ok: true,
      value: { status: 404, contentType: 'application/json', etag: '"abc"', body: Buffer.from('{}') },
    });
    expect(answer.ok && answer.value.ms).toBeGreaterThan(0);
  });

  it('may omit the content type and ETag', async () => {
    const { origin } = await startSaying('HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n');
    expect(await connect().get(origin, '/1.0', DEADLINE)).toMatchObject({
      ok: true,
      value: { status: 200, contentType: '', etag: null },
    });
  });

  it('may be terminated by closing the connection', async () => {
    const { origin } = await startSaying('HTTP/1.1 200 OK\r\n\r\n{}', 'ends');
    const answer = await connect().get(origin, '/1.0', DEADLINE);
    expect(answer.ok && answer.value.body.toString()).toBe('{}');
  });

  it('stays intact when others arrive concurrently', async () => {
    const bodies = ['a', 'b', 'c'].map((letter) => letter.repeat(300_000));
    const servers = await Promise.all(bodies.map((body) => startSaying(httpResponse(body))));
    const client = connect();
    const answers = await Promise.all(servers.map(({ origin }) => client.get(origin, '/1.0', DEADLINE)));
    expect(answers.map((answer) => answer.ok && answer.value.body.toString())).toEqual(bodies);
  });

  it('may be chunked', async () => {
    const { origin } = await startSaying(
      'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{"a":\r\n2\r\n1}\r\n0\r\n\r\n',
    );
    const answer = await connect().get(origin, '/1.0', DEADLINE);
    expect(answer.ok && answer.value.body.toString()).toBe('{"a":1}');
  });

  it.each([
    ['has chunk extensions and trailers', `${CHUNKED}1;x=1\r\na\r\n0\r\nSum: 1\r\n\r\n`, 200, 'a'],
    ['follows 103 Early Hints', `HTTP/1.1 103 Early\r\nETag: x\r\n\r\n${httpResponse('a')}`, 200, 'a'],
    ['has no content', 'HTTP/1.1 204\r\n\r\n', 204, ''],
  ])('is complete when it %s', async (_how, bytes, status, body) => {
    const { origin } = await startSaying(bytes);
    expect(await connect().get(origin, '/1.0', DEADLINE)).toMatchObject({
      value: { status, etag: null, body: Buffer.from(body) },
    });
  });

  it.each([
    ['in the headers', `${OK}Content-Le`],
    ['before its announced length', `${OK}Content-Length: 100\r\n\r\n{"a":`],
    [
      'before its announced length, without keep-alive',
      `${OK}Connection: close\r\nContent-Length: 9\r\n\r\n1`,
    ],
    ['between chunks', `${CHUNKED}5\r\n{"a":\r\n`],
    [
      'between chunks, without keep-alive',
      `${OK}Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n1\r\n`,
    ],
  ])('counts as a reset if it stops %s', async (_where, bytes) => {
    const { origin } = await startSaying(bytes, 'ends');
    expect(await connect().get(origin, '/1.0', DEADLINE)).toMatchObject({ error: { kind: 'reset' } });
  });

  it.each([
    ['another protocol', 'SSH-2.0-OpenSSH_9.2p1\r\n'],
    ['a status of two digits', 'HTTP/1.1 20 OK\r\n\r\n'],
    ['a status below 100', 'HTTP/1.1 099 Low\r\n\r\n'],
    ['the status 101', 'HTTP/1.1 101 Switching\r\n\r\n'],
    ['LF instead of CRLF', 'HTTP/1.1 200 OK\n\n'],
    ['a space after a header name', `${OK}Content-Length : 1\r\n\r\na`],
    ['a folded header', `${OK}A: b\r\n folded\r\n\r\n`],
    ['a control character in a header', `${OK}ETag: a\u0001b\r\n\r\n`],
    ['a negative length', `${OK}Content-Length: -1\r\n\r\n`],
    ['a length with an exponent', `${OK}Content-Length: 1e3\r\n\r\n`],
    ['two lengths', `${OK}Content-Length: 1\r\nContent-Length: 2\r\n\r\nab`],
    ['both a length and chunks', `${OK}Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n`],
    ['an invalid chunk size', `${CHUNKED}zz\r\n`],
    ['a chunk that exceeds its size', `${CHUNKED}1\r\nab\r\n`],
    ['an oversized header', `${OK}A: ${'a'.repeat(20_000)}`],
    ['too many headers', OK + 'Name: value\r\n'.repeat(4000)],
    ['too many trailers', `${CHUNKED}0\r\n${'Name: value\r\n'.repeat(4000)}`],
  ])('is malformed with %s', async (_what, bytes) => {
    const { origin } = await startSaying(bytes, 'ends');
    expect(await connect().get(origin, '/1.0', DEADLINE)).toMatchObject({ error: { kind: 'garbage' } });
  });

  it.each([
    ['switches protocols', 'HTTP/1.1 101 Switching\r\nConnection: upgrade\r\nUpgrade: a\r\n\r\n'],
    ['repeats 100 Continue', 'HTTP/1.1 100 Continue\r\n\r\n'.repeat(1000)],
  ])('is rejected if it %s', async (_what, bytes) => {
    const { origin } = await startSaying(bytes, 'ends');
    expect((await connect().get(origin, '/1.0', DEADLINE)).ok).toBe(false);
  });

  it.each([
    ['Content-Length', httpResponse('abc')],
    ['chunks', `${CHUNKED}2\r\nab\r\n1\r\nc\r\n0\r\n\r\n`],
    ['Connection: close', httpResponse('abc', 'Connection: close\r\n')],
    ['no length', `${OK}\r\nabc`],
  ])('with %s may reach the size limit, but not exceed it', async (_what, bytes) => {
    const { origin } = await startSaying(bytes, 'ends');
    const get = (maxBytes: number) => connect().get(origin, '/1.0', { ...DEADLINE, maxBytes });
    expect(await get(3)).toMatchObject({ ok: true });
    expect(await get(2)).toMatchObject({ error: { kind: 'garbage' } });
  });

  it('is rejected before 64 MiB if it never ends', async () => {
    const piece = Buffer.alloc(2 ** 20, 'x');
    let sentBytes = 0;
    const { origin } = await startTlsServer(server, (socket) => {
      socket.write('HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n"');
      const pour = (): void => {
        while (!socket.destroyed) {
          sentBytes += piece.length;
          if (!socket.write(piece)) return;
        }
      };
      socket.on('drain', pour);
      pour();
    });
    const answer = await connect().get(origin, '/1.0', DEADLINE);
    expect(answer).toMatchObject({ ok: false, error: { kind: 'garbage' } });
    expect(sentBytes).toBeLessThan(64 * 2 ** 20);
  });
});
