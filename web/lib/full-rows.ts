/** Spreads the rendering of a long table's cells over several frames. */

/** Row indexes. `end` is exclusive. */
export type RowRange = { first: number; end: number };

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
