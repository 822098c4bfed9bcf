/**
 * Queries for the history of a time range. A past range never changes, so it is fetched once. A range that
 * extends to now has its own key and is refetched when the stream reports new data.
 */

import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { RecordedChange } from '~wire/change.ts';
import type { LifecycleEvent } from '~wire/event.ts';
import type { ChangesResponse, EventsResponse } from '~wire/history.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { StatusHistory } from '~wire/series.ts';
import { type TimeRange, historyApiPaths } from '../url/history-paths.ts';
import { get } from './client.ts';

const CACHED = { staleTime: Infinity, gcTime: 5 * 60_000 } as const;
/**
 * The query key of a range that ends now changes whenever new data arrives, so caching old results is
 * useless.
 */
const UNCACHED = { staleTime: Infinity, gcTime: 0 } as const;

export const PAGE_SIZE = 1000;
/** Loading stops at this many items, because the timeline could not display more of them legibly. */
const MAX_ITEMS = 5000;

/**
 * Items in a time range, newest first. If the list was truncated, `cutAtMs` is the time of its oldest item.
 * `unreadable` counts the records that the proxy could not read.
 */
export type PagedList<T> = { items: readonly T[]; cutAtMs: number | null; unreadable: number };

/**
 * For a range that ends now, `tail` is a cache key that changes when new data arrives. It is null for a range
 * in the past. Its records before `settledMs` are unlikely to change.
 */
export type QueryRange = TimeRange & { tail: string | null; settledMs?: number };

const topicOf = (topic: string, { tail }: QueryRange): string => (tail === null ? `past-${topic}` : topic);

export const rangeStatusHistoryQuery = (cluster: string, { fromMs, toMs, tail }: QueryRange) =>
  queryOptions({
    queryKey: ['cluster', cluster, topicOf('statusHistory', { fromMs, toMs, tail }), 'range', fromMs, toMs],
    queryFn: ({ signal }) =>
      get<StatusHistory>(historyApiPaths.statusHistory(cluster, undefined, { fromMs, toMs }), signal),
    ...CACHED,
    // Refetch if the query was invalidated while it was inactive.
    refetchOnMount: tail !== null,
  });

export const rangeChangesQuery = (cluster: string, range: QueryRange) =>
  queryOptions({
    queryKey: ['cluster', cluster, topicOf('changes', range), range.fromMs, range.toMs, range.tail],
    queryFn: ({ signal }): Promise<PagedList<RecordedChange>> =>
      fetchAllPages(async (cursor) => {
        const path = historyApiPaths.changes(cluster, range, PAGE_SIZE, cursor);
        const { changes, next, unreadable } = await get<ChangesResponse>(path, signal);
        return { items: changes, next, unreadable };
      }),
    ...(range.tail === null ? CACHED : UNCACHED),
  });

const fetchEvents = (
  cluster: string,
  range: TimeRange,
  signal: AbortSignal,
): Promise<PagedList<Occurrence>> =>
  fetchAllPages(async (cursor) => {
    const path = historyApiPaths.events(cluster, range, PAGE_SIZE, cursor);
    const { events, next, unreadable } = await get<EventsResponse>(path, signal);
    return { items: events, next, unreadable };
  });

/**
 * A busy cluster has thousands of events in an hour, so a new `tail` fetches only those since `settledMs`. The earlier
 * ones are fetched again when `settledMs` advances, because they can still be added or edited.
 */
export const rangeEventsQuery = (cluster: string, range: QueryRange) => {
  const { fromMs, toMs, tail, settledMs = fromMs } = range;
  return queryOptions({
    queryKey: ['cluster', cluster, topicOf('events', range), fromMs, toMs, tail, settledMs],
    async queryFn({ client, signal }): Promise<PagedList<Occurrence>> {
      if (settledMs <= fromMs) return fetchEvents(cluster, range, signal);
      const [settled, recent] = await Promise.all([
        client.fetchQuery(rangeEventsQuery(cluster, { fromMs, toMs: settledMs, tail: null })),
        fetchEvents(cluster, { fromMs: settledMs, toMs }, signal),
      ]);
      if (recent.cutAtMs !== null) return recent;
      return {
        items: [...recent.items, ...settled.items],
        cutAtMs: settled.cutAtMs,
        unreadable: recent.unreadable + settled.unreadable,
      };
    },
    ...(tail === null ? CACHED : UNCACHED),
  });
};

/** The edits of instances in a range. `lastEditId` identifies the newest one, so that the next is fetched. */
export const instanceEditsQuery = (
  cluster: string,
  fromMs: number,
  toMs: number | null,
  lastEditId: number | null,
) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'instance-edits', fromMs, toMs, lastEditId],
    queryFn: ({ signal }): Promise<PagedList<LifecycleEvent>> =>
      fetchAllPages(async (cursor) => {
        const filter = { kind: 'lifecycle', text: 'instance-updated' };
        const path = historyApiPaths.events(cluster, { fromMs, toMs }, PAGE_SIZE, cursor, filter);
        const { events, next, unreadable } = await get<EventsResponse>(path, signal);
        return {
          items: events.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])),
          next,
          unreadable,
        };
      }),
    enabled: fromMs < (toMs ?? Infinity),
    placeholderData: keepPreviousData,
    ...UNCACHED,
  });

type Page<T> = { items: readonly T[]; next: string | null; unreadable: number };

/** Fetches pages, newest first, until the last page or `MAX_ITEMS`. */
export async function fetchAllPages<T extends { atMs: number }>(
  fetchPage: (cursor: string | null) => Promise<Page<T>>,
): Promise<PagedList<T>> {
  const items: T[] = [];
  let unreadable = 0;
  let cursor: string | null = null;
  do {
    const page: Page<T> = await fetchPage(cursor);
    items.push(...page.items);
    unreadable += page.unreadable;
    cursor = page.next;
  } while (cursor !== null && items.length < MAX_ITEMS);
  return { items, cutAtMs: cursor === null ? null : (items.at(-1)?.atMs ?? null), unreadable };
}
