import { useEffect } from 'react';

/** Delay after a rejected request, for example on low battery. */
const RETRY_DELAY_MS = 60_000;

/**
 * Keeps the screen on with the Screen Wake Lock API, which requires HTTPS or localhost. The browser can
 * release the lock at any time and always does when the page is hidden, so the hook requests it again.
 */
export function useWakeLock(): void {
  useEffect(() => {
    if (!('wakeLock' in navigator)) return undefined;
    let activeLock: WakeLockSentinel | null = null;
    let requesting = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const controller = new AbortController();

    const requestLock = async (): Promise<void> => {
      clearTimeout(timer);
      if (
        requesting ||
        activeLock !== null ||
        controller.signal.aborted ||
        document.visibilityState !== 'visible'
      )
        return;
      requesting = true;
      try {
        const lock = await navigator.wakeLock.request('screen');
        if (controller.signal.aborted) return void lock.release();
        activeLock = lock;
        lock.addEventListener('release', () => {
          activeLock = null;
          void requestLock();
        });
      } catch {
        timer = setTimeout(() => void requestLock(), RETRY_DELAY_MS);
      } finally {
        requesting = false;
      }
    };

    void requestLock();
    document.addEventListener('visibilitychange', () => void requestLock(), { signal: controller.signal });
    return () => {
      controller.abort();
      clearTimeout(timer);
      void activeLock?.release();
    };
  }, []);
}
