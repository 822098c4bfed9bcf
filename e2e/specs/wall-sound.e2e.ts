import type { Page } from '@playwright/test';
import { expect, test } from '../fixtures.ts';
import { HEALTHY } from '../fixtures/healthy.ts';
import { wallOf } from '../fixtures/wall.ts';

// A DOM snapshot counts as a user gesture, which allows sound. Playwright accepts this option only for a whole file.
test.use({ trace: { mode: 'retain-on-failure', snapshots: false } });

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
