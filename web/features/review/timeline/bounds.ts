/** Converts the time range in the URL to start and end timestamps, and computes pan and zoom steps. */

import { DAY_MS, HOUR_MS, MAX_RANGE_MS, MINUTE_MS } from '~domain/time.ts';
import type { SnapshotFrame } from '~wire/snapshot.ts';
import type { At } from '#web/core/url/at.tsx';
import type { Bounds } from '#web/lib/time/intervals.ts';
import {
  type HistoryExtent,
  MIN_PRESET_MS,
  MIN_RANGE_MS,
  clampRange,
  panBounds,
} from '#web/lib/time/pan-zoom.ts';
import type { Period, Range } from '../url/period.ts';

export type { HistoryExtent };

const RANGE_MS: Readonly<Record<Exclude<Range, 'all'>, number>> = {
  '15m': 15 * MINUTE_MS,
  '1h': HOUR_MS,
  '6h': 6 * HOUR_MS,
  '24h': DAY_MS,
  '7d': 7 * DAY_MS,
  '30d': 30 * DAY_MS,
};

/** Returns the shortest preset, up to 7 days, that reaches back further than `ageMs`. */
export const presetIncluding = (ageMs: number): Range =>
  (['15m', '1h', '6h', '24h'] as const).find((range) => RANGE_MS[range] > ageMs) ?? '7d';

export const extentOf = ({ recording, watchedSinceMs }: SnapshotFrame, nowMs: number): HistoryExtent => ({
  firstMs: recording.firstMs ?? watchedSinceMs,
  nowMs,
});

/** The earliest time to request. The limit moves in whole hours, so that a request stays valid and is reused. */
export const earliestOf = ({ firstMs, nowMs }: HistoryExtent): number =>
  Math.max(Math.min(firstMs, nowMs), (Math.ceil((nowMs - MAX_RANGE_MS) / HOUR_MS) + 1) * HOUR_MS);

/**
 * Returns the start and end of the visible range. A relative range such as "last hour" starts no earlier than
 * the first record, but spans at least a minute.
 */
export function boundsOf(period: Period, { firstMs, nowMs }: HistoryExtent): Bounds {
  if (period.kind === 'between') return { fromMs: period.fromMs, toMs: period.toMs };
  const sinceMs = period.range === 'all' ? earliestOf({ firstMs, nowMs }) : nowMs - RANGE_MS[period.range];
  return { fromMs: Math.min(Math.max(sinceMs, firstMs), nowMs - MIN_PRESET_MS), toMs: nowMs };
}

const asPeriod = ({ fromMs, toMs }: Bounds): Period => ({ kind: 'between', fromMs, toMs });

/**
 * Returns the period between two times given in either order, kept within the history and at least
 * `MIN_RANGE_MS` long.
 */
export function periodBetween(aMs: number, bMs: number, extent: HistoryExtent): Period {
  const lengthMs = Math.max(Math.abs(bMs - aMs), MIN_RANGE_MS);
  const middleMs = (aMs + bMs) / 2;
  return asPeriod(clampRange(middleMs - lengthMs / 2, lengthMs, extent));
}

/** Returns the preset up to now if that includes `at`, and otherwise a range of its length around `at`. */
export function presetAt(range: Range, at: At, extent: HistoryExtent): Period {
  const preset: Period = { kind: 'last', range };
  return periodIncluding(preset, at, extent) ?? preset;
}

/** Centers the period on `at`, or on the closest recorded time. Returns null if it includes that time already. */
export function periodIncluding(period: Period, at: At, extent: HistoryExtent): Period | null {
  if (at === 'live') return null;
  const atMs = Math.min(Math.max(at, earliestOf(extent)), extent.nowMs);
  const { fromMs, toMs } = boundsOf(period, extent);
  if (fromMs <= atMs && atMs <= toMs) return null;
  return asPeriod(clampRange(atMs - (toMs - fromMs) / 2, toMs - fromMs, extent));
}

/** Shifts the range earlier (-1) or later (1) by half its length. Returns null at the end of the history. */
export function shiftPeriod(bounds: Bounds, direction: -1 | 1, extent: HistoryExtent): Period | null {
  const atTheEnd = direction === -1 ? bounds.fromMs <= extent.firstMs : bounds.toMs >= extent.nowMs;
  if (atTheEnd) return null;
  return asPeriod(panBounds(bounds, (direction * (bounds.toMs - bounds.fromMs)) / 2, extent));
}

/** Halves the range and centers it on `aroundMs`. Returns null at the minimum length. */
export function zoomIn({ fromMs, toMs }: Bounds, aroundMs: number, extent: HistoryExtent): Period | null {
  const lengthMs = Math.max((toMs - fromMs) / 2, MIN_RANGE_MS);
  return lengthMs >= toMs - fromMs ? null : asPeriod(clampRange(aroundMs - lengthMs / 2, lengthMs, extent));
}

/** Doubles the range, up to the whole history. Returns null if the whole history is already visible. */
export function zoomOut({ fromMs, toMs }: Bounds, extent: HistoryExtent): Period | null {
  const lengthMs = (toMs - fromMs) * 2;
  if (fromMs <= extent.firstMs && toMs >= extent.nowMs) return null;
  if (lengthMs >= extent.nowMs - extent.firstMs) return { kind: 'last', range: 'all' };
  return asPeriod(clampRange(fromMs - lengthMs / 4, lengthMs, extent));
}
