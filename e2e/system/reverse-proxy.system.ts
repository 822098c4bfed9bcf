// Tests the nginx, HAProxy and Caddy configurations in docs/reverse-proxy against a simulated cluster.

import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { type IncomingHttpHeaders, type Server, createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { type Pair, makePair } from '#core/config/testing/certificates.ts';
import { connectTls } from '#core/http/tls/testing/handshake.ts';
import { AuditResponse } from '#core/wire/audit.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { environmentOf } from '../clusters/environment.ts';
import { startSimulated } from '../clusters/simulated.ts';
import { type ProxyProcess, startProxy } from '../proxy-process.ts';
import { type SiteClient, HOST, clientOf } from '../reverse-proxy/client.ts';
import { DOCS, type Front, startFront, whyNot } from '../reverse-proxy/front.ts';
import { KINDS } from '../reverse-proxy/kinds.ts';
import { launchChromium } from './chromium.ts';

/**
 * The maximum interval. It exceeds the test HAProxy's default timeouts, so the documented ones are required.
 */
const BEAT_MS = 2000;
const POLL_OPTIONS = { timeout: 30_000, interval: 50 };
const STREAM_HEADERS = { accept: 'text/event-stream', 'accept-encoding': 'gzip, br, zstd' };
const DAY_MS = 86_400_000;

let dir: string;
let cluster: TestCluster;
let rollcall: ProxyProcess;
let pair: Pair;
let browser: Browser;
beforeAll(async () => {
  pair = await makePair(HOST, new Date(Date.now() - DAY_MS), new Date(Date.now() + 90 * DAY_MS), [HOST]);
  const launched = await launchChromium({ resolve: `MAP ${HOST} 127.0.0.1` });
  if ('missing' in launched) throw new Error(launched.missing);
  ({ browser } = launched);
  dir = await mkdtemp(join(tmpdir(), 'rollcall-behind-'));
  const documented = await readFile(join(DOCS, 'rollcall.yaml'), 'utf8');
  const beats = `intervals: { rollCall: ${BEAT_MS}ms, probe: ${BEAT_MS}ms }\n`;
  await writeFile(join(dir, 'rollcall.yaml'), documented + beats);
  cluster = await startSimulated({ version: 'lxd-5.0' });
  rollcall = await startProxy({ cwd: dir, env: environmentOf(cluster) });
});
afterAll(async () => {
  await browser?.close();
  await rollcall?.stop();
  await cluster?.close();
  await rm(dir, { recursive: true, force: true });
});

describe.each(KINDS)('Rollcall behind $title', (kind) => {
  const missing = whyNot(kind);
  if (missing !== undefined) {
    it.skip(`not here: ${missing}`);
    return;
  }

  let front: Front;
  let site: SiteClient;
  beforeAll(async () => {
    front = await startFront(kind, { upstreams: [new URL(rollcall.url).host], ...pair });
    site = clientOf(front.httpsPort, pair.cert);
  });
  afterAll(() => front?.stop());

  it('serves a live page that can write notes and open the event socket', async () => {
    const page = await browser.newPage({ ignoreHTTPSErrors: true });
    onTestFinished(() => page.close());
    const consoleErrors: string[] = [];
    page.on('console', (message) => message.type() === 'error' && consoleErrors.push(message.text()));
    await page.goto(site.origin);
    await expect
      .poll(() => page.getByRole('heading', { level: 1 }).textContent(), POLL_OPTIONS)
      .toMatch(/^All 3 members/);
    await expect.poll(() => page.getByRole('banner').textContent(), POLL_OPTIONS).toContain('live');
    const done = await page.evaluate(
      async (events) => {
        const note = await fetch('/api/clusters/lxd/notes', {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify({ fromMs: Date.now(), toMs: null, text: 'written through a reverse proxy' }),
        });
        const socket = new WebSocket(events);
        const opened = await new Promise<string>((resolve) => {
          socket.addEventListener('open', () => resolve('open'));
          socket.addEventListener('error', () => resolve('refused'));
        });
        socket.close();
        return { note: note.status, opened };
      },
      `${site.origin.replace('https', 'wss')}/1.0/events`,
    );
    expect(done).toEqual({ note: 201, opened: 'open' });
    expect(consoleErrors).toEqual([]);
  });

  it('streams frames and events beyond the usual timeout', async () => {
    const streams = [
      site.stream('/api/stream?cluster=lxd', STREAM_HEADERS),
      site.stream2('/api/stream?cluster=lxd', STREAM_HEADERS),
    ];
    const socket = site.openSocket('/1.0/events?type=lifecycle');
    const received: string[] = [];
    socket.on('message', (data: Buffer) => received.push(data.toString()));
    await once(socket, 'open');

    for (const stream of streams) {
      await expect.poll(() => stream.frames('beat').length, POLL_OPTIONS).toBeGreaterThan(2);
      expect(stream.headers()).toMatchObject({ 'content-type': 'text/event-stream; charset=utf-8' });
      expect(stream.headers()).not.toHaveProperty('content-encoding');
      expect(stream.frames('view')).not.toHaveLength(0);
    }
    await cluster.createInstance({
      project: 'default',
      name: `through-${kind.need}`,
      member: cluster.memberNames[0] ?? '',
    });
    await expect.poll(() => received.join('\n'), POLL_OPTIONS).toContain(`through-${kind.need}`);
    for (const stream of streams) {
      expect(stream.ended()).toBe(false);
      stream.close();
    }
    expect(socket.readyState).toBe(socket.OPEN);
    socket.terminate();
  });

  it('serves an LXD client', async () => {
    const { status, body } = await site.ask('/1.0');
    expect([status, JSON.parse(body)]).toMatchObject([200, { type: 'sync', metadata: { auth: 'trusted' } }]);
    const members = await site.ask('/1.0/cluster/members?recursion=1');
    expect(JSON.parse(members.body)).toMatchObject({ status_code: 200, metadata: { length: 3 } });
  });

  it('accepts only same-origin writes', async () => {
    const write = (headers: Record<string, string>) =>
      site.ask('/api/clusters/lxd/notes', {
        method: 'POST',
        headers: { 'content-type': 'application/json', ...headers },
        body: JSON.stringify({ fromMs: Date.now(), toMs: null, text: 'note' }),
      });
    expect((await write({ origin: site.origin })).status).toBe(201);
    // The documented publicUrl has no port.
    expect((await write({ origin: `https://${HOST}` })).status).toBe(201);
    for (const origin of [
      'https://evil.example',
      `https://${HOST}:444`,
      `http://${HOST}`,
      `http://${new URL(site.origin).host}`,
      'null',
    ])
      expect([origin, (await write({ origin })).status]).toEqual([origin, 403]);
    const socket = site.openSocket('/1.0/events', 'https://evil.example');
    const [error] = await once(socket, 'error').catch((refused: unknown) => [refused]);
    expect(String(error)).toContain('403');
  });

  it("audits the browser's real address, not a spoofed one", async () => {
    const elsewhere = clientOf(front.httpsPort, pair.cert, '127.0.0.2');
    const { status, body } = await elsewhere.ask('/api/clusters/lxd/notes', {
      method: 'POST',
      headers: {
        'content-type': 'application/json',
        origin: elsewhere.origin,
        'x-forwarded-for': '6.6.6.6',
        forwarded: 'for=6.6.6.6',
      },
      body: JSON.stringify({ fromMs: Date.now(), toMs: null, text: 'from elsewhere' }),
    });
    expect(status).toBe(201);
    expect(JSON.parse(body)).toMatchObject({ text: 'from elsewhere' });
    const { entries } = AuditResponse.parse(JSON.parse((await site.ask('/api/audit')).body));
    expect(entries[0]).toMatchObject({ kind: 'note-written', address: '127.0.0.2' });
  });

  it('redirects to HTTPS, sets HSTS and rejects old TLS versions', async () => {
    const plain = await fetch(`http://127.0.0.1:${front.httpPort}/clusters/lxd?at=now`, {
      redirect: 'manual',
      headers: { host: HOST },
    });
    expect([301, 308]).toContain(plain.status);
    expect(plain.headers.get('location')).toMatch(/^https:\/\/[^/]+\/clusters\/lxd\?at=now$/);
    for (const path of ['/', '/api/clusters', '/nowhere'])
      expect((await site.ask(path)).headers['strict-transport-security']).toBe('max-age=31536000');
    const oldest = { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT@SECLEVEL=0' } as const;
    await expect(connectTls(front.httpsPort, { ...oldest, servername: HOST })).rejects.toThrow(/alert/);
  });

  it('rejects a body larger than any note', async () => {
    const body = JSON.stringify({ fromMs: 1, toMs: null, text: 'x'.repeat(200_000) });
    const headers = { 'content-type': 'application/json', origin: site.origin };
    expect((await site.ask('/api/clusters/lxd/notes', { method: 'POST', headers, body })).status).toBe(413);
  });
});

describe.each(KINDS)('a client behind $title', (kind) => {
  const missing = whyNot(kind);
  if (missing !== undefined) {
    it.skip(`not here: ${missing}`);
    return;
  }

  let heads: IncomingHttpHeaders[] = [];
  let upstream: Server;
  let front: Front;
  // For each test, because connections that are still closing count toward the limit.
  beforeEach(async () => {
    upstream = createServer((incoming, response) => {
      heads.push(incoming.headers);
      if (incoming.url === '/api/stream') {
        response.writeHead(200, { 'content-type': 'text/event-stream' }).write('event: beat\ndata: 1\n\n');
        return;
      }
      if (incoming.url !== '/endless') {
        response.end('ok');
        return;
      }
      const beating = setInterval(() => response.write('beat'), 50);
      response.on('close', () => clearInterval(beating));
    });
    upstream.listen(0, '127.0.0.1');
    await once(upstream, 'listening');
    const address = upstream.address();
    if (address === null || typeof address === 'string') throw new Error('not a TCP address');
    const { limit } = kind;
    front = await startFront(kind, {
      upstreams: [`127.0.0.1:${address.port}`],
      ...pair,
      changes: limit === null ? [] : [[limit.written, limit.lowered]],
    });
  });
  afterEach(async () => {
    upstream?.closeAllConnections();
    await front?.stop();
    upstream?.close();
  });

  it('is identified by the reverse proxy, never by its own headers', async () => {
    const site = clientOf(front.httpsPort, pair.cert);
    heads = [];
    const claims = {
      'x-forwarded-for': '6.6.6.6',
      'x-forwarded-proto': 'http',
      'x-forwarded-host': 'evil.example',
      'x-forwarded-user': 'admin',
      forwarded: 'for=6.6.6.6;proto=http',
    };
    expect((await site.ask('/claims', { headers: claims })).status).toBe(200);
    const [head] = heads.filter((each) => each['x-forwarded-for'] !== undefined);
    const { host } = new URL(site.origin);
    expect(head).toMatchObject({
      host,
      'x-forwarded-for': '127.0.0.1',
      'x-forwarded-proto': 'https',
      'x-forwarded-host': host,
    });
    expect(head?.['x-forwarded-user'] ?? '').toBe('');
    expect(head?.['forwarded'] ?? '').toBe('');
  });

  it.each([
    ['HTTP/1.1', 'stream'],
    ['HTTP/2', 'stream2'],
  ] as const)('receives a frame over %s although nothing follows it', async (_protocol, open) => {
    const stream = clientOf(front.httpsPort, pair.cert)[open]('/api/stream', STREAM_HEADERS);
    onTestFinished(() => stream.close());
    await expect.poll(() => stream.frames('beat'), POLL_OPTIONS).toEqual([1]);
    expect(stream.ended()).toBe(false);
  });

  if (kind.limit === null) return;
  it('is rejected at the per-address connection limit until connections close', async () => {
    const site = clientOf(front.httpsPort, pair.cert);
    const open = [1, 2, 3].map(() => site.stream('/endless'));
    for (const stream of open)
      await expect.poll(() => Object.keys(stream.headers()).length, POLL_OPTIONS).toBeGreaterThan(0);
    const status = (): Promise<number> =>
      site.ask('/claims').then(
        (response) => response.status,
        // HAProxy rejects the connection instead.
        () => 0,
      );
    expect([0, 429]).toContain(await status());
    for (const stream of open) stream.close();
    await expect.poll(status, POLL_OPTIONS).toBe(200);
  });
});
