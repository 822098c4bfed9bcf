import type { Page } from '@playwright/test';
import { expect, expectAccessible, awaitKeyboard, test } from '../fixtures.ts';
import { fakeClustersTest, memberRow, offline, online } from '../fixtures/fake-clusters.ts';
import { awaitSettled, expectReadableLayout, wallOf } from '../fixtures/wall.ts';

const WELL = 'All 3 members are online and reachable. Instances are not monitored.';
const tileOf = (page: Page, name: string) => wallOf(page).tiles.filter({ hasText: name });

test(
  'a changed tile stays highlighted across a reload until it recovers',
  { tag: '@slow' },
  async ({ page, sim }) => {
    const { title, changes } = wallOf(page);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.goto('/wall');
    await expect(title).toHaveText(WELL);
    await expect(page.locator('[data-mark]')).toHaveCount(0);
    await sim.control.evacuate('node-3');
    const tile = tileOf(page, 'node-3');
    await expect(tile).toHaveAttribute('data-mark', 'fresh');
    await expect(tile).not.toHaveCSS('box-shadow', 'none');
    await expect(tile).toHaveCSS('animation-name', 'wall-fresh');
    await expect(tile).toHaveAttribute('aria-label', /changed recently$/);
    await expect(changes.getByRole('listitem').first()).toContainText('Evacuated');
    await expect(page.locator('[data-mark]')).toHaveCount(1);
    // The animation plays once and does not restart with each poll.
    await awaitSettled(tile);
    await expectAccessible(page, 'marked');
    await page.reload();
    await expect(tile).toHaveAttribute('data-mark', 'fresh');

    await page.emulateMedia({ reducedMotion: 'reduce' });
    await expect(tile).toHaveCSS('animation-name', 'none');
    await expect(tile).not.toHaveCSS('box-shadow', 'none');

    // A recovery is listed as a change but is not highlighted.
    await sim.control.restore('node-3');
    await expect(title).toHaveText(WELL);
    await expect(tile).toHaveAttribute('aria-label', /changed recently$/);
    await expect(page.locator('[data-mark]')).toHaveCount(0);
    await expect(tile).toHaveCSS('box-shadow', 'none');
    await expect(changes.getByRole('listitem').first()).toContainText('node-3');
    await expect(changes.getByRole('listitem').first()).toHaveCSS('box-shadow', 'none');
  },
);

test(
  'a flapping member is labeled, with its changes in one line',
  { tag: '@slow' },
  async ({ page, sim }) => {
    const { title, changes } = wallOf(page);
    await page.goto('/wall');
    await expect(title).toHaveText(WELL);
    const tile = tileOf(page, 'node-3');
    for (let time = 1; time <= 3; time += 1) {
      await sim.control.kill('node-3');
      await expect(tile).toContainText('unreachable');
      await sim.control.start('node-3');
      await expect(tile).not.toContainText('unreachable');
      // An outage ends only when both the reported status and the probe have recovered.
      await expect(tile).toContainText('Online');
    }
    // Late responses on a busy machine can raise the count.
    await expect(tile).toContainText(/Online, flapped [3-9]x/);
    await expect(changes.getByRole('listitem').filter({ hasText: 'node-3' })).toHaveText(
      /node-3 flapped [3-9]x in 10 min$/,
    );
    await expect(tile).toHaveClass(/tone-attention/);
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expectAccessible(page, 'flapping');
  },
);

fakeClustersTest(
  'many flapping members are labeled per tile and grouped in one line',
  { tag: '@slow' },
  async ({ page, serve }) => {
    // Six outages per member produce far more changes than the page's list of recent changes contains.
    const roles = (number: number) =>
      ['database-leader', 'database'].slice(Math.min(number - 1, 1), number <= 3 ? 2 : 0);
    const well = memberRow(60, (name, number) => online(name, roles(number)));
    const away = well.map((each, index) => (index < 20 ? each : offline(each.server_name, 0)));
    const boards = await serve([{ key: 'prod', members: well }]);
    const { title, changes, tiles } = wallOf(page);
    await page.setViewportSize({ width: 1920, height: 1080 });
    await page.goto(`${boards.url}/wall?shift=off`);
    await expect(title).toHaveText('All 60 members are online and reachable.');
    for (let time = 1; time <= 6; time += 1) {
      for (const members of [away, well]) boards.show([{ key: 'prod', members }]);
    }
    await expect(tiles.filter({ hasText: 'flapped 6x' })).toHaveCount(40);
    await expect(changes.getByRole('listitem').filter({ hasText: 'flapped' })).toHaveText([
      /node-\d+ and 39 others flapped 6x in 10 min$/,
    ]);
    await expectReadableLayout(page, { width: 1920, height: 1080 }, 'flapping');
    // The flap count survives a reload.
    await page.reload();
    await expect(tiles.filter({ hasText: 'flapped 6x' })).toHaveCount(40);
  },
);

test.describe('the browser tab', () => {
  test.use({ failedRequestsExpected: true });

  test(
    'shows the status in its title and icon',
    { tag: '@slow' },
    async ({ page, request, sim, rollcall }) => {
      const icon = page.locator('link[rel=icon]');
      const addresses = [
        '/clusters/prod',
        '/clusters/prod/members/node-1',
        '/clusters/prod/timeline',
        '/wall',
      ];
      for (const address of addresses) {
        await page.goto(address);
        await expect(page).toHaveTitle(/^● OK/);
        await expect(icon).toHaveAttribute('href', /\/mark-[\w-]+\.svg$/);
        expect(await icon.getAttribute('href')).not.toMatch(/degraded|critical|unknown/);
      }
      await sim.control.kill('node-3');
      for (const address of addresses) {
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
      await expect.poll(() => textOf('h1')).toBe(WELL);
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
      await expect(wallOf(page).title).toHaveText(WELL);
      await expect(note(page)).toHaveCount(0);
      const quiet = await browser.newPage();
      await quiet.addInitScript(RECORDER);
      await quiet.goto(`${rollcall.url}/wall`);
      await expect(wallOf(quiet).title).toHaveText(WELL);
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
