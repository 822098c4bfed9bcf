import type { ProxyClock } from '#web/lib/time/clock.ts';
import type { Live } from './live.ts';

/**
 * Checks the stream every second and whenever the page resumes, because timers are throttled in hidden tabs
 * and stop during sleep.
 */
export function watchBrowser(live: Live, clock: ProxyClock): void {
  const checkNow = (): void => {
    clock.tick();
    live.check();
  };
  clock.subscribe(live.check);
  document.addEventListener('visibilitychange', checkNow);
  window.addEventListener('pageshow', checkNow);
  window.addEventListener('focus', checkNow);
  // Firefox reports a stream that a navigation interrupts as an error.
  window.addEventListener('beforeunload', live.pause);
  window.addEventListener('online', () => {
    checkNow();
    live.retry();
  });
}
