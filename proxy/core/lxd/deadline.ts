import { performance } from 'node:perf_hooks';
import { type Clock, systemClock } from '../util/clock.ts';
import { lastResumeMs } from './pauses.ts';

/** A timer that fires `LATE_MS` late is extended by `GRACE_MS`, so that pending data can be read. */
const LATE_MS = 50;
const GRACE_MS = 100;

const monotonicClock: Clock = {
  ...systemClock,
  nowMs: () => Math.round(performance.timeOrigin + performance.now()),
};

/**
 * Calls `run` after `ms` and returns a cancel function. A late timer means that the event loop was blocked,
 * so a response that arrived in the meantime is read first. After a pause of the process, the time starts
 * again, because the client repeats its reads.
 */
export function atDeadline(ms: number, run: () => void, clock = monotonicClock): () => void {
  const dueMs = clock.nowMs() + ms;
  const resumedAtMs = lastResumeMs();
  const expire = (): void => {
    if (lastResumeMs() === resumedAtMs) run();
    else cancel = atDeadline(Math.max(0, Math.round(lastResumeMs() + ms - performance.now())), run, clock);
  };
  let cancel = clock.setTimeout(() => {
    if (clock.nowMs() - dueMs < LATE_MS) expire();
    else cancel = clock.setTimeout(expire, GRACE_MS);
  }, ms);
  return () => cancel();
}
