/** The wall never shows old data as live, whichever part fails: network, proxy, cluster, clock or page. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page, Browser } from '@playwright/test';
import { expect, expectAccessible, keyboardOf, recordText } from '../fixtures.ts';
import { dashboardOf } from '../fixtures/dashboard.ts';
import { HEALTHY_MEMBERS, fakeClustersTest, NOW_MS, TOO_OLD_MS } from '../fixtures/fake-clusters.ts';
import { HEALTHY } from '../fixtures/healthy.ts';
import { pauseClock } from '../fixtures/page-clock.ts';
import {
  BEAT_MS,
  UNREADABLE,
  WALL_FAULTS,
  coverOf,
  isMarked,
  mark,
  test,
  openUncheckedPage,
} from '../fixtures/wall-faults.ts';
import { wallOf } from '../fixtures/wall.ts';
import { withoutRendering } from '../fixtures/without-rendering.ts';

test.use(WALL_FAULTS);

/** Three missed polls, plus the page's one-second check interval. */
const STALE_WITHIN_MS = 3 * BEAT_MS + 1000;

async function expectStale(page: Page): Promise<void> {
  const { verdict, tiles, age } = wallOf(page);
  await expect(verdict).toContainText(/No fresh data.*since \d\d:\d\d/);
  await expect(tiles.first()).toContainText('was Online');
  await expect(page.locator('main > .wall-hatched')).toBeVisible();
  await expect(age).toContainText('not live');
  await expect(page).toHaveTitle(/Unknown/);
  // The watchdog overlay is only for pages that can no longer update themselves.
  await expect(coverOf(page)).toHaveCSS('opacity', '0');
}

/**
 * Checks that the wall is marked stale in time after `fault`. Requires `page.clock.install()`. The page clock
 * is paused, so machine load does not affect the result.
 */
async function expectStaleInTime(page: Page, fault: () => unknown): Promise<void> {
  // Wait until live data replaces the server-rendered page.
  await expect(wallOf(page).age).toContainText(/^live/);
  await pauseClock(page);
  await fault();
  await page.clock.runFor(STALE_WITHIN_MS);
  await expect(page.locator('main[data-stale]')).toBeVisible();
  // The age is at least three poll intervals.
  await expect(wallOf(page).age).toContainText(/^not live · (?:[3-9]|\d\d) s old/);
  await page.clock.resume();
  await expectStale(page);
}

test('a hung or stopped proxy marks the wall stale until it recovers', async ({ page, rollcall }) => {
  const { title, age } = wallOf(page);
  await page.clock.install();
  await page.goto('/wall');
  await expect(title).toHaveText(HEALTHY);
  await mark(page);
  await expectStaleInTime(page, () => rollcall.freeze());
  await expectAccessible(page, 'old data');
  rollcall.thaw();
  await expect(title).toHaveText(HEALTHY);
  await expectStaleInTime(page, () => rollcall.kill());
  await rollcall.start();
  await expect(title).toHaveText(HEALTHY);
  await expect(age).toContainText(/live · \d s old/);
  expect(await isMarked(page)).toBe(true);
});

test(
  'a silent network failure marks the wall stale until it recovers',
  { tag: '@slow' },
  async ({ page, relay }) => {
    const { title } = wallOf(page);
    const keyboard = keyboardOf(page);
    await page.clock.install();
    await page.goto(`${relay.url}/wall`);
    await expect(title).toHaveText(HEALTHY);
    await keyboard.arrived();
    await expectStaleInTime(page, () => relay.cut());
    relay.restore();
    await expect(title).toHaveText(HEALTHY);
    // Repeat in offline mode. It blocks only new connections, so the relay must cut the open one.
    await expectStaleInTime(page, async () => {
      relay.cut();
      await page.context().setOffline(true);
    });
    relay.restore();
    await page.context().setOffline(false);
    await expect(title).toHaveText(HEALTHY);
  },
);

test(
  'an unreachable cluster and a loss of quorum are faults, and only a lost proxy marks the wall stale',
  { tag: '@slow' },
  async ({ page, rollcall, sim }) => {
    const { title, verdict, age, tiles, database } = wallOf(page);
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
    const members = await sim.control.members();
    await Promise.all(members.map(({ name }) => sim.control.freeze(name)));
    await expect(verdict).toContainText(/^prod·Outage.*unreachable.*since \d\d:\d\d/);
    await expect(page.getByRole('main')).toHaveAttribute('data-wall-level', 'critical');
    await expect(page.locator('main[data-stale], main > .wall-hatched, .tone-online')).toHaveCount(0);
    await expect(age).toContainText('no response · member list');
    await expect(coverOf(page)).toHaveCSS('opacity', '0');
    for (const { name } of members) await sim.control.thaw(name);
    await expect(title).toHaveText(HEALTHY);
    // The remaining member responds to probes, so only the member list is stale.
    await sim.control.loseQuorum();
    await expect(verdict).toContainText('Critical');
    await expect(age).toContainText('1 server responds · member list');
    await expect(coverOf(page)).toHaveCSS('opacity', '0');
    // The title names the two unreachable members. The status of the third is not known.
    await expect(title).toContainText(/the daemons of node-\d and node-\d are not running/);
    await expect(tiles).toHaveText([/Unknown but reachable$/]);
    await expect(title).toContainText('Quorum is lost');
    await expect(database).toHaveCount(0);
    // Without the proxy, problems also become last known states.
    await rollcall.kill();
    await expect(verdict).toContainText(/No fresh data.*since \d\d:\d\d/);
    await expect(page.locator('.loud')).toHaveCount(0);
    await expect(tiles.filter({ hasText: /was (Unreachable|Offline)/ })).toHaveCount(2);
  },
);

fakeClustersTest(
  'an empty member list is marked stale only after updates stop',
  { tag: '@slow' },
  async ({ page, serve }) => {
    const boards = await serve([{ key: 'prod', members: [] }]);
    const { verdict, age } = wallOf(page);
    const old = page.getByRole('region', { name: 'Stale data' });
    await page.clock.install();
    await page.goto(`${boards.url}/clusters/prod`);
    await expect(verdict).toContainText('LXD lists no members at all.');
    await expect(old).toHaveCount(0);
    const keyboard = keyboardOf(page);
    await page.goto(`${boards.url}/wall/prod`);
    await expect(verdict).toContainText('LXD lists no members at all.');
    await expect(verdict).toContainText('Unknown');
    await expect(verdict).not.toContainText('No fresh data');
    await expect(age).toContainText(/^live · /);
    await expect(page.getByText('LXD lists no members.', { exact: true })).toBeVisible();
    await expect(page.locator('main[data-stale]')).toHaveCount(0);
    await keyboard.arrived();
    await boards.close();
    await page.clock.fastForward('40:00');
    await expect(verdict).toContainText(/No fresh data.*since/);
    await expect(age).toContainText('not live');
    await expect(page.getByText('No data yet.')).toBeVisible();
  },
);

test(
  'unreadable frames mark the wall stale until valid ones arrive',
  { tag: '@slow' },
  async ({ browser, relay }) => {
    const page = await openUncheckedPage(browser);
    const { title } = wallOf(page);
    await page.clock.install();
    await page.goto(`${relay.url}/wall`);
    await expect(title).toHaveText(HEALTHY);
    await expectStaleInTime(page, () => relay.rewrite(UNREADABLE));
    relay.rewrite(null);
    await expect(title).toHaveText(HEALTHY);
  },
);

test.describe('with instances on the tiles', () => {
  test.use({ certificate: 'viewer', viewport: { width: 1920, height: 1080 } });

  test(
    'a stale wall has a tile for every member, without numbers',
    { tag: '@slow' },
    async ({ page, rollcall, sim }) => {
      const tile = wallOf(page).tiles.filter({ hasText: 'node-3' });
      await page.goto('/wall');
      // The browser drops the number of running instances if it does not fit beside this one.
      await expect(tile).toContainText(/1 in error.*memory/);
      await sim.control.kill('node-3');
      await expect(wallOf(page).title).toContainText('The daemon of node-3 is not running');
      await rollcall.kill();
      await expectStale(page);
      await expect(tile).toContainText(/was (?:Offline|Unreachable)/);
      await expect(wallOf(page).members).not.toContainText(/running|in error|memory/);
    },
  );
});

/** The wrong clocks differ by hours. */
const SAME_TIME_MS = 60_000;

fakeClustersTest(
  'the browser clock is ignored before the stream connects',
  { tag: '@slow' },
  async ({ page, serve }) => {
    const boards = await serve([{ key: 'prod', members: HEALTHY_MEMBERS }]);
    await page.addInitScript(`{
    window.titles = [];
    new MutationObserver(() => window.titles.push(document.title)).observe(document, { subtree: true, childList: true, characterData: true });
  }`);
    await page.route('**/api/stream**', () => {});
    await page.clock.install({ time: NOW_MS + 2 * TOO_OLD_MS });
    for (const path of ['/wall/prod', '/wall']) {
      await page.goto(boards.url + path);
      await dashboardOf(page).started();
      await expect(wallOf(page).drain).not.toHaveCSS('transform', 'matrix(0, 0, 0, 1, 0, 0)');
      await expect(page).toHaveTitle(/OK/);
      expect((await page.evaluate<string[]>('titles')).join()).not.toContain('Unknown');
    }
  },
);

test(
  'a page without a cluster is not live while its messages are late',
  { tag: '@slow' },
  async ({ page }) => {
    // Backdating the messages has the effect of a backlog, without the wait.
    await page.addInitScript(`{
    window.lagMs = 0;
    window.EventSource = class extends EventSource {
      addEventListener(type, listener) {
        if (type === 'hello' || type === 'error') return super.addEventListener(type, listener);
        super.addEventListener(type, ({ data }) => {
          const frame = JSON.parse(data);
          listener({ data: JSON.stringify({ ...frame, nowMs: frame.nowMs - lagMs }) });
        });
      }
    };
  }`);
    await page.goto('/settings');
    const header = page.getByRole('banner');
    await expect(header.getByText(/^live/)).toBeVisible();
    await Promise.all([page.waitForRequest(/api\/stream/), page.evaluate('lagMs = 60_000')]);
    await expect(header.getByText(/^not live/)).toBeVisible();
    await page.evaluate('lagMs = 0');
    await expect(header.getByText(/^live/)).toBeVisible();
  },
);

test.describe('wall clock and data age', { tag: '@slow' }, () => {
  test('the bar stays full until a poll is due, and old data is not live after sleep', async ({
    page,
    browser,
  }) => {
    const { title, age, drain } = wallOf(page);
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
    // Wait for a member list that arrives on time. Some are late on a busy machine.
    const fullForMs = () =>
      drain.evaluate((bar: { style: { animationDelay: string } }) =>
        Number.parseFloat(bar.style.animationDelay),
      );
    await expect.poll(fullForMs).toBeGreaterThan(BEAT_MS);

    const seen = await recordText(age);
    const pid = await rendererOf(browser, page);
    process.kill(pid, 'SIGSTOP');
    try {
      // The renderer is suspended, so there is no condition to wait for.
      await new Promise((resolve) => setTimeout(resolve, 4 * BEAT_MS));
    } finally {
      process.kill(pid, 'SIGCONT');
    }
    await expect(age).toContainText(/^live · \d s old/);
    await expect(title).toHaveText(HEALTHY);
    // Data older than three poll intervals must never be labeled live.
    for (const text of await seen()) expect(text).not.toMatch(/^live · (?:[4-9]|\d\d+) s old/);
  });

  test('browser clock changes are ignored', async ({ page }) => {
    const { title, age, clock } = wallOf(page);
    await page.clock.install();
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
    for (const hours of [5, -29]) {
      const set = new Date(Date.now() + hours * 3_600_000);
      await page.clock.setSystemTime(set);
      await expect(age).toContainText(/^live · \d s old/);
      await expect(title).toHaveText(HEALTHY);
      // The wall shows the proxy's time.
      await expect
        .poll(async () => Math.abs(Date.parse((await clock.getAttribute('datetime')) ?? '') - Date.now()))
        .toBeLessThan(SAME_TIME_MS);
    }
  });
});

test.describe('a proxy whose clock is wrong', { tag: '@slow' }, () => {
  /** Clock offsets in ms. */
  const WRONG = { ahead: 5 * 3_600_000, behind: -29 * 3_600_000 };

  test('determines the data age, and a backward jump does not count as fresh data', async ({
    page,
    rollcall,
    sim,
  }, testInfo) => {
    const { title, age, clock } = wallOf(page);
    const set = testInfo.outputPath('clock');
    const setClock = (offMs: number) => writeFile(set, String(offMs));
    const expectClock = (offMs: number) =>
      expect
        .poll(async () =>
          Math.abs(Date.parse((await clock.getAttribute('datetime')) ?? '') - Date.now() - offMs),
        )
        .toBeLessThan(SAME_TIME_MS);
    await setClock(WRONG.ahead);
    await rollcall.kill();
    await rollcall.start({
      NODE_OPTIONS: `--import ${join(import.meta.dirname, '../system/wrong-clock.ts')}`,
      ROLLCALL_TEST_CLOCK: set,
    });
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
    await expectClock(WRONG.ahead);
    // Change the proxy's clock while the page is open.
    await setClock(WRONG.behind);
    await expectClock(WRONG.behind);
    await expect(age).toContainText(/^live · \d s old/);
    await expect(title).toHaveText(HEALTHY);
    // Set the clock back again just as the cluster hangs. The data must still become stale.
    for (const { name } of await sim.control.members()) await sim.control.freeze(name);
    await setClock(2 * WRONG.behind);
    await expect(age).toHaveText(/^no response · member list \d+ s old$/);
    await expect(page.locator('.tone-online')).toHaveCount(0);
    await expect(page).toHaveTitle(/Unknown/);
  });
});

/** Returns the PID of the page's renderer process. */
async function rendererOf(browser: Browser, page: Page): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const renderers = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  await session.detach();
  // Keep the page busy, then pick the renderer that used the most CPU time.
  await page.evaluate('for (const end = Date.now() + 300; Date.now() < end; );');
  const again = await browser.newBrowserCDPSession();
  const { processInfo: later } = await again.send('SystemInfo.getProcessInfo');
  await again.detach();
  const busy = later
    .filter(({ id }) => renderers.includes(id))
    .map(({ id, cpuTime }) => ({
      id,
      spent: cpuTime - (processInfo.find((each) => each.id === id)?.cpuTime ?? 0),
    }))
    .toSorted((a, b) => b.spent - a.spent)[0];
  if (busy === undefined) throw new Error('no process draws the page');
  return busy.id;
}

/**
 * Blocks the page's main thread for `forMs` and returns the first and last screencast frames as base64 PNGs.
 */
async function filmHanging(page: Page, forMs: number): Promise<{ first: string; last: string }> {
  const session = await page.context().newCDPSession(page);
  const pictures: string[] = [];
  session.on('Page.screencastFrame', ({ data, sessionId }) => {
    pictures.push(data);
    void session.send('Page.screencastFrameAck', { sessionId });
  });
  await session.send('Page.startScreencast', { format: 'png' });
  await expect.poll(() => pictures.length).toBeGreaterThan(0);
  pictures.splice(0, pictures.length - 1);
  const hanging = page.evaluate(`for (const end = performance.now() + ${forMs}; performance.now() < end; );`);
  let hangs = true;
  void hanging.finally(() => (hangs = false));
  let seen: string[] = [];
  // Ignore frames that arrive after the main thread resumes.
  await expect(() => {
    if (hangs) seen = [...pictures];
    expect(hangs).toBe(false);
  }).toPass({ intervals: [100], timeout: forMs + 10_000 });
  await session.send('Page.stopScreencast');
  await session.detach();
  const [first, last] = [seen[0], seen.at(-1)];
  if (first === undefined || last === undefined) throw new Error('no picture was taken');
  return { first, last };
}

/** How long the watchdog covers a wall before it reloads the page. */
const RECOVER_AFTER_MS = 15_000;

type Box = { x: number; y: number; width: number; height: number };

/**
 * Returns the highest color channel value (0 to 255) in an area of a PNG. `page` is only used to decode it.
 */
const brightest = (page: Page, png: string, { x, y, width, height }: Box) =>
  page.evaluate<number>(`(async () => {
    const bytes = Uint8Array.from(atob('${png}'), (letter) => letter.charCodeAt(0));
    const picture = await createImageBitmap(new Blob([bytes]));
    const context = new OffscreenCanvas(${Math.floor(width)}, ${Math.floor(height)}).getContext('2d');
    context.drawImage(picture, -${Math.ceil(x)}, -${Math.ceil(y)});
    const { data } = context.getImageData(0, 0, context.canvas.width, context.canvas.height);
    return data.reduce((most, value, index) => (index % 4 === 3 ? most : Math.max(most, value)), 0);
  })()`);

test.describe('the watchdog', { tag: '@slow' }, () => {
  test('covers a page whose scripts have stopped', async ({ page }) => {
    await page.clock.install();
    await page.goto('/wall');
    await expect(wallOf(page).title).toHaveText(HEALTHY);
    await expect(wallOf(page).age).toContainText(/^live/);
    await expect(coverOf(page)).toHaveCSS('opacity', '0');
    // Stop all timers to simulate a tab that still paints but runs no scripts.
    await pauseClock(page);
    await expect(coverOf(page)).toHaveCSS('opacity', '1');
    await expect(coverOf(page)).toContainText(/No fresh data since \d\d:\d\d:\d\d UTC/);
    await expect(wallOf(page).drain).toHaveCSS('transform', 'matrix(0, 0, 0, 1, 0, 0)');
    const box = await coverOf(page).boundingBox();
    expect(box).toMatchObject({ x: 0, y: 0, ...page.viewportSize() });
  });

  test('covers a page whose main thread hangs', async ({ page }) => {
    const { title } = wallOf(page);
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
    await expect(wallOf(page).age).toContainText(/^live/);
    await expect(coverOf(page)).toHaveCount(1);
    const [board, note] = [await title.boundingBox(), await coverOf(page).locator('p').boundingBox()];
    if (board === null || note === null) throw new Error('no board');
    const { first, last } = await filmHanging(page, 7 * BEAT_MS);
    expect(await brightest(page, first, board)).toBeGreaterThan(200);
    expect(await brightest(page, last, board)).toBeLessThan(100);
    expect(await brightest(page, last, note)).toBeGreaterThan(200);
    // The page recovers automatically.
    await expect(coverOf(page)).toHaveCSS('opacity', '0');
    await expect(title).toHaveText(HEALTHY);
  });

  test('covers a crashed wall and reloads the page', async ({ browser, rollcall, sim }) => {
    const page = await openUncheckedPage(browser);
    const { title } = wallOf(page);
    await page.clock.install();
    await page.goto(`${rollcall.url}/wall`);
    await expect(title).toHaveText(HEALTHY);
    await expect(wallOf(page).age).toContainText(/^live/);
    await mark(page);
    // Make the next render throw, but not the handling of the stream.
    await page.evaluate(
      'OffscreenCanvasRenderingContext2D.prototype.measureText = () => { throw new Error("broken") }',
    );
    await sim.control.evacuate('node-3');
    await expect(coverOf(page)).toHaveCSS('opacity', '1');
    await expect(coverOf(page)).toContainText(/No fresh data since/);
    await expect(coverOf(page)).toHaveAttribute('data-covers');
    await page.clock.fastForward(RECOVER_AFTER_MS);
    await expect(title).toHaveText('node-3 is evacuated');
    expect(await isMarked(page)).toBe(false);
    await expect(coverOf(page)).toHaveCSS('opacity', '0');
  });

  test('covers a wall awaiting its first snapshot only when its scripts stop', async ({
    browser,
    relay,
    rollcall,
  }) => {
    const page = await openUncheckedPage(browser);
    // The cluster list loads, but the stream frames are invalid, so the wall never gets member data.
    relay.rewrite(UNREADABLE);
    await withoutRendering(page);
    await page.clock.install();
    await page.goto(`${relay.url}/wall`);
    const awaited = page.getByRole('region', { name: 'prod' });
    await expect(awaited).toContainText('OK');
    await expect(page).toHaveTitle(/^● OK · prod/);
    rollcall.freeze();
    await expect(awaited).toContainText('Unknown');
    await expect(page).toHaveTitle(/^\? Unknown · prod/);
    await expect(page.locator('link[rel=icon]')).toHaveAttribute('href', /mark-unknown/);
    await expect(awaited).toContainText(/No data (?:from this cluster )?for (?:[7-9]|\d\d)\ss/);
    await expect(coverOf(page)).toHaveCSS('opacity', '0');
    await pauseClock(page);
    await expect(coverOf(page)).toHaveCSS('opacity', '1');
    await expect(coverOf(page)).toContainText(/No fresh data since \d\d:\d\d:\d\d UTC/);
  });

  test('covers nothing on other pages, nor once the wall has been left', async ({ page }) => {
    await page.goto('/');
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expect(coverOf(page)).toHaveCount(0);
    await page.goto('/wall');
    await expect(wallOf(page).title).toHaveText(HEALTHY);
    await expect(coverOf(page)).toHaveCount(1);
    await page.evaluate('history.back()');
    await expect(page.getByRole('banner')).toBeVisible();
    await expect(coverOf(page)).toHaveCount(0);
  });
});
