/** Keeps a live list from reordering while the user is aiming at it. */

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
    const update = (event?: Event): void => {
      const isPointer = event instanceof PointerEvent;
      if (isPointer) hasPointer = event.type !== 'pointerleave';
      const lingerMs = isPointer && event.pointerType === 'touch' ? AFTER_TOUCH_MS : 0;
      const holdMs = hasPointer || panel.querySelector(':popover-open') ? IDLE_MS : lingerMs;
      setInUse(holdMs > 0);
      clearTimeout(timer);
      timer = window.setTimeout(() => setInUse(false), holdMs);
    };
    const listeners = new AbortController();
    // A menu's toggle event does not bubble.
    for (const type of ['pointerenter', 'pointermove', 'pointerleave', 'wheel', 'keydown', 'toggle'])
      panel.addEventListener(type, update, {
        capture: type === 'toggle',
        passive: true,
        signal: listeners.signal,
      });
    update();
    return () => {
      listeners.abort();
      clearTimeout(timer);
    };
  }, [ref]);
  return isInUse;
}

/**
 * While `isHeld`, every key that was shown keeps its place, and new ones go to the end. `choices` are the user's
 * own, such as the sort order, so a change to them applies at once.
 */
export function useHeldOrder(
  keys: readonly string[],
  isHeld: boolean,
  choices: unknown = null,
): readonly string[] {
  const view = JSON.stringify(choices);
  const [shown, setShown] = useState({ keys, view });
  const next = isHeld && view === shown.view ? [...new Set([...shown.keys, ...keys])] : keys;
  if (view !== shown.view || next.join('\n') !== shown.keys.join('\n')) setShown({ keys: next, view });
  return next;
}
