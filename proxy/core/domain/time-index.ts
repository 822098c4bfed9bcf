/** Finds items by time. A year has so many that a scan for each of them would take seconds. */

/** Returns the items that begin before `toMs` and end after `fromMs`, in their original order. */
export type TimeIndex<T> = (fromMs: number, toMs: number) => T[];

export function indexByTime<T>(
  items: readonly T[],
  periodOf: (item: T) => { fromMs: number; toMs: number | null },
): TimeIndex<T> {
  const entries = items
    .map((item, position) => {
      const { fromMs, toMs } = periodOf(item);
      return { item, position, fromMs, toMs: toMs ?? Infinity };
    })
    .toSorted((a, b) => a.fromMs - b.fromMs);
  let latestMs = -Infinity;
  // Unlike the ends themselves, the latest end so far never decreases, so it can be bisected.
  const reach = entries.map(({ toMs }) => (latestMs = Math.max(latestMs, toMs)));
  return (fromMs, toMs) =>
    entries
      .slice(
        bisect(reach, (ms) => ms > fromMs),
        bisect(entries, (each) => each.fromMs >= toMs),
      )
      .filter((each) => each.toMs > fromMs)
      .toSorted((a, b) => a.position - b.position)
      .map(({ item }) => item);
}

/** Returns the index of the first match, or the length if there is none. Every item after a match must match. */
export function bisect<T>(items: readonly T[], matches: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    const item = items[middle];
    if (item === undefined || matches(item)) high = middle;
    else low = middle + 1;
  }
  return low;
}
