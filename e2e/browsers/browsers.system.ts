/** A smoke test of every page in Firefox and WebKit. The browser tests in e2e/specs run only in Chromium. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { type Browser, KEYS, startBrowser } from './browser.ts';
import { failedResponse, type Launch, WAIT } from './driver.ts';
import { firefox } from './firefox.ts';
import { type ExpectedPage, PAGES } from './pages.ts';
import { OPERATOR, type Site, startSite } from './site.ts';
import { webkit } from './webkit.ts';

const ENGINES = [firefox, webkit];

/** web/app/routes.test.ts keeps this file equal to the route table. */
const ROUTES = readFileSync(join(import.meta.dirname, 'routes.txt'), 'utf8')
  .trim()
  .split(/\r?\n/);

/** Text of a page that is incomplete, in whole or in part. */
const INCOMPLETE = /.*(?:Loading.{0,30}…|Failed to load|could not be loaded).*/g;

/** Returns a function that registers cleanups. They run after the current suite, in reverse order. */
function deferUntilAfterAll(): Launch['defer'] {
  const cleanups: (() => Promise<unknown>)[] = [];
  afterAll(async () => {
    const errors: unknown[] = [];
    for (const cleanup of cleanups.toReversed()) await cleanup().catch((error) => errors.push(error));
    expect(errors).toEqual([]);
  });
  return (cleanup) => void cleanups.push(cleanup);
}

async function expectLoaded(browser: Browser, { title, shows = 'h1' }: ExpectedPage): Promise<void> {
  const state = async () => ({
    title: await browser.evaluate('document.title'),
    started: await browser.evaluate(`document.documentElement.hasAttribute('data-started')`),
    missing: (await browser.texts(shows)).length === 0 ? shows : null,
    busy: await browser.texts('[aria-busy=true]'),
    alerts: (await browser.texts('[role=alert]')).filter((text) => text !== ''),
    incomplete: (await browser.texts('#root')).join('\n').match(INCOMPLETE),
    // Most lazily loaded parts have no placeholder.
    scripts: browser.pendingRequests().filter((url) => url.endsWith('.js')),
  });
  const loaded = {
    title: expect.stringContaining(title),
    started: true,
    missing: null,
    busy: [],
    alerts: [],
    incomplete: null,
    scripts: [],
  };
  await vi.waitFor(async () => expect(await state()).toEqual(loaded), WAIT);
}

function pageOf(route: string): ExpectedPage {
  const page = PAGES[route];
  if (page === undefined) throw new Error(`${route} is not tested. Add it to e2e/browsers/pages.ts.`);
  return page;
}

test('covers exactly the routes of the web app', () => {
  expect(Object.keys(PAGES).toSorted()).toEqual(ROUTES);
});

let site: Site;
const deferForSite = deferUntilAfterAll();
beforeAll(async () => {
  if (ENGINES.some(({ whyNot }) => whyNot === undefined)) site = await startSite(deferForSite);
});

describe.for(ENGINES)('$name', (engine) => {
  if (engine.whyNot !== undefined) {
    test('opens every page', ({ skip }) => skip(engine.whyNot));
    return;
  }

  let browser: Browser;
  const defer = deferUntilAfterAll();
  beforeAll(async () => {
    browser = await startBrowser(engine, defer);
    await browser.open(`${site.url}/login?next=/help`);
    await expectLoaded(browser, pageOf('/login'));
    await browser.click('input[name=name]');
    await browser.type(OPERATOR.name);
    await browser.click('input[name=password]');
    await browser.type(OPERATOR.password + KEYS.enter);
    await expectLoaded(browser, pageOf('/help'));
    expect(await browser.takeErrors()).toEqual([]);
  });

  /** Also checks for errors if `steps` fails, because they usually show the cause. */
  async function visit(url: string, page: ExpectedPage, steps?: () => Promise<void>): Promise<void> {
    try {
      await browser.open(url);
      await expectLoaded(browser, page);
      await steps?.();
    } finally {
      const expected = page.status === undefined ? [] : [failedResponse(url, page.status)];
      expect.soft(await browser.takeErrors(), 'errors in the browser').toEqual(expected);
    }
  }

  test.for(ROUTES)('opens %s', async (route) => {
    const path = route
      .replace('*', 'nowhere')
      .replaceAll(/:(\w+)\??/g, (parameter, name: string) => site.parameters[name] ?? parameter);
    // The login page redirects a logged-in user, but the session cookie is not sent to another host name.
    const origin = route === '/login' ? site.url.replace('127.0.0.1', 'localhost') : site.url;
    await visit(origin + path, pageOf(route));
  });

  test('shows a member that goes offline and returns, without a reload', async () => {
    const row = async () => (await browser.texts('tbody tr')).find((text) => text.includes('node-3'));
    await visit(`${site.url}/clusters/edge`, { title: 'edge' }, async () => {
      await expect.poll(row, WAIT).toContain('Online');
      const loadedAt = await browser.evaluate('performance.timeOrigin');
      await site.edge.control.freeze('node-3');
      try {
        await expect.poll(row, WAIT).toContain('Offline');
      } finally {
        await site.edge.control.thaw('node-3');
      }
      await expect.poll(row, WAIT).toContain('Online');
      expect(await browser.evaluate('performance.timeOrigin')).toBeCloseTo(Number(loadedAt), -2);
    });
  });

  test('previews an evacuation in a dialog, and closes it with Escape', async () => {
    const dialogs = () => browser.texts('dialog, [role=dialog]');
    await visit(
      `${site.url}/clusters/edge/members/node-2?chart=latency`,
      { title: 'node-2 · edge', shows: 'canvas' },
      async () => {
        await browser.click('button[aria-label="Actions on node-2"]');
        await browser.click('[role=group][aria-label="Actions on node-2"] button', 'Evacuate');
        await expect.poll(dialogs, WAIT).toEqual([expect.stringContaining('db-1')]);
        await browser.type(KEYS.escape);
        await expect.poll(dialogs, WAIT).toEqual([]);
      },
    );
  });

  test('follows a link while the controls are disabled, as before the app starts', async () => {
    await visit(`${site.url}/help`, pageOf('/help'), async () => {
      // The copy has no event handlers, so only the browser can follow it.
      await browser.evaluate(`(() => {
        const link = document.querySelector('nav a[href="/incidents"]').cloneNode(true);
        link.id = 'plain';
        document.getElementById('controls').prepend(link);
        document.getElementById('controls').disabled = true;
      })()`);
      await browser.click('#plain');
      await expectLoaded(browser, pageOf('/incidents'));
    });
  });

  // An update of the browser could otherwise make the tests above blind.
  test('notices each kind of error', async () => {
    await visit(`${site.url}/help`, pageOf('/help'), async () => {
      await browser.evaluate(`void setTimeout(() => {
        console.error('logged');
        fetch('/api/missing');
        new Image().src = 'data:,';
        throw new Error('thrown');
      })`);
      const errors: string[] = [];
      const collect = async () => (errors.push(...(await browser.takeErrors())), errors);
      const kinds = ['logged', 'thrown', '/api/missing', 'img-src'];
      await expect
        .poll(collect, WAIT)
        .toEqual(expect.arrayContaining(kinds.map((kind) => expect.stringContaining(kind))));
    });
  });
});
