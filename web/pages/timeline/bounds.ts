/** Resolves a period to time bounds, and computes the pan and zoom steps. */
import type { Bounds } from '../../lib/stretches.ts';
import type { Period, Range } from '../../url/period.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '~domain/time.ts';

const RANGE_MS: Readonly<Record<Exclude<Range, 'all'>, number>> = {
  '15m': 15 * MINUTE_MS,
  '1h': HOUR_MS,
  '6h': 6 * HOUR_MS,
  '24h': DAY_MS,
  '7d': 7 * DAY_MS,
  '30d': 30 * DAY_MS,
};

const SHORTEST_PRESET_MS = MINUTE_MS;
/** Zoom limit. Members are polled every two seconds, so a shorter range would add no detail. */
const SHORTEST_MS = 10_000;

/** The time range that can have data, from the first record to now. */
export type Memory = { firstMs: number; nowMs: number };

/**
 * Resolves a period to the visible range. A preset starts no earlier than the first record, but spans at
 * least a minute.
 */
export function boundsOf(period: Period, { firstMs, nowMs }: Memory): Bounds {
  if (period.kind === 'between') return { fromMs: period.fromMs, toMs: period.toMs };
  const sinceMs = period.range === 'all' ? firstMs : nowMs - RANGE_MS[period.range];
  return { fromMs: Math.min(Math.max(sinceMs, firstMs), nowMs - SHORTEST_PRESET_MS), toMs: nowMs };
}

const asPeriod = ({ fromMs, toMs }: Bounds): Period => ({ kind: 'between', fromMs, toMs });

/**
 * Returns the period between two times given in either order, kept within the history and at least
 * `MIN_RANGE_MS` long.
 */
export function between(aMs: number, bMs: number, memory: Memory): Period {
  const lengthMs = Math.max(Math.abs(bMs - aMs), SHORTEST_MS);
  const middleMs = (aMs + bMs) / 2;
  return asPeriod(placed(middleMs - lengthMs / 2, lengthMs, memory));
}

/** Returns the range of `lengthMs` within the history that starts closest to `fromMs`. */
function placed(fromMs: number, lengthMs: number, { firstMs, nowMs }: Memory): Bounds {
  const latestMs = Math.max(firstMs, nowMs - lengthMs);
  const startMs = Math.round(Math.min(Math.max(fromMs, firstMs), latestMs));
  return { fromMs: startMs, toMs: Math.round(startMs + lengthMs) };
}

/** Shifts the range by `byMs`, stopping at either end of the history. */
export const panned = ({ fromMs, toMs }: Bounds, byMs: number, memory: Memory): Bounds =>
  placed(fromMs + byMs, toMs - fromMs, memory);

/**
 * Scales the range by `factor` around `aroundMs`. The length is clamped between `MIN_RANGE_MS` and the whole
 * history.
 */
export function zoomed({ fromMs, toMs }: Bounds, aroundMs: number, factor: number, memory: Memory): Bounds {
  const longestMs = Math.max(memory.nowMs - memory.firstMs, SHORTEST_PRESET_MS);
  const lengthMs = Math.min(Math.max((toMs - fromMs) * factor, SHORTEST_MS), longestMs);
  const share = (aroundMs - fromMs) / (toMs - fromMs);
  return placed(aroundMs - share * lengthMs, lengthMs, memory);
}

/** Shifts the range earlier (-1) or later (1) by half its length. Returns null at the end of the history. */
export function moved(bounds: Bounds, direction: -1 | 1, memory: Memory): Period | null {
  const atTheEnd = direction === -1 ? bounds.fromMs <= memory.firstMs : bounds.toMs >= memory.nowMs;
  if (atTheEnd) return null;
  return asPeriod(panned(bounds, (direction * (bounds.toMs - bounds.fromMs)) / 2, memory));
}

/** Halves the range and centers it on `aroundMs`. Returns null at the minimum length. */
export function closer({ fromMs, toMs }: Bounds, aroundMs: number, memory: Memory): Period | null {
  const lengthMs = Math.max((toMs - fromMs) / 2, SHORTEST_MS);
  return lengthMs >= toMs - fromMs ? null : asPeriod(placed(aroundMs - lengthMs / 2, lengthMs, memory));
}

/** Doubles the range, up to the whole history. Returns null if the whole history is already visible. */
export function wider({ fromMs, toMs }: Bounds, memory: Memory): Period | null {
  const lengthMs = (toMs - fromMs) * 2;
  if (fromMs <= memory.firstMs && toMs >= memory.nowMs) return null;
  if (lengthMs >= memory.nowMs - memory.firstMs) return { kind: 'last', range: 'all' };
  return asPeriod(placed(fromMs - lengthMs / 4, lengthMs, memory));
}
