import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { expect, recordText } from '../fixtures.ts';
import { BEAT_MS, WALL_FAULTS, HEALTHY, test } from '../fixtures/wall-faults.ts';
import { wallOf } from '../fixtures/wall.ts';

test.use(WALL_FAULTS);

test.describe('wall clock and data age', () => {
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

  test('the browser clock is ignored, even before the stream connects', async ({ page }) => {
    await page.addInitScript(`{
      window.titles = [];
      new MutationObserver(() => window.titles.push(document.title)).observe(document, { subtree: true, childList: true, characterData: true });
    }`);
    // Delay the stream so that the page sets a title before it connects.
    await page.route('**/api/stream**', async (route) => {
      await new Promise((resolve) => setTimeout(resolve, 1500));
      await route.continue();
    });
    for (const path of ['/wall/prod', '/wall']) {
      await page.clock.install({ time: Date.now() + 300_000 });
      const begun = page.waitForResponse('**/api/stream**');
      await page.goto(path);
      await expect(wallOf(page).drain).not.toHaveCSS('transform', 'matrix(0, 0, 0, 1, 0, 0)');
      await begun;
      await expect(page).toHaveTitle(/OK/);
      expect((await page.evaluate<string[]>('titles')).join()).not.toContain('Unknown');
    }
  });

  test('browser clock changes are ignored', async ({ page }) => {
    const { title, age, clock } = wallOf(page);
    await page.clock.install();
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
    for (const hours of [5, -29, 24]) {
      const set = new Date(Date.now() + hours * 3_600_000);
      await page.clock.setSystemTime(set);
      await expect(age).toContainText(/^live · \d s old/);
      await expect(title).toHaveText(HEALTHY);
      // The wall shows the proxy's time.
      await expect
        .poll(async () => Math.abs(Date.parse((await clock.getAttribute('datetime')) ?? '') - Date.now()))
        .toBeLessThan(4000);
    }
  });
});

test.describe('a proxy whose clock is wrong', () => {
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
        .toBeLessThan(4000);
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
    await expect(page.locator('main[data-stale]')).toBeVisible();
    await expect(age).toHaveText(/^not live · \d+ s old$/);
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
