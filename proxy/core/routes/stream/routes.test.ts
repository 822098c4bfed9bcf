import { type IncomingMessage, get } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import { createGunzip } from 'node:zlib';
import fastify, { type FastifyInstance } from 'fastify';
import { serializerCompiler, validatorCompiler } from 'fastify-type-provider-zod';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { createOpenAuthenticator } from '#core/auth/authenticator.ts';
import { USER } from '#core/domain/access/audience.ts';
import { NOW_MS, offline, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { registerAuthorization } from '#core/http/plugins/authorize.ts';
import { createQuota } from '#core/http/quota.ts';
import { ApiError } from '#core/wire/api.ts';
import { RUN, listen, makeApp, makeForwardingApp } from '#testing/app.ts';
import { createTestClusters, type TestClusters } from '#testing/clusters.ts';
import { exchange } from '#testing/raw-http.ts';
import { type ReceivedSseEvent, parseEvents, viewAfter } from '#testing/sse.ts';
import { type StreamClient, openStream } from '#testing/stream-client.ts';
import { startUpstream } from '#testing/upstream.ts';
import { createHub } from './hub.ts';
import { registerStream } from './routes.ts';

const BEAT_MS = 50;
let clusters: TestClusters;
let app: FastifyInstance;
let port = 0;
beforeEach(async () => {
  clusters = createTestClusters([snapshotOf()]);
  app = await makeApp({ clusters, beatMs: BEAT_MS });
  port = await listen(app);
});
afterEach(() => app.close());

/** Opens a gzip stream and returns a getter for the events decompressed so far. */
async function openCompressed(of: number): Promise<() => ReceivedSseEvent[]> {
  const path = '/api/stream?cluster=prod&compress=1';
  const response = await new Promise<IncomingMessage>((resolve) =>
    get({ port: of, path, headers: { 'accept-encoding': 'gzip' } }, resolve),
  );
  expect(response.headers['content-encoding']).toBe('gzip');
  let text = '';
  const unpacked = response.pipe(createGunzip());
  unpacked.setEncoding('utf8').on('data', (part: string) => (text += part));
  // The stream has no gzip trailer, so closing it causes an error.
  unpacked.on('error', () => {});
  return () => parseEvents(text);
}

const names = (client: StreamClient): string[] => client.events().map(({ event }) => event);
const until = (condition: () => boolean) => expect.poll(condition).toBe(true);

describe('GET /api/stream', () => {
  it('returns an event stream with caching and buffering disabled', async () => {
    const client = openStream(port, '?cluster=prod');
    await until(() => names(client).includes('view'));
    expect(client.head()).toMatch(/^HTTP\/1\.1 200 /);
    expect(client.head()).toContain('content-type: text/event-stream; charset=utf-8');
    expect(client.head()).toContain('cache-control: no-store');
    expect(client.head()).toContain('x-accel-buffering: no');
  });

  it('sends deltas and heartbeats after the first view', async () => {
    const client = openStream(port, '?cluster=prod');
    await until(() => names(client).includes('view'));
    for (const members of [[online('node-1'), offline('node-2')], [online('node-1')], []]) {
      clusters.publish(snapshotOf({ members }));
    }
    await until(() => names(client).filter((name) => name === 'beat').length > 2);
    expect(names(client).slice(0, 3)).toEqual(['hello', 'clusters', 'view']);
    expect(viewAfter(client.events(), 'prod')).toEqual(clusters.view('prod'));
  });

  it('resumes where Last-Event-ID left off', async () => {
    await app.inject('/api/stream?cluster=prod&once=1');
    clusters.publish(snapshotOf({ members: [offline('node-1')] }));
    const client = openStream(port, '?cluster=prod', [`Last-Event-ID: ${RUN}/prod/0`]);
    await until(() => names(client).includes('delta'));
    expect(names(client).slice(0, 3)).toEqual(['hello', 'clusters', 'delta']);
  });

  it('returns the current frames as plain text with once=1', async () => {
    const answer = await app.inject('/api/stream?cluster=prod&once=1');
    expect(answer.headers).toMatchObject({
      'content-type': 'text/plain; charset=utf-8',
      'cache-control': 'no-store',
    });
    expect(viewAfter(parseEvents(answer.body), 'prod')).toEqual(clusters.view('prod'));
  });

  it('compresses the stream for both early and late readers', async () => {
    const early = await openCompressed(port);
    await until(() => early().length > 0);
    clusters.publish(snapshotOf({ members: [offline('node-1')] }));
    const late = await openCompressed(port);
    clusters.publish(snapshotOf({ members: [online('node-1')] }));
    for (const heard of [early, late])
      await until(() => isDeepStrictEqual(viewAfter(heard(), 'prod'), clusters.view('prod')));
  });

  it('returns 404 for an unknown cluster', async () => {
    const answer = await app.inject('/api/stream?cluster=prod&cluster=nope');
    expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'unknown-cluster']);
  });

  it('responds to HEAD without opening a stream', async () => {
    const answer = await app.inject({ method: 'HEAD', url: '/api/stream?cluster=prod' });
    expect([answer.statusCode, answer.body, answer.headers['content-type']]).toEqual([
      200,
      '',
      'text/event-stream; charset=utf-8',
    ]);
  });

  it('ends cleanly when the app closes', async () => {
    const clients = Array.from({ length: 20 }, () => openStream(port, '?cluster=prod'));
    await until(() => clients.every((client) => names(client).includes('view')));
    await app.close();
    await until(() => clients.every((client) => client.ended()));
    expect(clients.map((client) => client.complete())).toEqual(Array(20).fill(true));
  });
});

describe('concurrent readers', () => {
  const startSmall = async (maxReaders: number) => {
    const small = fastify();
    small.setValidatorCompiler(validatorCompiler);
    small.setSerializerCompiler(serializerCompiler);
    const hub = createHub({
      audience: USER,
      clusters,
      run: RUN,
      version: '1.2.3',
      build: null,
      beatMs: BEAT_MS,
      now: () => NOW_MS,
    });
    small.addHook('preClose', async () => hub.close());
    registerAuthorization(small, { access: createOpenAuthenticator(), clusters: clusters.keys });
    registerStream(small, {
      clusters,
      hubs: { user: hub, display: { ...hub, readers: () => 0 } },
      access: createOpenAuthenticator(),
      maxReaders,
      quota: createQuota(1),
    });
    return { small, hub, smallPort: await listen(small) };
  };

  it('get 503 at the limit, until a reader disconnects', async () => {
    const { small, hub, smallPort } = await startSmall(2);
    const [first] = [openStream(smallPort), openStream(smallPort)];
    await until(() => hub.readers() === 2);
    const request = 'GET /api/stream HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n';
    const [refused] = await exchange(smallPort, request);
    expect([refused?.status, refused?.headers.get('retry-after')]).toEqual([503, '10']);
    expect(ApiError.parse(JSON.parse(refused?.body ?? '')).code).toBe('too-many-readers');
    first?.socket.destroy();
    await until(() => hub.readers() === 1);
    const next = openStream(smallPort);
    await until(() => names(next).includes('hello'));
    await small.close();
  });

  it('get one stream per connection, even with pipelined requests', async () => {
    const { small, hub, smallPort } = await startSmall(10);
    const client = openStream(smallPort);
    client.socket.write('GET /api/stream HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(5));
    await until(() => names(client).filter((name) => name === 'beat').length > 2);
    expect(hub.readers()).toBe(1);
    client.socket.destroy();
    await until(() => hub.readers() === 0);
    await small.close();
  });

  it('cause no requests to the cluster', { tags: 'slow' }, async () => {
    const upstream = await startUpstream();
    const shown = createTestClusters([upstream.snapshot]);
    const crowd = await makeForwardingApp({ prod: upstream }, { clusters: shown, beatMs: BEAT_MS });
    const crowdPort = await listen(crowd);
    const clients = Array.from({ length: 300 }, () => openStream(crowdPort, '?cluster=prod'));
    await until(() => clients.every((client) => names(client).includes('view')));
    for (const description of ['one', 'two', 'three']) {
      const members = upstream.snapshot.members.map((member) => ({ ...member, description }));
      shown.publish({ ...upstream.snapshot, members });
    }
    await until(() =>
      clients.every((client) => names(client).filter((name) => name === 'delta').length === 3),
    );
    for (const client of clients) expect(viewAfter(client.events(), 'prod')).toEqual(shown.view('prod'));
    expect(await upstream.asked()).toEqual([]);
    for (const { socket } of clients) socket.destroy();
    await crowd.close();
    await upstream.close();
  });
});
