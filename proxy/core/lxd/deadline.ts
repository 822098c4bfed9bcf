import { performance } from 'node:perf_hooks';
import { type Clock, systemClock } from '../util/clock.ts';

/** A timer that fires `LATE_MS` late is extended by `GRACE_MS`, so that pending data can be read. */
const LATE_MS = 50;
const GRACE_MS = 100;

const monotonicClock: Clock = {
  ...systemClock,
  nowMs: () => Math.round(performance.timeOrigin + performance.now()),
};

/**
 * Calls `run` after `ms` and returns a cancel function. A late timer means that the event loop was blocked,
 * so a response that arrived in the meantime is read first.
 */
export function atDeadline(ms: number, run: () => void, clock = monotonicClock): () => void {
  const dueMs = clock.nowMs() + ms;
  let cancel = clock.setTimeout(() => {
    if (clock.nowMs() - dueMs < LATE_MS) run();
    else cancel = clock.setTimeout(run, GRACE_MS);
  }, ms);
  return () => cancel();
}
