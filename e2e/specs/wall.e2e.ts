/** What the wall of one cluster shows, and how it draws attention to a change. */
import type { Page } from '@playwright/test';
import { expect, expectAccessible, test, awaitKeyboard } from '../fixtures.ts';
import { expectReadableLayout, resizeWall, wallOf, awaitSettled } from '../fixtures/wall.ts';
import { HEALTHY } from '../fixtures/healthy.ts';
import { fakeClustersTest, memberRow, offline, online } from '../fixtures/fake-clusters.ts';

test('shows changes, fault tolerance, the time and the data age', async ({ page, sim }) => {
  const { title, tiles, changes, database, clock, age } = wallOf(page);
  await page.goto('/wall/prod');
  await expect(title).toHaveText(HEALTHY);
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
  await expect(page.getByRole('banner')).toHaveCount(0);
  await expect(page.locator('a, button, input, select, [tabindex]')).toHaveCount(0);
  await expect(changes).toContainText('No changes yet.');
  await expect(database).toContainText('can lose 1 more');
  await expect(clock).toContainText(/^\d\d:\d\d:\d\d.*\d{4} · UTC$/);
  await expect(age).toContainText(/live · \d s old/);

  await sim.control.evacuate('node-3');
  await expect(tiles.filter({ hasText: 'node-3' })).toContainText('Evacuated');
  await expect(changes.getByRole('listitem').first()).toHaveText(
    /^\d\d:\d\d:\d\d node-3 Online → Evacuated$/,
  );
  await sim.control.kill('node-2');
  await expect(title).toContainText('node-2 is offline');
  await expect(database).toContainText('none to spare');
  expect(await changes.getByRole('listitem').count()).toBe(3);
});

test.describe('with access to instances', () => {
  test.use({ certificate: 'admin', plans: { prod: { members: 3, instances: 0, speed: 10 } } });

  test(
    'names the instances of a dead host on its tile, or else in the banner',
    { tag: '@slow' },
    async ({ page, sim }) => {
      const { tiles, verdict } = wallOf(page);
      const db = { project: 'default', name: 'db-1', status: 'Running' } as const;
      const screen = { width: 1920, height: 1080 };
      await sim.control.createInstance({ ...db, member: 'node-2' });
      await page.goto('/wall/prod?shift=off');
      await resizeWall(page, screen);
      await expect(tiles.nth(1)).toContainText(/1 running.*db-1/);
      // Display links can read this response, so it must have no other fields.
      const response = await page.request.get('/api/clusters/prod/instance-states');
      expect(await response.json()).toHaveProperty('value', [{ ...db, location: 'node-2' }]);

      await sim.control.cutPower('node-2');
      await expect(verdict).toContainText('1 instance affected');
      await expect(tiles.nth(1)).toContainText(/1 was running.*db-1/);
      await expect(verdict.getByText('db-1')).toBeHidden();
      await expectReadableLayout(page, screen, 'a dead host');
      await page.goto('/wall/prod?show=none');
      await expect(verdict.getByText('db-1')).toBeVisible();
    },
  );

  test('counts an ephemeral instance as affected', { tag: '@slow' }, async ({ board, page, sim }) => {
    const { tiles, verdict } = wallOf(page);
    const running = { project: 'default', member: 'node-2', status: 'Running' } as const;
    await sim.control.createInstance({ ...running, name: 'db-1' });
    await sim.control.createInstance({ ...running, name: 'job', ephemeral: true });
    await page.goto('/wall/prod?shift=off');
    await expect(tiles.nth(1)).toContainText('2 running');
    await sim.control.cutPower('node-2');
    await expect(verdict).toContainText('2 instances affected');
    await expect(tiles.nth(1)).toContainText('2 were running');

    await board.open();
    await expect(board.problems).toContainText('Affects db-1 and 1 other.');
    await expect(board.problems.getByRole('link', { name: 'db-1' })).toHaveAttribute('href', /db-1/);
  });
});

const tileOf = (page: Page, name: string) => wallOf(page).tiles.filter({ hasText: name });

test(
  'a changed tile stays highlighted across a reload until it recovers',
  { tag: '@slow' },
  async ({ page, sim }) => {
    const { title, changes } = wallOf(page);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.goto('/wall');
    await expect(title).toHaveText(HEALTHY);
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
    await expect(title).toHaveText(HEALTHY);
    await expect(tile).toHaveAttribute('aria-label', /changed recently$/);
    await expect(page.locator('[data-mark]')).toHaveCount(0);
    await expect(tile).toHaveCSS('box-shadow', 'none');
    await expect(changes.getByRole('listitem').first()).toContainText('node-3');
    await expect(changes.getByRole('listitem').first()).toHaveCSS('box-shadow', 'none');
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
    await expect(tiles.filter({ hasText: 'flapped 6x' }).first()).toHaveClass(/tone-attention/);
    await expectReadableLayout(page, { width: 1920, height: 1080 }, 'flapping');
    await expectAccessible(page, 'flapping');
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
