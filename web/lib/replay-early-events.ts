/**
 * Replays the key presses and button clicks that an inline script captured on the server-rendered page before
 * hydration.
 */

declare global {
  interface Window {
    /** Null once the app handles events itself. */
    pressedEarly?: Event[] | null;
  }
}

/**
 * Replays the events in order and lets React update between them. Links and popovers are skipped because they
 * work without JavaScript.
 */
export async function replayEarlyEvents(): Promise<void> {
  const events = window.pressedEarly ?? [];
  window.pressedEarly = null;
  for (const event of events) {
    const { target } = event;
    if (event instanceof KeyboardEvent) target?.dispatchEvent(new KeyboardEvent(event.type, event));
    else if (target instanceof Element) target.closest<HTMLElement>('button:not([popovertarget])')?.click();
    await Promise.resolve();
  }
}
