/** The ranges of the overview's trends and strips. A new installation has too little history for a whole day. */

import { formatDuration } from './text/duration.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

/** The last one has the lowest stored resolution, which is the cheapest to read. */
export const TREND_RANGES = {
  '15m': { lengthMs: 15 * MINUTE_MS, stepMs: MINUTE_MS },
  '1h': { lengthMs: HOUR_MS, stepMs: MINUTE_MS },
  '6h': { lengthMs: 6 * HOUR_MS, stepMs: 5 * MINUTE_MS },
  '24h': { lengthMs: DAY_MS, stepMs: 15 * MINUTE_MS },
} as const;
export const TREND_RANGE_NAMES = ['15m', '1h', '6h', '24h'] as const;
export type TrendRange = (typeof TREND_RANGE_NAMES)[number];

/** Returns the shortest range that covers the history. `firstMs` is null if there is none. */
export const fittingRange = (firstMs: number | null, nowMs: number): TrendRange =>
  TREND_RANGE_NAMES.find((name) => TREND_RANGES[name].lengthMs >= nowMs - (firstMs ?? nowMs)) ?? '24h';

/** Names the time that a trend or a strip covers: the whole history, up to a day. */
export const describeTrendPeriod = (firstMs: number | null, nowMs: number): string =>
  nowMs - (firstMs ?? nowMs) < DAY_MS ? formatDuration(nowMs - (firstMs ?? nowMs)) : '24 h';

/** The tiles of more members have no room for a trend or the names of instances. */
export const MAX_DETAILED_MEMBERS = 12;

type Column = readonly (number | null)[];

/** Returns a line from the start of the history to the `current` value, because only completed steps are stored. */
export function trendLine(
  { fromMs, stepMs }: { fromMs: number; stepMs: number },
  recorded: Column,
  { current, firstMs, nowMs }: { current: number | null; firstMs: number | null; nowMs: number },
): Column {
  // Steps that a failed refresh has missed are a gap. The latest one may still be on its way.
  const missed = Math.round((nowMs - fromMs) / stepMs) - recorded.length - 1;
  const gap = Array.from({ length: Math.min(missed, recorded.length) }, () => null);
  const unrecorded = Math.floor(((firstMs ?? nowMs) - fromMs) / stepMs);
  const steps = [...recorded.slice(Math.max(gap.length, unrecorded)), ...gap];
  // In the first minute, the current value is the whole history.
  return [...(steps.length === 0 ? [current] : steps), current];
}

/** Load is usually far below its capacity, where its changes would be invisible. */
export const MIN_LOAD_SCALE = 0.25;
