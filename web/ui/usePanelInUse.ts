import { type RefObject, useEffect, useState } from 'react';

/** A forgotten pointer or menu must not keep a failed member at the end of a long list. */
const IDLE_MS = 30_000;
/** A finger leaves the screen between a scroll and the tap that follows it. */
const AFTER_TOUCH_MS = 3000;

/** Whether the pointer is in the panel around `ref`, or one of the panel's menus is open. */
export function usePanelInUse(ref: RefObject<Element | null>): boolean {
  const [isInUse, setInUse] = useState(false);
  useEffect(() => {
    const panel = ref.current?.closest('section');
    if (!panel) return undefined;
    let hasPointer = panel.matches(':hover');
    let timer: number | undefined;
    const hold = (lingerMs = 0): void => {
      const holdMs = hasPointer || panel.querySelector(':popover-open') ? IDLE_MS : lingerMs;
      setInUse(holdMs > 0);
      clearTimeout(timer);
      timer = window.setTimeout(() => setInUse(false), holdMs);
    };
    const onPointer = (event: MouseEvent & { pointerType?: string }): void => {
      const hadPointer = hasPointer;
      hasPointer = event.composedPath().includes(panel);
      if (hasPointer || hadPointer) hold(event.pointerType === 'touch' ? AFTER_TOUCH_MS : 0);
    };
    const listeners = new AbortController();
    const options = { passive: true, signal: listeners.signal };
    // The panel's own pointerleave would also fire when a growing band pushes it away from a resting pointer.
    for (const type of ['pointermove', 'pointerleave', 'wheel'] as const)
      document.documentElement.addEventListener(type, onPointer, options);
    panel.addEventListener('pointerenter', (event) => hasPointer || onPointer(event), options);
    panel.addEventListener('toggle', () => hold(), { ...options, capture: true });
    hold();
    return () => {
      listeners.abort();
      clearTimeout(timer);
    };
  }, [ref]);
  return isInUse;
}
