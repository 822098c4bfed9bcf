// Checks that pages served by three proxies behind nginx or HAProxy stay live while a proxy restarts or
// hangs, or the database restarts.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { afterAll, beforeAll, describe, expect, it, onTestFailed } from 'vitest';
import { makePair } from '../../proxy/config/testing/certificates.ts';
import { accessSettings, loginPageOf } from '../fixtures/login.ts';
import { type Dashboard, dashboardOf } from '../fixtures/dashboard.ts';
import { HOST, clientOf } from '../reverse-proxy/client.ts';
import { DOCS, startFront, whyNot } from '../reverse-proxy/front.ts';
import { KINDS } from '../reverse-proxy/kinds.ts';
import { launchChromium } from './chromium.ts';
import { whyNoPostgres } from './postgres-server.ts';
import { KEY, type SharedProxies, startSharedProxies } from './shared-proxies.ts';

const BEAT_MS = 1000;
const DAY_MS = 86_400_000;
const MEMBER = 'node-3';
const POLL_OPTIONS = { timeout: 240_000, interval: 50 };
/** nginx skips a server for 10 s after a failure (`fail_timeout`), and counts in whole seconds. */
const NGINX_SKIPS_MS = 11_000;
/** The upstream addresses in `docs/scale.md`. */
const DOCUMENTED = ['10.0.0.11:8484', '10.0.0.12:8484', '10.0.0.13:8484'];

const kinds = KINDS.filter(({ need }) => need !== 'caddy');
const missing = [whyNoPostgres(), ...kinds.map(whyNot)].find((why) => why !== undefined);

type Viewer = { title: string; page: Page; board: Dashboard };

describe.skipIf(missing !== undefined)(
  `three proxies behind nginx and HAProxy${missing === undefined ? '' : ` (${missing})`}`,
  () => {
    let all: SharedProxies;
    const viewers: Viewer[] = [];
    const undo: (() => Promise<unknown>)[] = [];
    beforeAll(async () => {
      all = await startSharedProxies({
        beatMs: BEAT_MS,
        more: { publicUrl: `https://${HOST}`, trustedProxies: ['127.0.0.1'], ...accessSettings },
      });
      undo.push(all.close);
      const pair = await makePair(HOST, new Date(Date.now() - DAY_MS), new Date(Date.now() + DAY_MS), [HOST]);
      const launched = await launchChromium({ resolve: `MAP ${HOST} 127.0.0.1` });
      if ('missing' in launched) throw new Error(launched.missing);
      undo.push(() => launched.browser.close());
      const documented = await readFile(join(DOCS, '../scale.md'), 'utf8');
      const upstreams = all.proxies.map(({ watch }) => new URL(watch.url).host);
      for (const kind of kinds) {
        for (const line of kind.upstream.lines(DOCUMENTED).trim().split('\n'))
          expect(documented).toContain(line.trim());
        const front = await startFront(kind, { upstreams, ...pair });
        undo.push(() => front.stop());
        const { origin } = clientOf(front.httpsPort, pair.cert);
        const context = await launched.browser.newContext({ ignoreHTTPSErrors: true, baseURL: origin });
        context.setDefaultTimeout(POLL_OPTIONS.timeout);
        const page = await context.newPage();
        viewers.push({ title: kind.title, page, board: dashboardOf(page) });
      }
      for (const { page, board } of viewers) {
        await page.goto(`/clusters/${KEY}`);
        await loginPageOf(page).fill('ana', 'correct horse');
        await board.statusCell(MEMBER).waitFor();
        await page.evaluate("document.documentElement.dataset.opened = 'once'");
      }
    });
    afterAll(async () => {
      for (const step of undo.splice(0).toReversed()) await step();
    });

    let isEvacuated = false;
    /** Changes a member's status and waits until every page shows it. */
    const untilLive = async (): Promise<void> => {
      isEvacuated = !isEvacuated;
      await all.sim.control[isEvacuated ? 'evacuate' : 'restore'](MEMBER);
      const status = isEvacuated ? 'Evacuated' : 'Online';
      for (const { title, board } of viewers) {
        await expect
          .poll(() => board.statusCell(MEMBER).textContent(), { ...POLL_OPTIONS, message: title })
          .toContain(status);
        await expect
          .poll(() => board.header.textContent(), { ...POLL_OPTIONS, message: title })
          .toContain('live ·');
      }
    };
    const areSamePages = async (): Promise<boolean> => {
      const marks = viewers.map(({ page }) => page.evaluate('document.documentElement.dataset.opened'));
      return (await Promise.all(marks)).every((mark) => mark === 'once');
    };

    it('pages stay live and logged in while each proxy and the database restart', async () => {
      for (const { watch } of all.proxies) {
        await watch.stop();
        await untilLive();
        await watch.start();
        await untilLive();
      }
      await all.server.stop();
      await all.server.start();
      await untilLive();
      expect(await areSamePages()).toBe(true);
    });

    it('pages recover and new ones open while any proxy hangs', async () => {
      // After the restarts above, nginx may still skip both of the proxies that do not hang.
      await sleep(NGINX_SKIPS_MS);
      for (const { watch } of all.proxies) {
        onTestFailed(() => watch.thaw());
        watch.freeze();
        await untilLive();
        // Sequential requests reach each proxy in turn.
        for (const { page, title } of viewers)
          for (const _ of all.proxies)
            // Only the browser can resolve the host name.
            expect(await page.evaluate(`fetch('/clusters/${KEY}').then(({ status }) => status)`), title).toBe(
              200,
            );
        watch.thaw();
        await untilLive();
      }
      expect(await areSamePages()).toBe(true);
    });

    it('a logout on one proxy applies to all', async () => {
      const [viewer] = viewers;
      if (viewer === undefined) throw new Error('expected two viewers');
      const { page, board } = viewer;
      const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
      const statuses = () =>
        Promise.all(
          all.proxies.map(async ({ watch }) => {
            const headers = { cookie, 'x-forwarded-proto': 'https', 'x-forwarded-host': HOST };
            return (await fetch(`${watch.url}/api/clusters`, { headers })).status;
          }),
        );
      await expect.poll(statuses, POLL_OPTIONS).toEqual([200, 200, 200]);
      await board.header.getByRole('button', { name: 'Logged in' }).click();
      await page
        .getByRole('group', { name: 'Session' })
        .getByRole('button', { name: 'Log out', exact: true })
        .click();
      await expect.poll(statuses, POLL_OPTIONS).toEqual([401, 401, 401]);
    });
  },
);
