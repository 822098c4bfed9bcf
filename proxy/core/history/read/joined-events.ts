/** Reads events with their edits. Every list of past events comes from here, so that all of them agree. */

import type { Occurrence } from '#core/wire/occurrence.ts';
import { formatCursor } from '../sql/cursor.ts';
import { occurrenceSearchText } from '../sql/search-text.ts';
import type { HistoryStore, OccurrenceQuery, Page, ParsedRows } from '../store.ts';
import { type Lifecycle, hasEvidence, readJoins } from './edit-joins.ts';
import { unwrap } from './store-reads.ts';

const MAX_PAGE = 1000;

/** Returns a function that replaces one of `items` with what the list shows for it. */
async function readJoin(
  store: HistoryStore,
  { cluster, fromMs, toMs, member, text }: Omit<OccurrenceQuery, 'limit'>,
  items: readonly Occurrence[],
): Promise<(item: Occurrence) => Occurrence[]> {
  const joins = await readJoins(store, cluster, items.filter(hasEvidence));
  const matches = (item: Lifecycle): boolean =>
    item.atMs >= fromMs &&
    item.atMs < toMs &&
    (member === undefined || item.member === member) &&
    occurrenceSearchText(item).includes(text?.toLowerCase() ?? '');
  return (item) => {
    if (!hasEvidence(item)) return [item];
    const join = joins.find((each) => each.fromMs <= item.atMs && item.atMs < each.toMs);
    if (join === undefined) return [];
    // Only the row of a comparison has the keys and values that a search can match.
    return [...join.shown(item), ...(text ? join.carriersOf(item).filter(matches) : [])];
  };
}

/** Like `store.occurrences`. A page is filled up, although most comparisons take no place in it. */
export async function readJoinedEvents(
  store: HistoryStore,
  query: OccurrenceQuery,
): Promise<Page<Occurrence> & ParsedRows<Occurrence>> {
  const found = new Map<number, Occurrence>();
  const unreadable = [];
  let next = query.cursor ?? null;
  let { limit } = query;
  let isFull = false;
  do {
    const page = await unwrap(store.occurrences({ ...query, limit, cursor: next ?? undefined }));
    const entriesOf = await readJoin(store, query, page.items);
    unreadable.push(...page.unreadable);
    for (const item of page.items) {
      const entries = entriesOf(item).filter(({ id }) => !found.has(id));
      isFull = found.size > 0 && found.size + entries.length > query.limit;
      if (isFull) break;
      for (const entry of entries.slice(0, query.limit)) found.set(entry.id, entry);
      next = formatCursor(item);
    }
    if (!isFull) ({ next } = page);
    // The edit of a profile leaves a long run of comparisons.
    limit = Math.max(limit, Math.min(4 * limit, MAX_PAGE));
  } while (!isFull && next !== null && found.size < query.limit);
  return { items: [...found.values()].toSorted((a, b) => b.atMs - a.atMs || b.id - a.id), next, unreadable };
}
