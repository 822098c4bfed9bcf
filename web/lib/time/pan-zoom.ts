/** Moves and scales a time range within the history. */

import { MINUTE_MS } from '~domain/time.ts';
import type { Bounds } from './intervals.ts';

export const MIN_PRESET_MS = MINUTE_MS;
/** Zoom limit. Members are polled every two seconds, so a shorter range would add no detail. */
export const MIN_RANGE_MS = 10_000;

/** The time range that can have data, from the first record to now. */
export type HistoryExtent = { firstMs: number; nowMs: number };

/** Returns the range of `lengthMs` within the history that starts closest to `fromMs`. */
export function clampRange(fromMs: number, lengthMs: number, { firstMs, nowMs }: HistoryExtent): Bounds {
  const latestMs = Math.max(firstMs, nowMs - lengthMs);
  const startMs = Math.round(Math.min(Math.max(fromMs, firstMs), latestMs));
  return { fromMs: startMs, toMs: Math.round(startMs + lengthMs) };
}

/** Shifts the range by `byMs`, stopping at either end of the history. */
export const panBounds = ({ fromMs, toMs }: Bounds, byMs: number, extent: HistoryExtent): Bounds =>
  clampRange(fromMs + byMs, toMs - fromMs, extent);

/**
 * Scales the range by `factor` around `aroundMs`. The length is clamped between `MIN_RANGE_MS` and the whole
 * history.
 */
export function zoomBounds(
  { fromMs, toMs }: Bounds,
  aroundMs: number,
  factor: number,
  extent: HistoryExtent,
): Bounds {
  const maxLengthMs = Math.max(extent.nowMs - extent.firstMs, MIN_PRESET_MS);
  const lengthMs = Math.min(Math.max((toMs - fromMs) * factor, MIN_RANGE_MS), maxLengthMs);
  const share = (aroundMs - fromMs) / (toMs - fromMs);
  return clampRange(aroundMs - share * lengthMs, lengthMs, extent);
}
