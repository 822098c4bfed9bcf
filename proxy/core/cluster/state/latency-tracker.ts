/** Tracks a member's baseline latency and detects when it is unusually slow. */

import type { Probe } from '#core/wire/snapshot.ts';

/**
 * A response is slow if it exceeds the baseline by both this factor and this margin. The margin absorbs
 * delays on a busy host.
 */
const SLOW_FACTOR = 10;
const SLOW_MARGIN_MS = 500;
/**
 * A member counts as slow only after this many consecutive slow responses, so that a single outlier is
 * ignored.
 */
const SLOW_IN_A_ROW = 3;

/**
 * Weights of the moving average that forms the baseline latency. It adapts to normal responses within minutes
 * and to slow ones within hours. The first responses are weighted equally, because the very first is often
 * slow.
 */
const WEIGHT = 0.02;
const SLOW_WEIGHT = 0.000_02;

export type LatencyTracker = {
  /** Adds a probe result. Repeated calls with the same probe are ignored. */
  add(probe: Probe): void;
  /** Undefined if latency is normal or the member is not responding. */
  slow(): Probe['slow'];
};

/** `usualMs` is the initial baseline. It defaults to the first measured latency. */
export function createLatencyTracker(usualMs?: number): LatencyTracker {
  let lastProbeAtMs: number | null = null;
  let sampleCount = 0;
  let inARow = 0;
  let slow: Probe['slow'];
  return {
    add({ state, latencyMs, observedAtMs }) {
      if (observedAtMs === null || observedAtMs === lastProbeAtMs) return;
      lastProbeAtMs = observedAtMs;
      if (state !== 'answering' || latencyMs === null) {
        [inARow, slow] = [0, undefined];
        return;
      }
      usualMs ??= latencyMs;
      const isSlow = latencyMs > Math.max(SLOW_FACTOR * usualMs, usualMs + SLOW_MARGIN_MS);
      inARow = isSlow ? inARow + 1 : 0;
      if (!isSlow) slow = undefined;
      else if (inARow >= SLOW_IN_A_ROW)
        slow ??= { usualMs: Math.round(usualMs * 10) / 10, sinceMs: observedAtMs };
      if (!isSlow) sampleCount += 1;
      usualMs += (latencyMs - usualMs) * (isSlow ? SLOW_WEIGHT : Math.max(WEIGHT, 1 / sampleCount));
    },
    slow: () => slow,
  };
}
