import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { FastifyInstance } from 'fastify';
import { pino } from 'pino';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { VIEWERS, VIEWER_HEADER, namedAccess } from '#core/auth/testing/named-authenticator.ts';
import { snapshotOf } from '#core/domain/testing/snapshots.ts';
import { type TestApp, makeApp } from '#testing/app.ts';
import { type TestClusters, createTestClusters } from '#testing/clusters.ts';
import { type Dist, makeDist } from '#testing/dist.ts';
import { type TestHistory, makeHistory } from '#testing/history.ts';

const PAGE =
  '<!doctype html><html lang="en"><head><title>Rollcall</title><script>start()</script></head>' +
  '<body><div id="root"></div><main><!-- first words --></main><!-- first page --></body></html>';
/** A fake render bundle that counts its calls and echoes its input. */
const RENDER = `let times = 0;
export async function renderPage({ url, clusters, cluster }, root) {
  times += 1;
  if (url.includes('broken')) throw new Error('it is broken');
  const names = clusters.clusters.map(({ name }) => name).join();
  const html = [times, root + url, names, cluster?.snapshot.cluster.name, cluster?.moment?.state].join('|');
  return { html: '<p>' + html + '</p>', css: 'p{}' };
}
export const attributesOf = () => ({ 'data-theme': 'dark' });`;

const cluster = (key: string) => snapshotOf({ cluster: { ...snapshotOf().cluster, key, name: key } });

let dist: Dist;
let history: TestHistory;
let clusters: TestClusters;
let app: FastifyInstance;
const lines: string[] = [];
const start = async (deps: TestApp = {}): Promise<void> => {
  app = await makeApp({ clusters, staticDir: dist.dir, ...deps });
};
beforeEach(async () => {
  lines.length = 0;
  dist = await makeDist();
  await writeFile(join(dist.dir, 'index.html'), PAGE);
  await writeFile(join(dist.dir, 'render.js'), RENDER);
  history = await makeHistory();
  clusters = createTestClusters([cluster('prod'), cluster('lab')], (key) => ({ history: history.past(key) }));
});
afterEach(async () => {
  await app.close();
  await history.store.close();
  await dist.remove();
});

const shownAt = async (url: string, headers: Record<string, string> = {}): Promise<string | undefined> =>
  /<div id="root">(?:<p>(.*?)<\/p>)?<\/div>/.exec((await app.inject({ url, headers })).body)?.[1];

describe('a server-rendered page', () => {
  it('has content, disables caching and allows only its own styles and scripts', async () => {
    await start();
    const answer = await app.inject('/clusters/prod');
    expect(answer.body).toContain('<html data-theme="dark" lang="en">');
    expect(answer.body).toContain('<noscript><meta http-equiv="refresh" content="10"></noscript>');
    expect(answer.headers['cache-control']).toBe('no-store');
    const policy = String(answer.headers['content-security-policy']);
    const [, nonce] = /<style id="first-styles" nonce="([\w+/=]{24})">p{}<\/style>/.exec(answer.body) ?? [];
    expect(policy).toMatch(/script-src 'self' 'sha256-[\w+/=]+'; style-src 'self' 'nonce-[\w+/=]+';/);
    expect(policy).toContain(`'nonce-${nonce}'`);
    const compressed = await app.inject({ url: '/clusters/prod', headers: { 'accept-encoding': 'gzip' } });
    expect(gunzipSync(compressed.rawPayload).toString()).toBe(answer.body);
  });

  it.each([
    ['/', '/|prod,lab||'],
    ['/clusters/lab?sort=name', '/clusters/lab?sort=name|prod,lab|lab|'],
    ['/clusters/prod/members/node-1', '/clusters/prod/members/node-1|prod,lab|prod|'],
    ['/wall/lab', '/wall/lab|prod,lab|lab|'],
    // The map of a healthy site needs only the list.
    ['/wall', '/wall|prod,lab||'],
    ['/wall?rotate=30s', '/wall?rotate=30s|prod,lab|prod|'],
    [
      '/clusters/prod?at=2026-11-23T03:00:00Z',
      '/clusters/prod?at=2026-11-23T03:00:00Z|prod,lab|prod|recorded',
    ],
  ])('renders the data for %s', async (url, shown) => {
    await start();
    expect(await shownAt(url)).toBe(`1|${shown}`);
  });

  it('shows the overview at / if there is only one cluster', async () => {
    clusters.remove('lab');
    await start();
    expect(await shownAt('/?q=a')).toBe('1|/clusters/prod?q=a|prod|prod|');
  });

  it.each([
    '/clusters/nope',
    '/clusters/prod/timeline',
    '/clusters/prod?at=tomorrow',
    '/clusters/%ff',
    '/settings',
    '/nowhere',
  ])('is not generated for %s', async (url) => {
    await start();
    expect(await shownAt(url)).toBeUndefined();
  });

  it('falls back to an empty root and logs the error if rendering fails', async () => {
    const log = pino({ level: 'error' }, { write: (line: string) => void lines.push(line) });
    await start({ log });
    const answer = await app.inject('/clusters/prod?q=broken');
    expect([answer.statusCode, answer.body]).toEqual([200, expect.stringContaining('<div id="root"></div>')]);
    expect(lines).toEqual([expect.stringContaining('it is broken')]);
  });
});

describe('rendering per viewer', () => {
  const as = (who: keyof typeof VIEWERS) => ({ [VIEWER_HEADER]: who });

  it('omits forbidden clusters, and renders nothing without a login', async () => {
    await start({ access: namedAccess(VIEWERS).access });
    expect(await shownAt('/clusters/lab', as('ana'))).toBe('1|/clusters/lab|prod,lab|lab|');
    const limited = await app.inject({ url: '/clusters/lab', headers: as('lea') });
    expect(limited.body).toContain('|lab|lab|');
    expect(limited.body).not.toMatch(/\bprod\b/);
    for (const [url, headers] of [
      ['/clusters/prod', as('lea')],
      ['/clusters/prod', {}],
      ['/', {}],
      ['/clusters/lab', as('wall')],
    ] as const)
      expect(await shownAt(url, headers)).toBeUndefined();
  });

  it('reuses a render until the data or the appearance changes', async () => {
    await start();
    const times = await Promise.all(Array.from({ length: 20 }, () => shownAt('/clusters/prod')));
    expect(new Set(times)).toEqual(new Set(['1|/clusters/prod|prod,lab|prod|']));
    clusters.publish(cluster('prod'));
    expect(await shownAt('/clusters/prod')).toMatch(/^2\|/);
    expect(
      await shownAt('/clusters/prod', { cookie: 'a=b; rollcall-appearance_default=zone=local' }),
    ).toMatch(/^3\|/);
  });

  it('ignores the appearance of an installation on another port', async () => {
    await start();
    const cookie = 'rollcall-appearance_9001=zone=local';
    const plain = await shownAt('/clusters/prod');
    expect(await shownAt('/clusters/prod', { host: 'localhost:9002', cookie })).toBe(plain);
    expect(await shownAt('/clusters/prod', { host: 'localhost:9001', cookie })).not.toBe(plain);
  });

  it.each([80, 443])('finds the appearance if a reverse proxy adds port %i to the host', async (port) => {
    await start();
    const cookie = 'rollcall-appearance_default=zone=local';
    const plain = await shownAt('/clusters/prod');
    expect(await shownAt('/clusters/prod', { host: `localhost:${port}`, cookie })).not.toBe(plain);
  });
});
