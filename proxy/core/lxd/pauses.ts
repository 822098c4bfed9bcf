/** Detects that this process did not run for a while, as during a snapshot of its machine. */

import { performance } from 'node:perf_hooks';

const TICK_MS = 1000;
/** Longer than a busy event loop blocks, and shorter than the time in which a probe becomes stale. */
const PAUSE_MS = 4000;

let resumedAtMs = Number.NEGATIVE_INFINITY;

/** Returns the `performance.now()` at which a read last noticed the end of a pause. */
export const lastResumeMs = (): number => resumedAtMs;

/** The returned function stops watching, and returns whether there was a pause. */
export function watchForPause(): () => boolean {
  let ranAtMs = performance.now();
  let wasPaused = false;
  const check = (): void => {
    const nowMs = performance.now();
    if (nowMs - ranAtMs > PAUSE_MS) [wasPaused, resumedAtMs] = [true, nowMs];
    ranAtMs = nowMs;
  };
  const timer = setInterval(check, TICK_MS).unref();
  return () => {
    clearInterval(timer);
    check();
    return wasPaused;
  };
}
