/** Computes the visible rows of a virtualized list. */

/** The scroll offset and height of the list's scroll container. */
export type ListViewport = { topPx: number; heightPx: number };

/** Row indexes. `end` is exclusive. */
export type RowRange = { first: number; end: number };

/** Returns each row's top offset in pixels, followed by the total height. */
export function rowOffsets(count: number, heightPx: (index: number) => number): Float64Array {
  const tops = new Float64Array(count + 1);
  for (let index = 0; index < count; index += 1) tops[index + 1] = (tops[index] ?? 0) + heightPx(index);
  return tops;
}

/** Binary search for the first offset greater than `px`. Returns `tops.length` if there is none. */
function firstBeyond(tops: Float64Array, px: number): number {
  let [low, high] = [0, tops.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((tops[middle] ?? Infinity) > px) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * The visible rows plus `overscan` rows on each side, so that short scrolls reach rows that are already
 * rendered.
 */
export function visibleRows(
  tops: Float64Array,
  { topPx, heightPx }: ListViewport,
  overscan: number,
): RowRange {
  const count = tops.length - 1;
  const first = firstBeyond(tops, topPx) - 1;
  const end = firstBeyond(tops, topPx + heightPx);
  return {
    first: Math.max(0, Math.min(first, count) - overscan),
    end: Math.min(count, Math.max(end, 0) + overscan),
  };
}

/**
 * Adds up to `limit` rows to the range of rows that render all their cells (`full`), staying within
 * `mounted`. If the two ranges do not overlap, the range restarts at the first visible row.
 */
export function extendFullRows(
  full: RowRange,
  mounted: RowRange,
  firstVisible: number,
  limit: number,
): RowRange {
  const overlap = { first: Math.max(full.first, mounted.first), end: Math.min(full.end, mounted.end) };
  const { first, end } = overlap.first < overlap.end ? overlap : { first: firstVisible, end: firstVisible };
  const above = Math.min(limit, Math.max(0, first - firstVisible));
  const below = Math.min(limit - above, mounted.end - end);
  return { first: Math.max(mounted.first, first - (limit - below)), end: end + below };
}
