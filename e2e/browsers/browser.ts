/** Starts a browser, and adds mouse and keyboard input to its driver. */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { z } from 'zod';
import { type Driver, type Engine, type Launch, WAIT } from './driver.ts';

export type Browser = Driver & {
  /** The text of the visible elements that match. */
  texts(selector: string): Promise<string[]>;
  /** Waits for a visible element that matches and whose text starts with `text`, and clicks it. */
  click(selector: string, text?: string): Promise<void>;
  type(keys: string): Promise<void>;
};

/** https://www.w3.org/TR/webdriver2/#keyboard-actions */
export const KEYS = { enter: '\uE006', escape: '\uE00C' };

const Box = z.object({ x: z.number(), y: z.number(), width: z.number(), height: z.number() });

const visible = (selector: string): string =>
  `[...document.querySelectorAll(${JSON.stringify(selector)})].filter((each) => each.checkVisibility({ opacityProperty: true, visibilityProperty: true }))`;

export async function startBrowser(engine: Engine, defer: Launch['defer']): Promise<Browser> {
  const home = await mkdtemp(join(tmpdir(), 'rollcall-browser-'));
  defer(() => rm(home, { recursive: true, force: true }));
  const driver = await engine.launch({ home, defer });

  const centerOf = async (selector: string, text: string): Promise<{ x: number; y: number }> => {
    const box = await driver.evaluate(
      `${visible(selector)}.find((each) => each.innerText.startsWith(${JSON.stringify(text)}))?.getBoundingClientRect().toJSON()`,
    );
    if (box === null) throw new Error(`No visible element matches ${selector} with the text "${text}".`);
    const { x, y, width, height } = Box.parse(box);
    return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
  };
  return {
    ...driver,
    texts: async (selector) =>
      z.array(z.string()).parse(await driver.evaluate(`${visible(selector)}.map((each) => each.innerText)`)),
    async click(selector, text = '') {
      const center = await vi.waitFor(() => centerOf(selector, text), WAIT);
      const actions = [
        { type: 'pointerMove', duration: 0, ...center },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ];
      await driver.perform({ type: 'pointer', id: 'mouse', parameters: { pointerType: 'mouse' }, actions });
    },
    async type(keys) {
      const actions = keys.split('').flatMap((value) => [
        { type: 'keyDown', value },
        { type: 'keyUp', value },
      ]);
      await driver.perform({ type: 'key', id: 'keyboard', actions });
    },
  };
}
