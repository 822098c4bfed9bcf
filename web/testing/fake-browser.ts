/** Supplies what happy-dom lacks: sizes, popovers and a canvas. */

import { vi } from 'vitest';

/** Every element has the screen's width. */
export type Screen = { widthPx: number; heightPx: number };

const ROW_PX = 40;

function fakeLayout({ widthPx, heightPx }: Screen): void {
  vi.stubGlobal('innerHeight', heightPx);
  vi.stubGlobal(
    'ResizeObserver',
    class {
      observe: (target: Element) => void;
      constructor(report: (entries: unknown[]) => void) {
        this.observe = (target) => report([{ target, contentRect: { width: widthPx, height: heightPx } }]);
      }
      unobserve(): void {}
      disconnect(): void {}
    },
  );
  const { prototype } = HTMLElement;
  vi.spyOn(prototype, 'clientWidth', 'get').mockReturnValue(widthPx);
  vi.spyOn(prototype, 'clientHeight', 'get').mockReturnValue(heightPx);
  vi.spyOn(prototype, 'offsetHeight', 'get').mockImplementation(function (this: HTMLElement) {
    return this.matches('tr, li, [data-index]') ? ROW_PX : heightPx;
  });
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, widthPx, ROW_PX));
  Object.assign(document, { fonts: new EventTarget() });
}

export const isOpenPopover = (element: Element): boolean => element.hasAttribute('data-popover-open');

function togglePopover(popover: Element, isOpen: boolean): void {
  const newState = isOpen ? 'open' : 'closed';
  popover.dispatchEvent(Object.assign(new Event('beforetoggle'), { newState }));
  popover.toggleAttribute('data-popover-open', isOpen);
  popover.dispatchEvent(Object.assign(new Event('toggle'), { newState }));
}

function followPopoverTarget({ target }: Event): void {
  const id =
    target instanceof Element ? target.closest('[popovertarget]')?.getAttribute('popovertarget') : null;
  const popover = document.getElementById(id ?? '');
  if (popover !== null) togglePopover(popover, !isOpenPopover(popover));
}

function fakePopovers(): void {
  Object.assign(HTMLElement.prototype, {
    showPopover(this: Element) {
      togglePopover(this, true);
    },
    hidePopover(this: Element) {
      togglePopover(this, false);
    },
  });
  document.addEventListener('click', followPopoverTarget);
}

const drawnTexts = new WeakMap<Element, string[]>();

/** Returns the texts on a canvas, which are the labels of a chart's axes. */
export const textsOn = (canvas: Element): string[] => drawnTexts.get(canvas) ?? [];

/** Returns an object on which every other method exists and does nothing. */
const lenient = (methods: object): object =>
  new Proxy(methods, { get: (target, name) => Reflect.get(target, name) ?? (() => {}) });

function fakeCanvas(): void {
  vi.stubGlobal('Path2D', new Proxy(Object, { construct: () => lenient({}) }));
  vi.stubGlobal(
    'OffscreenCanvas',
    class {
      getContext = (): null => null;
    },
  );
  Object.assign(HTMLCanvasElement.prototype, {
    getContext(this: Element) {
      return lenient({
        clearRect: () => drawnTexts.set(this, []),
        fillText: (text: string) => textsOn(this).push(text),
      });
    },
  });
}

export function fakeBrowser(screen: Screen): void {
  fakeLayout(screen);
  fakePopovers();
  fakeCanvas();
}
