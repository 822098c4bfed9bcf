import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import type { FastifyInstance } from 'fastify';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ApiError } from '#core/wire/api.ts';
import { listen, makeApp } from '#testing/app.ts';
import { type Dist, PAGE, SCRIPT, SECRET, makeDist } from '#testing/dist.ts';
import { exchange } from '#testing/raw-http.ts';

let dist: Dist;
let app: FastifyInstance;
let port = 0;
beforeAll(async () => {
  dist = await makeDist();
  app = await makeApp({ staticDir: dist.dir });
  port = await listen(app);
});
afterAll(async () => {
  await app.close();
  await dist.remove();
});

describe('the page', () => {
  it.each([
    '/',
    '/?sort=name',
    '/clusters/prod',
    '/clusters/prod?filter=a',
    '/clusters/prod/members/node-1',
    '/clusters/prod/members/node-1/hardware',
    '/clusters/prod/members/node-1/instances?status=Running',
    '/clusters/prod/members/node-1/storage',
    '/clusters/prod/members/node-1/events',
    '/clusters/prod/members/node-1/raw',
    '/clusters/b%C3%BCro',
    '/clusters/prod/timeline',
    '/clusters/prod/timeline?range=6h&zone=local',
    '/clusters/prod/compare?from=2026-11-20T03:12:07Z&to=now',
    '/clusters/prod/report',
    '/clusters/prod/resilience?members=node-1,node-2',
    '/clusters/prod/maintenance',
    '/clusters/prod/maintenance/0b0e2b0c-7a55-4f0e-9d0b-3f1d6a1c2e44',
    '/wall',
    '/help',
    '/help/wall?link=%2Fwall',
    '/clusters/prod/instances?q=web',
    '/clusters/prod/instances/shop/db-1',
    '/settings',
    ...['clusters', 'access', 'tokens', 'storage', 'audit', 'about'].map((name) => `/settings/${name}`),
    '/wall/b%C3%BCro?theme=light',
  ])('is served at %s with no-cache', async (url) => {
    const answer = await app.inject(url);
    expect([answer.statusCode, answer.body]).toEqual([200, PAGE]);
    expect(answer.headers).toMatchObject({
      'cache-control': 'no-cache',
      'content-type': expect.stringContaining('text/html'),
    });
    const head = await app.inject({ method: 'HEAD', url });
    expect([head.statusCode, head.body]).toEqual([200, '']);
  });

  it.each([
    '/nowhere',
    '/clusters',
    '/clusters/',
    '/clusters/prod/members',
    '/clusters/prod/timeline/a',
    '/clusters/prod/compare/a',
    '/clusters/prod/resilience/a',
    '/clusters/prod/maintenance/a/b',
    '/wall/',
    '/wall/prod/members',
    '/walls',
    '/help/me',
    '/clusters/prod/members/a/b',
    '/clusters/prod/members/a/raw/b',
    '/1.0x',
    '/apis',
  ])('is served with status 404 at %s', async (url) => {
    const answer = await app.inject(url);
    expect([answer.statusCode, answer.body]).toEqual([404, PAGE]);
    expect(answer.headers['cache-control']).toBe('no-cache');
    expect((await app.inject({ method: 'HEAD', url })).statusCode).toBe(404);
  });

  it('returns 304 for a matching ETag, except on unknown paths', async () => {
    const etag = String((await app.inject('/')).headers.etag);
    const headers = { 'if-none-match': etag };
    expect((await app.inject({ url: '/', headers })).statusCode).toBe(304);
    expect((await app.inject({ url: '/clusters/prod', headers })).statusCode).toBe(304);
    const nowhere = await app.inject({ url: '/nowhere', headers });
    expect([nowhere.statusCode, nowhere.body]).toEqual([404, PAGE]);
  });
});

describe('assets', () => {
  it('are immutable, while other files are revalidated', async () => {
    const script = await app.inject('/assets/app-4f2a.js');
    expect([script.statusCode, script.body]).toEqual([200, SCRIPT]);
    expect(script.headers['cache-control']).toBe('public, max-age=31536000, immutable');
    expect((await app.inject('/assets/font-77ab.woff2')).headers['cache-control']).toMatch(/immutable/);
    expect((await app.inject('/icon.svg')).headers).toMatchObject({
      'cache-control': 'no-cache',
      'content-type': 'image/svg+xml',
    });
  });

  it.each([
    ['br, gzip', 'br', brotliDecompressSync],
    ['gzip', 'gzip', gunzipSync],
    ['gzip, br;q=0', 'gzip', gunzipSync],
  ])('are served precompressed for Accept-Encoding: %s', async (accepted, encoding, decompress) => {
    for (const [url, text] of [
      ['/assets/app-4f2a.js', SCRIPT],
      ['/', PAGE],
    ] as const) {
      const answer = await app.inject({ url, headers: { 'accept-encoding': accepted } });
      expect(answer.headers).toMatchObject({
        'content-encoding': encoding,
        vary: expect.stringMatching(/accept-encoding/i),
      });
      expect(decompress(answer.rawPayload).toString()).toBe(text);
    }
    const { headers } = await app.inject({
      url: '/assets/app-4f2a.js',
      headers: { 'accept-encoding': accepted },
    });
    expect(headers).toMatchObject({
      'content-type': expect.stringContaining('javascript'),
      'cache-control': expect.stringContaining('immutable'),
    });
  });

  it('fall back to gzip if there is no Brotli file', async () => {
    const answer = await app.inject({
      url: '/assets/small-9c1d.js',
      headers: { 'accept-encoding': 'gzip, deflate, br' },
    });
    expect([answer.statusCode, answer.headers['content-encoding']]).toEqual([200, 'gzip']);
    expect(gunzipSync(answer.rawPayload).toString()).toBe(SCRIPT);
  });

  it('are served uncompressed if no accepted encoding is available', async () => {
    expect(
      (await app.inject({ url: '/assets/app-4f2a.js', headers: { 'accept-encoding': 'identity' } })).body,
    ).toBe(SCRIPT);
    const font = await app.inject({ url: '/assets/font-77ab.woff2', headers: { 'accept-encoding': 'br' } });
    expect([font.statusCode, font.headers['content-encoding'], font.body]).toEqual([200, undefined, 'woff2']);
  });
});

describe('non-page requests', () => {
  it.each(['/api', '/api/', '/api/nope', '/api/clusters/prod/nope', '/assets', '/assets/gone-1234.js'])(
    'return a JSON 404 for the method %s',
    async (url) => {
      const answer = await app.inject(url);
      expect(answer.statusCode).toBe(404);
      expect(ApiError.parse(answer.json())).toMatchObject({ code: 'not-found' });
      expect(answer.headers['cache-control']).toBe('no-store');
    },
  );

  it.each(['POST', 'PUT', 'DELETE', 'OPTIONS'] as const)(
    'return a JSON 404 for the method %s',
    async (method) => {
      const answer = await app.inject({ method, url: '/clusters/prod' });
      expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'not-found']);
    },
  );

  it.each([
    '/../secret.txt',
    '/assets/../../secret.txt',
    '/assets/..%2f..%2fsecret.txt',
    '/%2e%2e/secret.txt',
    '/%2e%2e%2fsecret.txt',
    '/..%5csecret.txt',
    '/..\\secret.txt',
    '//secret.txt',
    '/assets/%00/../../../secret.txt',
    '/....//secret.txt',
    '/%252e%252e/secret.txt',
    'http://localhost/../secret.txt',
    'file:///etc/passwd',
    '/assets/app-4f2a.js%00.html',
  ])('cannot escape the static directory: %s', async (url) => {
    const [answer] = await exchange(
      port,
      `GET ${url} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`,
    );
    expect(answer?.status).toBeGreaterThanOrEqual(400);
    expect(answer?.status).toBeLessThan(500);
    expect(answer?.body).not.toContain(SECRET);
    expect(answer?.body).not.toContain(dist.dir);
  });
});

it('serves only the API if the web app is not built', async () => {
  for (const staticDir of [null, `${dist.dir}/nowhere`]) {
    const bare = await makeApp({ staticDir });
    for (const url of ['/', '/clusters/prod']) {
      const answer = await bare.inject(url);
      expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([404, 'not-found']);
    }
    expect((await bare.inject('/api/clusters')).statusCode).toBe(200);
    await bare.close();
  }
});
