/** The ranges of the overview's trends and strips. A new installation has too little history for a whole day. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

/** The last one has the lowest stored resolution, which is the cheapest to read. */
export const TREND_RANGES = {
  '15m': { label: '15 min', lengthMs: 15 * MINUTE_MS, stepMs: MINUTE_MS },
  '1h': { label: '1 h', lengthMs: HOUR_MS, stepMs: MINUTE_MS },
  '6h': { label: '6 h', lengthMs: 6 * HOUR_MS, stepMs: 5 * MINUTE_MS },
  '24h': { label: '24 h', lengthMs: DAY_MS, stepMs: 15 * MINUTE_MS },
} as const;
export const TREND_RANGE_NAMES = ['15m', '1h', '6h', '24h'] as const;
export type TrendRange = (typeof TREND_RANGE_NAMES)[number];

/** Returns the shortest range that covers the history. `firstMs` is null if there is none. */
export const fittingRange = (firstMs: number | null, nowMs: number): TrendRange =>
  TREND_RANGE_NAMES.find((name) => TREND_RANGES[name].lengthMs >= nowMs - (firstMs ?? nowMs)) ?? '24h';
