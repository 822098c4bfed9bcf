import { type ReactNode, useEffect, useState } from 'react';

/** Long enough that the download does not compete with the initial page load. */
const LOAD_DELAY_MS = 3000;
/** Events that suggest that the user may press a key soon. */
const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown'] as const;

/** Lazy-loads `Keyboard` to keep it out of the initial bundle, and buffers key presses until it is ready. */
export function Shortcuts() {
  const [keyboard, setKeyboard] = useState<ReactNode>(null);
  useEffect(() => {
    const waiting = new AbortController();
    const { signal } = waiting;
    const pressed: Event[] = [];
    let loading = false;
    const load = async (): Promise<void> => {
      if (loading) return;
      loading = true;
      clearTimeout(timer);
      try {
        const { Keyboard } = await import('./Keyboard.tsx');
        if (!signal.aborted) setKeyboard(<Keyboard pressed={pressed} onRead={() => waiting.abort()} />);
      } catch (error) {
        // The page still works without shortcuts. The next user input retries the download.
        loading = false;
        console.warn(error);
      }
    };
    const timer = setTimeout(() => void load(), LOAD_DELAY_MS);
    const bufferEvent = (event: Event): void => {
      if (event.defaultPrevented) return;
      pressed.push(event);
      // Ctrl+K would focus the browser's own search bar, which would then receive the following keystrokes.
      if (event instanceof KeyboardEvent && (event.ctrlKey || event.metaKey) && event.key === 'k')
        event.preventDefault();
    };
    for (const eventType of ['keydown', 'click'])
      document.addEventListener(eventType, bufferEvent, { signal });
    for (const eventType of INPUT_EVENTS) document.addEventListener(eventType, () => void load(), { signal });
    return () => {
      clearTimeout(timer);
      waiting.abort();
    };
  }, []);
  return keyboard;
}
