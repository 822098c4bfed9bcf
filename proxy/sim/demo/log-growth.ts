/** The log that is filling the pool `local` on elm, and that has filled it once before. */

import { DAY_MS, MINUTE_MS } from './time.ts';

export const LOG_SERVER = 'logs-1';
/** The time in which the pool was 96% full. */
export const LOG_FLOOD = { daysAgo: 14.6, minutes: 720 };

const QUARTER_MS = 15 * MINUTE_MS;
const GB_A_DAY = 25;
/** The log stops growing before the pool reaches 90%, so that a demo that is left running stays healthy. */
const MAX_GROWTH_GB = 70;
const FLOOD_GB = 212;

/** The bounds are rounded down to 15 min, the resolution of old samples. */
export function floodOf(startedAtMs: number): { fromMs: number; toMs: number } {
  const atMs = startedAtMs - LOG_FLOOD.daysAgo * DAY_MS;
  const fromMs = atMs - (atMs % QUARTER_MS);
  return { fromMs, toMs: fromMs + LOG_FLOOD.minutes * MINUTE_MS };
}

/** Returns the size of the log at a time, in GB and relative to its size at the start of the demo. */
export function logGrowthOf(startedAtMs: number): (atMs: number) => number {
  const { fromMs, toMs } = floodOf(startedAtMs);
  const grownSince = (sinceMs: number, atMs: number): number => (GB_A_DAY * (atMs - sinceMs)) / DAY_MS;
  return (atMs) => {
    if (atMs < fromMs) return MAX_GROWTH_GB + grownSince(fromMs, atMs);
    return atMs < toMs ? FLOOD_GB : Math.min(MAX_GROWTH_GB, grownSince(startedAtMs, atMs));
  };
}
