import { once } from 'node:events';
import { get } from 'node:https';
import { type Socket, connect as connectPlain } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import { LIFECYCLE_FRAME } from '#core/lxd/redact/testing/frames.ts';
import { listen, makeApp } from '#testing/app.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { exchange } from '#testing/raw-http.ts';
import { createPlainHttpHandler } from './plain-http.ts';
import { type TlsServer, createTlsServer } from './server.ts';
import { fetchServerFingerprint, connectTls } from './testing/handshake.ts';
import { makeTlsPair } from './testing/pairs.ts';

const [old, renewed] = await Promise.all([makeTlsPair(), makeTlsPair()]);
const fingerprint = ({ certificate }: typeof old): string => certificate.fingerprint256;

let front: TlsServer;
let app: FastifyInstance;
let port: number;
const clusters = createTestClusters([snapshotOf()]);

beforeEach(async () => {
  front = createTlsServer(
    old,
    createPlainHttpHandler({ hosts: new Set(), root: '' }, { log: { warn() {} }, now: Date.now }),
  );
  app = await makeApp({ tls: front, hosts: old.names, clusters, beatMs: 50 });
  port = await listen(app);
});
afterEach(() => app.close());

type Answer = { status: number | undefined; headers: NodeJS.Dict<string | string[]>; body: string };

function ask(path: string, host = 'rollcall.example.org'): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const options = { port, host: '127.0.0.1', rejectUnauthorized: false, headers: { host }, agent: false };
    get({ ...options, path }, (response) => {
      let body = '';
      response.setEncoding('utf8').on('data', (text: string) => (body += text));
      response.on('end', () => resolve({ status: response.statusCode, headers: response.headers, body }));
    }).on('error', reject);
  });
}

/** Returns a getter for the text received so far. */
function heardOn(socket: Socket): () => string {
  let text = '';
  socket.setEncoding('utf8').on('data', (more: string) => (text += more));
  return () => text;
}

describe('a TLS server', () => {
  it('reports an HTTPS origin and serves the API', async () => {
    expect(app.listeningOrigin).toBe(`https://127.0.0.1:${port}`);
    const answer = await ask('/api/clusters');
    expect(answer.status).toBe(200);
    expect(JSON.parse(answer.body)).toMatchObject({ clusters: [{ key: 'prod' }] });
  });

  it('has the same timeouts and limits as an HTTP server', async () => {
    const plain = await makeApp();
    const { requestTimeout, headersTimeout, keepAliveTimeout, maxConnections } = plain.server;
    expect(app.server).toMatchObject({ requestTimeout, headersTimeout, keepAliveTimeout, maxConnections });
    expect(requestTimeout).toBe(30_000);
    await plain.close();
  });

  it('sends the HSTS header, except for localhost', async () => {
    for (const path of ['/api/clusters', '/nowhere', '/healthz', '/1.0/nope']) {
      const { headers } = await ask(path);
      expect(headers['strict-transport-security']).toBe('max-age=31536000');
    }
    for (const host of ['localhost', `localhost:${port}`, 'a.localhost']) {
      const { status, headers } = await ask('/api/clusters', host);
      expect([status, headers['strict-transport-security']]).toEqual([200, undefined]);
    }
  });

  it('sends no HSTS header if TLS is off', async () => {
    const plain = await makeApp();
    expect((await plain.inject('/api/clusters')).headers).not.toHaveProperty('strict-transport-security');
    await plain.close();
  });

  it('accepts TLS 1.2 and 1.3, and nothing older', async () => {
    for (const version of ['TLSv1.2', 'TLSv1.3'] as const) {
      const socket = await connectTls(port, { minVersion: version, maxVersion: version });
      expect(socket.getProtocol()).toBe(version);
      socket.destroy();
    }
    // OpenSSL offers old protocol versions only at security level 0.
    const oldest = { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' } as const;
    await expect(connectTls(port, oldest)).rejects.toMatchObject({
      code: 'ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION',
    });
  });

  it('rejects a WebSocket from an HTTP origin', async () => {
    const from = (origin: string): Promise<string> => {
      const options = { rejectUnauthorized: false, origin };
      const socket = new WebSocket(`wss://127.0.0.1:${port}/1.0/events`, options);
      const { promise, resolve } = Promise.withResolvers<string>();
      socket.on('open', () => resolve('open'));
      socket.on('error', ({ message }) => resolve(message));
      return promise.finally(() => socket.terminate());
    };
    expect(await from(`https://127.0.0.1:${port}`)).toBe('open');
    expect(await from(`http://127.0.0.1:${port}`)).toContain('403');
  });

  it('negotiates HTTP/1.1', async () => {
    const socket = await connectTls(port, { ALPNProtocols: ['h2', 'http/1.1'] });
    expect(socket.alpnProtocol).toBe('http/1.1');
    socket.destroy();
  });

  it('returns an explanatory 400 to plain HTTP requests', async () => {
    for (const request of [
      'GET / HTTP/1.1\r\nHost: localhost:8484\r\n\r\n',
      'OPTIONS * HTTP/1.1\r\n\r\n',
      `POST /api HTTP/1.1\r\nHost: x:8484\r\nContent-Length: 100000\r\n\r\n${'x'.repeat(100_000)}`,
    ]) {
      const answers = await exchange(port, request);
      expect(answers).toHaveLength(1);
      expect(answers[0]).toMatchObject({ status: 400 });
      expect(JSON.parse(answers[0]?.body ?? '')).toEqual({
        code: 'plain-http',
        message: 'This port requires HTTPS, but the request used HTTP.',
        remedy: 'Use https:// in the URL.',
      });
      expect(answers[0]?.headers.get('strict-transport-security')).toBeUndefined();
    }
  });

  it('drops connections that are neither TLS nor HTTP, and keeps serving', async () => {
    for (const garbage of ['\0\0\0\0', 'garbage\r\n\r\n', '\x16\x03\x01\xff\xff', '\x80\x2e\x01\x03\x01']) {
      const socket = connectPlain(port, '127.0.0.1', () => socket.end(garbage, 'latin1'));
      const heard = heardOn(socket);
      await closed(socket);
      expect(heard()).not.toContain('HTTP');
    }
    expect((await ask('/healthz')).status).toBe(200);
  });

  it('accepts a handshake that arrives byte by byte', async () => {
    const relay = connectPlain(port, '127.0.0.1');
    relay.setNoDelay(true);
    const write = relay.write.bind(relay);
    let first = true;
    relay.write = (bytes: Uint8Array, ...rest: never[]) => {
      if (!first) return write(bytes, ...rest);
      first = false;
      for (const byte of bytes.slice(0, 20)) write(Uint8Array.of(byte));
      return write(bytes.slice(20), ...rest);
    };
    const socket = await connectTls(port, { socket: relay });
    expect(socket.getPeerCertificate().fingerprint256).toBe(fingerprint(old));
    socket.destroy();
  });
});

describe('a renewed certificate', () => {
  it('is presented in every new handshake, regardless of SNI', async () => {
    const ways = [{}, { servername: 'rollcall.example.org' }, { servername: 'other.example.org' }];
    for (const way of ways) expect(await fetchServerFingerprint(port, way)).toBe(fingerprint(old));
    front.setCertificate(renewed);
    for (const way of ways) expect(await fetchServerFingerprint(port, way)).toBe(fingerprint(renewed));
    expect((await ask('/healthz')).status).toBe(200);
    const oldest = { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' } as const;
    await expect(connectTls(port, oldest)).rejects.toThrow(/protocol version/);
  });

  it('is presented to clients that try to resume an old session', async () => {
    for (const version of ['TLSv1.2', 'TLSv1.3'] as const) {
      front.setCertificate(old);
      const only = { minVersion: version, maxVersion: version };
      const first = await connectTls(port, only);
      const session = await sessionOf(first);
      first.destroy();
      const again = await connectTls(port, { ...only, session });
      expect(again.isSessionReused()).toBe(true);
      again.destroy();
      front.setCertificate(renewed);
      const after = await connectTls(port, { ...only, session });
      expect(after.isSessionReused()).toBe(false);
      expect(after.getPeerCertificate().fingerprint256).toBe(fingerprint(renewed));
      after.destroy();
    }
  });

  it('does not interrupt streams, event sockets or keep-alive connections', async () => {
    const request = (path: string, more = ''): string =>
      `GET ${path} HTTP/1.1\r\nHost: rollcall.example.org\r\n${more}\r\n`;
    const stream = await connectTls(port);
    const heard = heardOn(stream);
    stream.write(request('/api/stream?cluster=prod'));
    await expect.poll(heard).toContain('event: view');
    expect(heard()).toContain('strict-transport-security: max-age=31536000\r\n');
    const kept = await connectTls(port);
    const answers = heardOn(kept);
    kept.write(request('/healthz'));
    await expect.poll(answers).toContain('{"status":"ok"}');
    const events = new WebSocket(`wss://127.0.0.1:${port}/1.0/events?type=lifecycle`, {
      rejectUnauthorized: false,
      origin: `https://127.0.0.1:${port}`,
    });
    const told: string[] = [];
    events.on('message', (data: Buffer) => told.push(data.toString()));
    await once(events, 'open');

    front.setCertificate(renewed);

    const before = heard().length;
    await expect.poll(() => heard().slice(before)).toContain('event: beat');
    kept.write(request('/1.0/nope'));
    await expect.poll(answers).toContain('404 Not Found');
    clusters.events('prod').publish(LIFECYCLE_FRAME);
    await expect.poll(() => told.join()).toContain('lifecycle');
    for (const socket of [stream, kept]) {
      expect(socket.destroyed).toBe(false);
      socket.destroy();
    }
    events.terminate();
  });
});

it('closes despite idle connections and unfinished handshakes', async () => {
  const silent = connectPlain(port, '127.0.0.1');
  const halfway = connectPlain(port, '127.0.0.1', () => halfway.write(Buffer.from('1603010200', 'hex')));
  const ended = Promise.all([closed(silent), closed(halfway)]);
  await Promise.all([once(silent, 'connect'), once(halfway, 'connect')]);
  await app.close();
  await ended;
  // Shorter than the handshake timeout, which would close the connections anyway.
}, 8000);

/**
 * Returns the session for resumption. TLS 1.3 sends it after the handshake, so the socket must be read first.
 */
async function sessionOf(socket: TLSSocket): Promise<Buffer | undefined> {
  if (socket.getProtocol() === 'TLSv1.2') return socket.getSession();
  const session: Promise<Buffer[]> = once(socket, 'session');
  socket.resume();
  const [found] = await session;
  return found;
}

/** Resolves when the connection closes, with or without an error. */
function closed(socket: Socket): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  socket.on('error', () => {}).on('close', () => resolve());
  return promise;
}
