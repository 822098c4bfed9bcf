/** What the wall of one cluster shows, and how it draws attention to a problem. */

import type { Locator, Page } from '@playwright/test';
import { expect, expectAccessible, test, awaitKeyboard } from '../fixtures.ts';
import { fakeClustersTest, memberRow, offline, online } from '../fixtures/fake-clusters.ts';
import { HEALTHY } from '../fixtures/healthy.ts';
import { expectReadableLayout, resizeWall, wallOf } from '../fixtures/wall.ts';

const WIDE = { width: 1920, height: 1080 };

const areaShareOf = async (part: Locator): Promise<number> => {
  const { width = 0, height = 0 } = (await part.boundingBox()) ?? {};
  return (width * height) / (WIDE.width * WIDE.height);
};

test(
  'members fill a healthy wall, also in maintenance, and a problem takes over',
  { tag: '@quick' },
  async ({ page, sim }) => {
    const { title, verdict, tiles, lastIncident, database, clock, age } = wallOf(page);
    await page.setViewportSize(WIDE);
    await page.goto('/wall/prod');
    await expect(title).toHaveText(HEALTHY);
    await expect(verdict).toContainText('Instances are not monitored.');
    await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
    await expect(page.getByRole('banner')).toHaveCount(0);
    await expect(page.locator('a, button, input, select, [tabindex]')).toHaveCount(0);
    await expect(lastIncident).toHaveText(/^No incident in \d+ s of history$/);
    await expect(tiles.first().getByRole('img', { name: 'Load' })).toBeVisible();
    await expect(database).toHaveCount(0);
    await expect(clock).toHaveText(/^\d\d:\d\d:\d\d UTC$/);
    await expect(age).toContainText(/live · \d s old/);
    const shares = await Promise.all((await tiles.all()).map(areaShareOf));
    expect(shares.reduce((sum, each) => sum + each)).toBeGreaterThan(0.65);

    await expect(verdict).toContainText("Ceph's health is not monitored.");

    await sim.control.evacuate('node-3');
    await expect(title).toHaveText('node-3 is evacuated');
    await expect(tiles.filter({ hasText: 'node-3' })).toContainText('Evacuated');
    await expect(page.locator('.loud')).toHaveCount(0);

    await sim.control.kill('node-2');
    await expect(title).toContainText('The daemon of node-2 is not running');
    await expect(verdict).toContainText(/^prod·Degraded.*for \d+\ss, since \d\d:\d\d/);
    await expect(verdict.getByRole('note', { name: 'Next step' })).toContainText('node-2');
    await expect(tiles).toHaveText([/node-1/, /node-3.*Evacuated/]);
    await expect(database).toHaveText('2 of 3 voters: no other may fail');
    expect(await areaShareOf(verdict)).toBeGreaterThan(0.5);
  },
);

test.describe('with access to instances', () => {
  test.use({ certificate: 'admin', plans: { prod: { members: 3, instances: 0, speed: 10 } } });

  test(
    'hides the time without an incident when a problem starts',
    { tag: '@slow' },
    async ({ page, sim }) => {
      const { tiles, verdict, lastIncident } = wallOf(page);
      const db = { project: 'default', name: 'db-1' };
      const config = { 'user.rollcall.watch': 'true' };
      await sim.control.createInstance({ ...db, member: 'node-2', status: 'Running', config });
      await page.goto('/wall/prod');
      await expect(tiles.nth(1)).toContainText('1 running');
      await expect(lastIncident).toHaveCount(1);

      await sim.control.exitInstance(db);
      await expect(verdict).toContainText('Degraded');
      // Without retries, because the incident that opens later hides the text too.
      expect(await lastIncident.count()).toBe(0);
    },
  );

  test('names the instances of a dead host', { tag: '@slow' }, async ({ page, sim }) => {
    const { tiles, title, verdict } = wallOf(page);
    const running = { project: 'default', member: 'node-2', status: 'Running' } as const;
    await sim.control.createInstance({ ...running, name: 'db-1' });
    await sim.control.createInstance({ ...running, name: 'job', ephemeral: true });
    await page.goto('/wall/prod?shift=off');
    await resizeWall(page, WIDE);
    await expect(tiles.nth(1)).toHaveText(
      /^node-22 runningdb-1jobLoadload \d+%last \d+ smemory \d+% · storage \d+%$/,
    );

    await sim.control.cutPower('node-2');
    await expect(title).toContainText('2 instances affected');
    await expect(verdict.getByRole('group', { name: 'State unknown' })).toContainText('db-1');
    await expect(tiles).toHaveText([/^node-1/, /^node-3/]);
    await expectReadableLayout(page, WIDE, 'a dead host');
    await expectAccessible(page, 'a dead host');
  });
});

fakeClustersTest('many flapping members are labeled per tile', { tag: '@slow' }, async ({ page, serve }) => {
  // Six outages per member produce far more changes than the page's list of recent changes contains.
  const roles = (number: number) =>
    ['database-leader', 'database'].slice(Math.min(number - 1, 1), number <= 3 ? 2 : 0);
  const well = memberRow(60, (name, number) => online(name, roles(number)));
  const away = well.map((each, index) => (index < 20 ? each : offline(each.server_name, 0)));
  const boards = await serve([{ key: 'prod', members: well }]);
  const { title, tiles, apart } = wallOf(page);
  const flapping = tiles.or(apart).filter({ hasText: 'flapped 6x' });
  await page.setViewportSize(WIDE);
  await page.goto(`${boards.url}/wall?shift=off`);
  await expect(title).toHaveText('All 60 members are online');
  for (let time = 1; time <= 6; time += 1) {
    for (const members of [away, well]) boards.show([{ key: 'prod', members }]);
  }
  await expect(flapping).toHaveCount(40);
  await expect(flapping.first()).toHaveClass(/tone-attention/);
  await expectReadableLayout(page, WIDE, 'flapping');
  await expectAccessible(page, 'flapping');
  // The flap count survives a reload.
  await page.reload();
  await expect(flapping).toHaveCount(40);
});

test.describe('the browser tab', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'shows the status in its title and icon',
    { tag: '@slow' },
    async ({ page, request, sim, rollcall }) => {
      const icon = page.locator('link[rel=icon]');
      for (const address of ['/clusters/prod/members/node-1', '/clusters/prod']) {
        await page.goto(address);
        await expect(page).toHaveTitle(/^● OK/);
        await expect(icon).toHaveAttribute('href', /\/mark-[\w-]+\.svg$/);
        expect(await icon.getAttribute('href')).not.toMatch(/degraded|critical|unknown/);
      }
      await sim.control.kill('node-3');
      for (const address of ['/clusters/prod/timeline', '/wall']) {
        await page.goto(address);
        await expect(page).toHaveTitle(/^▲ Degraded/);
        await expect(icon).toHaveAttribute('href', /\/mark-degraded-/);
      }
      const response = await request.get((await icon.getAttribute('href')) ?? '');
      expect(response.headers()['content-type']).toContain('image/svg+xml');
      // With the proxy down, the icon must come from the browser cache.
      await awaitKeyboard(page);
      await rollcall.kill();
      await expect(page).toHaveTitle(/^\? Unknown/);
      await expect(icon).toHaveAttribute('href', /\/mark-unknown-/);
      const fetchCachedIcon = `fetch(document.querySelector('link[rel=icon]').href, { cache: 'force-cache' }).then(({ ok }) => ok)`;
      expect(await page.evaluate(fetchCachedIcon)).toBe(true);
      await rollcall.start();
      await expect(icon).toHaveAttribute('href', /\/mark-degraded-/);
    },
  );
});

test.describe('sound', () => {
  // With faster polls, opening a second page on a busy machine can make the data stale, which has its own chime.
  test.use({ beatMs: 2000 });

  /** Records the frequency of each tone, in Hz. */
  const RECORDER = `{
    window.tones = [];
    window.contexts = 0;
    const Context = window.AudioContext;
    window.AudioContext = class extends Context { constructor() { super(); window.contexts += 1; } };
    const Oscillator = window.OscillatorNode;
    window.OscillatorNode = class extends Oscillator {
      constructor(context, options) { super(context, options); window.tones.push(options.frequency); }
    };
  }`;
  const tonesOn = (page: Page) => page.evaluate<number[]>('tones');
  const note = (page: Page) => page.getByText('The browser has blocked sound');

  test(
    'prompts for interaction when the browser blocks autoplay',
    { tag: '@slow' },
    async ({ playwright, rollcall, sim }, info) => {
      const browser = await launch(playwright, info, '--autoplay-policy=document-user-activation-required');
      const page = await browser.newPage();
      await page.addInitScript(RECORDER);
      await page.goto(`${rollcall.url}/wall?sound=on`);
      // Playwright's page queries count as user gestures, so use CDP until the click.
      const session = await page.context().newCDPSession(page);
      const textOf = async (selector: string): Promise<unknown> => {
        const expression = `document.querySelector('${selector}')?.textContent`;
        return (await session.send('Runtime.evaluate', { expression, userGesture: false })).result.value;
      };
      await expect.poll(() => textOf('h1')).toBe(HEALTHY);
      await expect.poll(() => textOf('.wall-note')).toContain('The browser has blocked sound');
      await page.mouse.click(300, 300);
      await expect(note(page)).toHaveCount(0);
      expect(await tonesOn(page)).toEqual([]);
      await sim.control.kill('node-3');
      await expect.poll(() => tonesOn(page)).toEqual([660, 440]);
      await browser.close();
    },
  );

  test(
    'autoplays when allowed and set in the URL: worse, no data, better',
    { tag: '@slow' },
    async ({ playwright, rollcall, sim }, info) => {
      const browser = await launch(playwright, info, '--autoplay-policy=no-user-gesture-required');
      const page = await browser.newPage();
      await page.addInitScript(RECORDER);
      await page.goto(`${rollcall.url}/wall/prod?sound=on`);
      await expect(wallOf(page).title).toHaveText(HEALTHY);
      await expect(note(page)).toHaveCount(0);
      const quiet = await browser.newPage();
      await quiet.addInitScript(RECORDER);
      await quiet.goto(`${rollcall.url}/wall`);
      await expect(wallOf(quiet).title).toHaveText(HEALTHY);
      await sim.control.kill('node-3');
      await expect.poll(() => tonesOn(page)).toEqual([660, 440]);
      await expect(quiet).toHaveTitle(/Degraded/);
      expect(await quiet.evaluate('contexts')).toBe(0);
      await quiet.close();
      rollcall.freeze();
      await expect.poll(() => tonesOn(page)).toEqual([660, 440, 330, 330]);
      await sim.control.start('node-3');
      rollcall.thaw();
      await expect.poll(() => tonesOn(page)).toEqual([660, 440, 330, 330, 440, 660]);
      await browser.close();
    },
  );
});

type Launcher = Parameters<Parameters<typeof test>[2]>[0]['playwright'];
type Info = { project: { use: { launchOptions?: { args?: string[] } } } };

/** Launches a separate browser with one extra argument. */
const launch = ({ chromium }: Launcher, { project }: Info, argument: string) =>
  chromium.launch({
    ...project.use.launchOptions,
    args: [...(project.use.launchOptions?.args ?? []), argument],
  });
