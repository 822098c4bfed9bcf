/** Tracks a member's baseline latency and detects when it is unusually slow. */
import type { Probe } from '../../wire/snapshot.ts';

/**
 * A response is slow if it exceeds the baseline by both this factor and this margin. The margin absorbs
 * delays on a busy host.
 */
const SLOW_TIMES = 10;
const SLOW_BY_MS = 500;
/** Requires consecutive slow responses, so that a single outlier is ignored. */
const SLOW_IN_A_ROW = 3;

/**
 * Weights of the moving average. The baseline follows normal responses within minutes and slow ones within
 * hours. The first responses are weighted equally, because the very first is often slow.
 */
const SHARE = 0.02;
const SLOW_SHARE = 0.000_02;

export type Pace = {
  /** Adds a probe result. Repeated calls with the same probe are ignored. */
  take(probe: Probe): void;
  /** Undefined if latency is normal or the member is not responding. */
  slow(): Probe['slow'];
};

/** `usualMs` is the initial baseline. It defaults to the first measured latency. */
export function createPace(usualMs?: number): Pace {
  let takenAtMs: number | null = null;
  let answers = 0;
  let inARow = 0;
  let slow: Probe['slow'];
  return {
    take({ state, latencyMs, observedAtMs }) {
      if (observedAtMs === null || observedAtMs === takenAtMs) return;
      takenAtMs = observedAtMs;
      if (state !== 'answering' || latencyMs === null) {
        [inARow, slow] = [0, undefined];
        return;
      }
      usualMs ??= latencyMs;
      const isSlow = latencyMs > Math.max(SLOW_TIMES * usualMs, usualMs + SLOW_BY_MS);
      inARow = isSlow ? inARow + 1 : 0;
      if (!isSlow) slow = undefined;
      else if (inARow >= SLOW_IN_A_ROW)
        slow ??= { usualMs: Math.round(usualMs * 10) / 10, sinceMs: observedAtMs };
      if (!isSlow) answers += 1;
      usualMs += (latencyMs - usualMs) * (isSlow ? SLOW_SHARE : Math.max(SHARE, 1 / answers));
    },
    slow: () => slow,
  };
}
