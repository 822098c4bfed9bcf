/**
 * A monotonic clock, and detection of system clock jumps. Hosts without a clock battery boot with a wrong
 * date, and setting the clock while Rollcall runs invalidates earlier timestamps.
 */

import { uptime } from 'node:os';

/** Milliseconds since boot. Includes suspended time, so that a suspend is not mistaken for a clock jump. */
export const monotonicMs = (): number => uptime() * 1000;

/** Normal time synchronization adjusts the clock by less than this. */
export const CLOCK_JUMP_MS = 5000;

const CHECK_INTERVAL_MS = 250;

/** After this long, a jump has either been reverted or is accepted as correct. */
const JUMP_GRACE_MS = 60 * 60_000;

/**
 * A clock for expiry checks. For an hour after a jump it returns the earliest plausible time, so that a wrong
 * clock does not cause early expiry.
 */
export function createExpiryClock(now: () => number, monotonic: () => number = monotonicMs): () => number {
  let startedAtMs = now() - monotonic();
  let previousClocks: { startedAtMs: number; untilMs: number }[] = [];
  return () => {
    const before = startedAtMs;
    startedAtMs = now() - monotonic();
    previousClocks = previousClocks.filter(({ untilMs }) => monotonic() < untilMs);
    if (Math.abs(startedAtMs - before) >= CLOCK_JUMP_MS)
      previousClocks.push({ startedAtMs: before, untilMs: monotonic() + JUMP_GRACE_MS });
    return monotonic() + Math.min(startedAtMs, ...previousClocks.map((each) => each.startedAtMs));
  };
}

/** Returns a function that gives the jump of the system clock since its previous call in ms, or else 0. */
export function measureClockJumps(now: () => number, monotonic: () => number = monotonicMs): () => number {
  let startedAtMs = now() - monotonic();
  return () => {
    const byMs = now() - monotonic() - startedAtMs;
    startedAtMs += byMs;
    return Math.abs(byMs) >= CLOCK_JUMP_MS ? Math.round(byMs) : 0;
  };
}

/**
 * Reports each jump of the system clock in ms, negative if backward. Returns a function that stops watching.
 */
export function watchClockJumps(
  now: () => number,
  onJump: (byMs: number) => void,
  monotonic: () => number = monotonicMs,
): () => void {
  const jumpMs = measureClockJumps(now, monotonic);
  const timer = setInterval(() => {
    const byMs = jumpMs();
    if (byMs !== 0) onJump(byMs);
  }, CHECK_INTERVAL_MS);
  return () => clearInterval(timer);
}
