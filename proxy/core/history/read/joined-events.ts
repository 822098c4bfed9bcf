/** Reads events with their edits. Every list of past events comes from here, so that all of them agree. */

import { type ObservedEvent, isEditRecord } from '#core/domain/edits/evidence.ts';
import { JOIN_REACH_MS, joinEdits } from '#core/domain/edits/join.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { formatCursor } from '../sql/cursor.ts';
import { occurrenceSearchText } from '../sql/search-text.ts';
import type { HistoryStore, OccurrenceQuery, Page, ParsedRows } from '../store.ts';
import { unwrap } from './store-reads.ts';

type Lifecycle = Extract<Occurrence, { kind: 'lifecycle' }>;

const CONTEXT_PAGE = 1000;

const hasEvidence = (item: Occurrence): item is Lifecycle =>
  item.kind === 'lifecycle' && isEditRecord(item.event);

/** Reads the evidence around `items`, which are sorted newest first. */
async function readEvidence(
  store: HistoryStore,
  cluster: string,
  items: readonly Lifecycle[],
): Promise<Lifecycle[]> {
  const ranges: { fromMs: number; toMs: number }[] = [];
  for (const { atMs } of items) {
    const [last, fromMs, toMs] = [ranges.at(-1), atMs - JOIN_REACH_MS, atMs + JOIN_REACH_MS];
    if (last !== undefined && toMs >= last.fromMs) last.fromMs = fromMs;
    else ranges.push({ fromMs, toMs });
  }
  const found = new Map(items.map((item) => [item.id, item]));
  for (const range of ranges) {
    let cursor: string | undefined;
    do {
      const query = { cluster, ...range, onlyEditRecords: true, limit: CONTEXT_PAGE, cursor };
      const page = await unwrap(store.occurrences(query));
      for (const item of page.items.filter(hasEvidence)) if (!found.has(item.id)) found.set(item.id, item);
      cursor = page.next ?? undefined;
    } while (cursor !== undefined);
  }
  return [...found.values()];
}

/** Returns a function that replaces one of `items` with what the list shows for it. */
async function readJoin(
  store: HistoryStore,
  { cluster, fromMs, toMs, member, text }: OccurrenceQuery,
  items: readonly Occurrence[],
): Promise<(item: Occurrence) => Occurrence[]> {
  const evidence = await readEvidence(store, cluster, items.filter(hasEvidence));
  const joined = joinEdits(evidence.map(({ event }) => event));
  const rows = new Map<ObservedEvent, Lifecycle>(evidence.map((item) => [item.event, item]));
  const shown = (item: Lifecycle): Lifecycle[] => {
    const event = joined.shown(item.event);
    return event === null ? [] : [{ ...item, event }];
  };
  const matches = (item: Lifecycle): boolean =>
    item.atMs >= fromMs &&
    item.atMs < toMs &&
    (member === undefined || item.member === member) &&
    occurrenceSearchText(item).includes(text?.toLowerCase() ?? '');
  return (item) => {
    if (!hasEvidence(item)) return [item];
    // Only the row of a comparison has the keys and values that a search can match.
    const carriers = text ? joined.carriersOf(item.event).flatMap((event) => rows.get(event) ?? []) : [];
    return [...shown(item), ...carriers.flatMap(shown).filter(matches)];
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
  let isFull = false;
  do {
    const page = await unwrap(store.occurrences({ ...query, cursor: next ?? undefined }));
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
  } while (!isFull && next !== null && found.size < query.limit);
  return { items: [...found.values()].toSorted((a, b) => b.atMs - a.atMs || b.id - a.id), next, unreadable };
}
