/** What a user does on a page. Each step throws if its control is missing. */

import type { OpenApp } from './open-app.tsx';
import { isHidden } from './page-text.ts';

/** The app, and a switch for its network. */
export type Browser = OpenApp & { disconnect(): void };

export type Step = { label: string; run(app: Browser): Promise<void> };

const isShown = (element: Element | null): boolean =>
  element === null || (!isHidden(element) && isShown(element.parentElement));

const namesOf = (element: Element): string[] =>
  [
    element.getAttribute('aria-label'),
    element.getAttribute('placeholder'),
    element.textContent,
    element.closest('label')?.textContent,
    element.id === '' ? null : document.querySelector(`label[for="${element.id}"]`)?.textContent,
  ].flatMap((name) => name?.replaceAll(/\s+/g, ' ').trim() ?? []);

/** Prefers an open dialog to the page behind it, and an exact name to one that only begins with `name`. */
function find(selector: string, name: string): HTMLElement {
  const root = [...document.querySelectorAll('[role=dialog]')].at(-1) ?? document;
  const controls = [...root.querySelectorAll<HTMLElement>(selector)].filter(isShown);
  const control =
    controls.find((each) => namesOf(each).includes(name)) ??
    controls.find((each) => namesOf(each).some((own) => own.startsWith(name)));
  if (control === undefined) throw new Error(`${location.pathname} has no control named "${name}"`);
  return control;
}

export const click = (name: string): Step => ({
  label: `click "${name}"`,
  run: (app) => app.act(() => find('button, a, input, [role=option]', name).click()),
});

/** Types into a field, or selects the option with that text. */
export const enter = (name: string, text: string): Step => ({
  label: `enter "${text}" in "${name}"`,
  run: (app) =>
    app.act(() => {
      const field = find('input, textarea, select', name);
      const option = [...field.querySelectorAll('option')].find((each) => each.textContent === text);
      if (field instanceof HTMLSelectElement && option === undefined)
        throw new Error(`"${name}" has no option "${text}"`);
      field.focus();
      // React ignores a value that is assigned to the element itself.
      Reflect.set(Object.getPrototypeOf(field), 'value', option?.value ?? text, field);
      field.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'insertText' }));
      field.dispatchEvent(new Event('change', { bubbles: true }));
    }),
});

export const focus = (name: string): Step => ({
  label: `focus "${name}"`,
  run: (app) => app.act(() => find('button, a, input, [tabindex]', name).focus()),
});

/** `keys` is a sequence such as `g m` or `Control+k`. Enter also submits a form, as it does in a browser. */
export const press = (keys: string): Step => ({
  label: `press ${keys}`,
  async run(app) {
    for (const chord of keys.split(' ')) {
      const [key = '', modifier] = chord.split(/\+(?=.)/).toReversed();
      const init = { key, ctrlKey: modifier === 'Control', shiftKey: modifier === 'Shift' };
      await app.act(() => {
        const target = document.activeElement ?? document.body;
        const isUnhandled = target.dispatchEvent(
          new KeyboardEvent('keydown', { ...init, bubbles: true, cancelable: true }),
        );
        target.dispatchEvent(new KeyboardEvent('keyup', { ...init, bubbles: true }));
        if (isUnhandled && key === 'Enter')
          target.closest('form')?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true }));
      });
    }
  },
});

export const loseConnection = (seconds: number): Step => ({
  label: `lose the connection for ${seconds} s`,
  async run(app) {
    app.disconnect();
    await app.wait(seconds * 1000);
  },
});

export const wait = (seconds: number): Step => ({
  label: `wait ${seconds} s`,
  run: (app) => app.wait(seconds * 1000),
});

/** Moves the mouse over an element, and drags if `toPx` is given. */
export const point = (place: string, selector: string, fromPx: number, toPx?: number): Step => ({
  label: toPx === undefined ? `point at ${place}` : `drag across ${place}`,
  async run(app) {
    const send = (type: string, clientX: number): Promise<void> =>
      app.act(() => {
        const target = document.querySelector(selector);
        if (target === null) throw new Error(`${location.pathname} has no ${selector}`);
        const buttons = toPx === undefined || type === 'pointerup' ? 0 : 1;
        const init = { clientX, clientY: 20, buttons, pointerType: 'mouse', isPrimary: true, bubbles: true };
        target.dispatchEvent(new PointerEvent(type, init));
      });
    if (toPx !== undefined) await send('pointerdown', fromPx);
    await send('pointermove', toPx ?? fromPx);
    if (toPx !== undefined) await send('pointerup', toPx);
  },
});
