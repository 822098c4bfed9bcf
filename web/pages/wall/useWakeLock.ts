import { useEffect } from 'react';

/** Delay after a rejected request, for example on low battery. */
const AGAIN_AFTER_MS = 60_000;

/**
 * Keeps the screen on with the Screen Wake Lock API, which requires HTTPS or localhost. The browser can
 * release the lock at any time and always does when the page is hidden, so the hook requests it again.
 */
export function useWakeLock(): void {
  useEffect(() => {
    if (!('wakeLock' in navigator)) return undefined;
    let held: WakeLockSentinel | null = null;
    let asking = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ended = new AbortController();

    const ask = async (): Promise<void> => {
      clearTimeout(timer);
      if (asking || held !== null || ended.signal.aborted || document.visibilityState !== 'visible') return;
      asking = true;
      try {
        const lock = await navigator.wakeLock.request('screen');
        if (ended.signal.aborted) return void lock.release();
        held = lock;
        lock.addEventListener('release', () => {
          held = null;
          void ask();
        });
      } catch {
        timer = setTimeout(() => void ask(), AGAIN_AFTER_MS);
      } finally {
        asking = false;
      }
    };

    void ask();
    document.addEventListener('visibilitychange', () => void ask(), { signal: ended.signal });
    return () => {
      ended.abort();
      clearTimeout(timer);
      void held?.release();
    };
  }, []);
}
