/** Time intervals with a constant value, and their mapping to pixels. */

/** Unix milliseconds. `toMs` is exclusive. */
export type Bounds = { fromMs: number; toMs: number };

/** `toMs` is Infinity if the interval is still open. */
export type Stretch<T> = Bounds & { value: T };

/** A state that lasts until the next one starts. */
type Begun = { fromMs: number };

/** Converts states, oldest first, to intervals and merges adjacent equal values. */
export function stretchesOf<S extends Begun, T>(begun: readonly S[], valueOf: (item: S) => T): Stretch<T>[] {
  const stretches: Stretch<T>[] = [];
  for (const item of begun) {
    const value = valueOf(item);
    const last = stretches.at(-1);
    if (last?.value === value) continue;
    if (last !== undefined) last.toMs = item.fromMs;
    stretches.push({ fromMs: item.fromMs, toMs: Infinity, value });
  }
  return stretches;
}

/**
 * Closes the last interval at `nowMs`. The time after `knownUntilMs` gets the value `unknown`, so that a
 * state is never drawn past its last observation.
 */
export function endedAt<T>(
  stretches: readonly Stretch<T>[],
  unknown: T,
  knownUntilMs: number,
  nowMs: number,
): Stretch<T>[] {
  const last = stretches.at(-1);
  if (last === undefined) return [];
  const seenMs = Math.min(nowMs, Math.max(last.fromMs, knownUntilMs));
  const toMs = last.value === unknown ? nowMs : seenMs;
  return [
    ...stretches.slice(0, -1),
    { ...last, toMs },
    ...(toMs < nowMs ? [{ fromMs: toMs, toMs: nowMs, value: unknown }] : []),
  ];
}

/** Binary search for the number of leading items that satisfy `early`. */
function countEarly<T>(ordered: readonly T[], early: (item: T) => boolean): number {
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
export function indexAt(stretches: readonly Bounds[], atMs: number): number {
  const index = countEarly(stretches, ({ fromMs }) => fromMs <= atMs) - 1;
  const found = stretches[index];
  return found !== undefined && atMs < found.toMs ? index : -1;
}

/** The intervals that overlap `bounds`. They must be sorted and must not overlap each other. */
export function within<S extends Bounds>(stretches: readonly S[], { fromMs, toMs }: Bounds): S[] {
  return stretches.slice(
    countEarly(stretches, (stretch) => stretch.toMs <= fromMs),
    countEarly(stretches, (stretch) => stretch.fromMs < toMs),
  );
}

/** Maps a time to an x position. The result is not clamped. */
export const toPx = (atMs: number, { fromMs, toMs }: Bounds, widthPx: number): number =>
  ((atMs - fromMs) / (toMs - fromMs)) * widthPx;

/** The inverse of `toPx`. */
export const toMs = (px: number, bounds: Bounds, widthPx: number): number =>
  bounds.fromMs + (px / widthPx) * (bounds.toMs - bounds.fromMs);

/** Whole pixels. `end` is exclusive. */
export type Piece = { x: number; end: number };

/**
 * Converts intervals to pixel segments, grouped by kind. Each segment is at least `minWidthPx(kind)` wide, so
 * that a one-second outage is visible in a range of days. Touching segments of the same kind are merged, so
 * their count never exceeds the width.
 */
export function piecesOf<T, K>(
  stretches: readonly Stretch<T>[],
  kindOf: (value: T) => K,
  leastPx: (kind: K) => number,
  bounds: Bounds,
  widthPx: number,
): Map<K, Piece[]> {
  const pieces = new Map<K, Piece[]>();
  for (const stretch of within(stretches, bounds)) {
    const kind = kindOf(stretch.value);
    const x = clamp(Math.round(toPx(stretch.fromMs, bounds, widthPx)), widthPx);
    const end = clamp(Math.max(Math.round(toPx(stretch.toMs, bounds, widthPx)), x + leastPx(kind)), widthPx);
    // Shift a segment at the right edge to the left, so that it keeps its minimum width.
    const begin = Math.max(0, Math.min(x, end - leastPx(kind)));
    if (end > begin) add(pieces, kind, { x: begin, end });
  }
  return pieces;
}

const clamp = (px: number, widthPx: number): number => Math.min(Math.max(px, 0), widthPx);

function add<K>(pieces: Map<K, Piece[]>, kind: K, piece: Piece): void {
  const known = pieces.get(kind);
  const last = known?.at(-1);
  if (known === undefined) pieces.set(kind, [piece]);
  else if (last !== undefined && piece.x <= last.end) last.end = Math.max(last.end, piece.end);
  else known.push(piece);
}

/** Items that are too close together to draw separately. `x` is the pixel position of the first. */
export type Cluster<T> = { x: number; items: T[] };

/** Both bounds are inclusive. The items must be sorted oldest first. */
export const momentsIn = <T extends { atMs: number }>(moments: readonly T[], bounds: Bounds): T[] =>
  moments.slice(
    countEarly(moments, ({ atMs }) => atMs < bounds.fromMs),
    countEarly(moments, ({ atMs }) => atMs <= bounds.toMs),
  );

/**
 * Groups the items within `bounds` so that the groups are at least `minGapPx` apart. The items must be sorted
 * oldest first.
 */
export function clustersOf<T extends { atMs: number }>(
  moments: readonly T[],
  bounds: Bounds,
  widthPx: number,
  apartPx: number,
): Cluster<T>[] {
  const clusters: Cluster<T>[] = [];
  for (const moment of momentsIn(moments, bounds)) {
    const x = toPx(moment.atMs, bounds, widthPx);
    const last = clusters.at(-1);
    if (last !== undefined && x - last.x < apartPx) last.items.push(moment);
    else clusters.push({ x, items: [moment] });
  }
  return clusters;
}
