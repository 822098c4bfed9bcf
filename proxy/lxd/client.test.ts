import type { TLSSocket } from 'node:tls';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type CertifiedKey, selfSigned } from '../util/self-signed.ts';
import { USER_AGENT } from '../util/version.ts';
import type { LxdClient } from './client.ts';
import { connectAs } from './testing/connect.ts';
import { type RecordingServer, httpResponse, startTlsServer } from './testing/servers.ts';

const DEADLINE = { deadlineMs: 60_000 };

let server: CertifiedKey;
let clientCertificate: CertifiedKey;

beforeAll(async () => {
  const fromMs = Date.now();
  [server, clientCertificate] = await Promise.all([
    selfSigned({ commonName: 'root@test', usage: 'server', fromMs, years: 1 }),
    selfSigned({ commonName: 'rollcall', usage: 'client', fromMs, years: 1 }),
  ]);
});

const connect = (): LxdClient =>
  connectAs({
    clientCertPem: clientCertificate.certPem,
    clientKeyPem: clientCertificate.keyPem,
    serverFingerprint: server.fingerprint,
  });

/**
 * Starts a server that responds to every request with these bytes, then closes the connection or leaves it
 * open.
 */
const startSaying = (bytes: string, then: 'ends' | 'stays' = 'stays'): Promise<RecordingServer> =>
  startTlsServer(server, (socket) => void (then === 'ends' ? socket.end(bytes) : socket.write(bytes)));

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

  it.each([
    ['says that it closes', httpResponse('1', 'Connection: close\r\n')],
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

    const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + idleMs);
    vi.advanceTimersByTime(idleMs);
    now.mockRestore();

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
      `PUT /1.0/a HTTP/1.1\r\nhost: ${new URL(recording.origin).host}\r\nuser-agent: ${USER_AGENT}\r\n` +
        'content-type: application/json\r\n' +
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
    [
      'stops before its announced length',
      'HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{"a":',
      ['reset', 'garbage'],
    ],
    [
      'stops between chunks',
      'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{"a":\r\n',
      ['reset', 'garbage'],
    ],
    ['invalid HTTP response', 'SSH-2.0-OpenSSH_9.2p1\r\n', ['garbage']],
    ['has an invalid chunk size', 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n', ['garbage']],
  ])('is rejected if malformed: %s', async (_why, bytes, kinds) => {
    const { origin } = await startSaying(bytes, 'ends');
    const answer = await connect().get(origin, '/1.0', DEADLINE);
    expect(answer.ok ? 'ok' : kinds).toContain(answer.ok ? '' : answer.error.kind);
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
