/** Time intervals with a constant value, and their mapping to pixels. */

/** Unix milliseconds. `toMs` is exclusive. */
export type Bounds = { fromMs: number; toMs: number };

/** `toMs` is Infinity if the interval is still open. */
export type ValueInterval<T> = Bounds & { value: T };

/** A state that lasts until the next one starts. */
type StateStart = { fromMs: number };

/** Converts states, oldest first, to intervals and merges adjacent equal values. */
export function toIntervals<S extends StateStart, T>(
  states: readonly S[],
  valueOf: (item: S) => T,
): ValueInterval<T>[] {
  const intervals: ValueInterval<T>[] = [];
  for (const item of states) {
    const value = valueOf(item);
    const last = intervals.at(-1);
    if (last?.value === value) continue;
    if (last !== undefined) last.toMs = item.fromMs;
    intervals.push({ fromMs: item.fromMs, toMs: Infinity, value });
  }
  return intervals;
}

/**
 * Closes the last interval at `nowMs`. The time after `knownUntilMs` gets the value `unknown`, so that a
 * state is never drawn past its last observation.
 */
export function endedAt<T>(
  intervals: readonly ValueInterval<T>[],
  unknown: T,
  knownUntilMs: number,
  nowMs: number,
): ValueInterval<T>[] {
  const last = intervals.at(-1);
  if (last === undefined) return [];
  const seenMs = Math.min(nowMs, Math.max(last.fromMs, knownUntilMs));
  const toMs = last.value === unknown ? nowMs : seenMs;
  return [
    ...intervals.slice(0, -1),
    { ...last, toMs },
    ...(toMs < nowMs ? [{ fromMs: toMs, toMs: nowMs, value: unknown }] : []),
  ];
}

/** Binary search for the number of leading items that satisfy `early`. */
function partitionPoint<T>(ordered: readonly T[], early: (item: T) => boolean): number {
  let low = 0;
  let high = ordered.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const item = ordered[middle];
    if (item !== undefined && early(item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * The index of the interval that contains `atMs`, or -1. The intervals must be sorted and must not overlap.
 */
export function indexAt(intervals: readonly Bounds[], atMs: number): number {
  const index = partitionPoint(intervals, ({ fromMs }) => fromMs <= atMs) - 1;
  const found = intervals[index];
  return found !== undefined && atMs < found.toMs ? index : -1;
}

/** The intervals that overlap `bounds`. They must be sorted and must not overlap each other. */
export function within<S extends Bounds>(intervals: readonly S[], { fromMs, toMs }: Bounds): S[] {
  return intervals.slice(
    partitionPoint(intervals, (interval) => interval.toMs <= fromMs),
    partitionPoint(intervals, (interval) => interval.fromMs < toMs),
  );
}

/** Maps a time to an x position. The result is not clamped. */
export const toPx = (atMs: number, { fromMs, toMs }: Bounds, widthPx: number): number =>
  ((atMs - fromMs) / (toMs - fromMs)) * widthPx;

/** The inverse of `toPx`. */
export const toMs = (px: number, bounds: Bounds, widthPx: number): number =>
  bounds.fromMs + (px / widthPx) * (bounds.toMs - bounds.fromMs);

/** Whole pixels. `end` is exclusive. */
export type PixelSegment = { x: number; end: number };

/**
 * Converts intervals to pixel segments, grouped by kind. Each segment is at least `minWidthPx(kind)` wide, so
 * that a one-second outage is visible in a range of days. Touching segments of the same kind are merged, so
 * their count never exceeds the width.
 */
export function toSegments<T, K>(
  intervals: readonly ValueInterval<T>[],
  kindOf: (value: T) => K,
  minWidthPx: (kind: K) => number,
  bounds: Bounds,
  widthPx: number,
): Map<K, PixelSegment[]> {
  const segments = new Map<K, PixelSegment[]>();
  for (const interval of within(intervals, bounds)) {
    const kind = kindOf(interval.value);
    const x = clamp(Math.round(toPx(interval.fromMs, bounds, widthPx)), widthPx);
    const end = clamp(
      Math.max(Math.round(toPx(interval.toMs, bounds, widthPx)), x + minWidthPx(kind)),
      widthPx,
    );
    // Shift a segment at the right edge to the left, so that it keeps its minimum width.
    const start = Math.max(0, Math.min(x, end - minWidthPx(kind)));
    if (end > start) add(segments, kind, { x: start, end });
  }
  return segments;
}

const clamp = (px: number, widthPx: number): number => Math.min(Math.max(px, 0), widthPx);

function add<K>(segments: Map<K, PixelSegment[]>, kind: K, segment: PixelSegment): void {
  const existing = segments.get(kind);
  const last = existing?.at(-1);
  if (existing === undefined) segments.set(kind, [segment]);
  else if (last !== undefined && segment.x <= last.end) last.end = Math.max(last.end, segment.end);
  else existing.push(segment);
}

/** Items that are too close together to draw separately. `x` is the pixel position of the first. */
export type PixelGroup<T> = { x: number; items: T[] };

/** Both bounds are inclusive. The items must be sorted oldest first. */
export const itemsWithin = <T extends { atMs: number }>(items: readonly T[], bounds: Bounds): T[] =>
  items.slice(
    partitionPoint(items, ({ atMs }) => atMs < bounds.fromMs),
    partitionPoint(items, ({ atMs }) => atMs <= bounds.toMs),
  );

/**
 * Groups the items within `bounds` so that the groups are at least `minGapPx` apart. The items must be sorted
 * oldest first.
 */
export function groupByPixel<T extends { atMs: number }>(
  items: readonly T[],
  bounds: Bounds,
  widthPx: number,
  minGapPx: number,
): PixelGroup<T>[] {
  const groups: PixelGroup<T>[] = [];
  for (const item of itemsWithin(items, bounds)) {
    const x = toPx(item.atMs, bounds, widthPx);
    const last = groups.at(-1);
    if (last !== undefined && x - last.x < minGapPx) last.items.push(item);
    else groups.push({ x, items: [item] });
  }
  return groups;
}
