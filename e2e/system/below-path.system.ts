// Tests Rollcall under a base path behind nginx, HAProxy and Caddy, with login enabled.

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { type Pair, makePair } from '#core/config/testing/certificates.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { environmentOf } from '../clusters/environment.ts';
import { startSimulated } from '../clusters/simulated.ts';
import { accessSettings, openAs } from '../fixtures/login.ts';
import { type ProxyProcess, startProxy } from '../proxy-process.ts';
import { HOST, clientOf } from '../reverse-proxy/client.ts';
import { DOCS, type Front, startFront, whyNot } from '../reverse-proxy/front.ts';
import { KINDS } from '../reverse-proxy/kinds.ts';
import { launchChromium } from './chromium.ts';

const POLL_OPTIONS = { timeout: 30_000, interval: 50 };
const DAY_MS = 86_400_000;
const ROOT = '/rollcall';

const BELOW_IN_NGINX: [from: string, to: string][] = [
  ['location / {', `location ${ROOT}/ {`],
  ['location ~ ^/', `location ~ ^${ROOT}/`],
];
/** Changes to each documented configuration. The reverse proxy either forwards or strips the base path. */
const VARIANTS: Record<string, readonly (readonly [title: string, changes: [from: string, to: string][]])[]> =
  {
    nginx: [
      ['which keeps the path', BELOW_IN_NGINX],
      [
        'which takes the path away',
        [
          ...BELOW_IN_NGINX,
          [
            '        proxy_pass ',
            `        rewrite ^${ROOT}(/.*) $1 break;
        proxy_pass `,
          ],
        ],
      ],
    ],
    haproxy: [
      [
        'which keeps the path',
        [['default_backend rollcall', `use_backend rollcall if { path ${ROOT} } or { path_beg ${ROOT}/ }`]],
      ],
    ],
    caddy: [['which keeps the path', [['reverse_proxy 127.0.0.1', `reverse_proxy ${ROOT}* 127.0.0.1`]]]],
  };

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
  dir = await mkdtemp(join(tmpdir(), 'rollcall-below-'));
  const documented = await readFile(join(DOCS, 'rollcall.yaml'), 'utf8');
  const below = documented.replace(`https://${HOST}`, `https://${HOST}${ROOT}`);
  await writeFile(join(dir, 'rollcall.yaml'), `${below}access: ${JSON.stringify(accessSettings.access)}\n`);
  cluster = await startSimulated({ version: 'lxd-5.0' });
  rollcall = await startProxy({ cwd: dir, env: environmentOf(cluster) });
});
afterAll(async () => {
  await browser?.close();
  await rollcall?.stop();
  await cluster?.close();
  await rm(dir, { recursive: true, force: true });
});

const titleOf = (page: Page): Promise<string | null> => page.getByRole('heading', { level: 1 }).textContent();

describe.each(KINDS)('Rollcall under a base path behind $title', (kind) => {
  const missing = whyNot(kind);
  if (missing !== undefined) {
    it.skip(`not here: ${missing}`);
    return;
  }

  describe.each(VARIANTS[kind.program] ?? [])('%s', (_way, changes) => {
    let front: Front;
    let origin: string;
    let page: Page;
    let outside: string[];
    beforeAll(async () => {
      front = await startFront(kind, { upstreams: [new URL(rollcall.url).host], ...pair, changes });
      ({ origin } = clientOf(front.httpsPort, pair.cert));
    });
    afterAll(() => front?.stop());
    beforeEach(async () => {
      outside = [];
      page = await browser.newPage({ ignoreHTTPSErrors: true });
      page.on('request', (request) => {
        const { pathname } = new URL(request.url());
        if (!`${pathname}/`.startsWith(`${ROOT}/`)) outside.push(pathname);
      });
      await openAs(page, 'ana', `${origin}${ROOT}/clusters/lxd`);
    });
    afterEach(() => page?.close());
    const title = () => titleOf(page);

    it('serves login, overview, stream, export and events only under its base path', async () => {
      await expect.poll(title, POLL_OPTIONS).toMatch(/^All 3 members/);
      expect(new URL(page.url()).pathname).toBe(`${ROOT}/clusters/lxd`);
      await expect.poll(() => page.getByRole('banner').textContent(), POLL_OPTIONS).toContain('live');
      expect(await page.context().cookies()).toMatchObject([
        { name: expect.stringMatching(/^__Secure-rollcall_/), path: ROOT, httpOnly: true, secure: true },
      ]);

      const file = await page.evaluate(
        async (path) => (await fetch(path)).text(),
        `${ROOT}/api/clusters/lxd/export`,
      );
      expect(file).toContain(`${origin}${ROOT}/clusters/lxd/timeline?`);

      const opened = await page.evaluate(
        async (events) => {
          const socket = new WebSocket(events);
          return new Promise<string>((resolve) => {
            socket.addEventListener('open', () => resolve('open'));
            socket.addEventListener('error', () => resolve('refused'));
          });
        },
        `${origin.replace('https', 'wss')}${ROOT}/1.0/events`,
      );
      expect(opened).toBe('open');

      expect(outside).toEqual([]);
    });

    // The pages differ only by whether the path is kept, and nginx has both variants.
    if (kind.need !== 'nginx') return;
    it('navigates, reloads and links only under its base path', async () => {
      await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Timeline' }).click();
      await expect.poll(title, POLL_OPTIONS).toBe('Timeline');
      await page.reload();
      await expect.poll(title, POLL_OPTIONS).toBe('Timeline');

      await page.getByRole('navigation', { name: 'Menu' }).getByRole('link', { name: 'Wall' }).click();
      await expect.poll(() => new URL(page.url()).pathname, POLL_OPTIONS).toBe(`${ROOT}/wall/lxd`);
      await expect.poll(() => page.getByRole('main').textContent(), POLL_OPTIONS).toContain('node-1');

      await page.goto(`${origin}${ROOT}/help/wall`);
      await expect
        .poll(() => page.getByRole('region', { name: 'Link' }).textContent(), POLL_OPTIONS)
        .toContain(`${origin}${ROOT}/wall`);
      await page.goto(`${origin}${ROOT}/wall/lxd?theme=light&zone=Asia/Tokyo`);
      await expect.poll(() => page.locator('footer time').textContent(), POLL_OPTIONS).toContain('GMT+9');
      const scheme = () => page.evaluate('getComputedStyle(document.documentElement).colorScheme');
      await expect.poll(scheme, POLL_OPTIONS).toBe('light');
      expect(outside).toEqual([]);
    });
  });
});

it('redirects direct requests to the base path', async () => {
  const page = await browser.newPage();
  onTestFinished(() => page.close());
  await openAs(page, 'ana', `${rollcall.url}/clusters/lxd`);
  await expect.poll(() => titleOf(page), POLL_OPTIONS).toMatch(/^All 3 members/);
  expect(new URL(page.url()).pathname).toBe(`${ROOT}/clusters/lxd`);
});
