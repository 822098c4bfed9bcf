/**
 * Queries for the history of a time range. A past range never changes, so it is fetched once. A range that
 * extends to now has its own key and is refetched when the stream reports new data.
 */
import { queryOptions } from '@tanstack/react-query';
import type { RecordedChange } from '~wire/change.ts';
import { ChangesAnswer, EventsAnswer } from '~wire/history.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import { Trails } from '~wire/series.ts';
import { type TimeRange, historyApiPaths } from '../url/history-paths.ts';
import { get } from './client.ts';

const KEPT = { staleTime: Infinity, gcTime: 5 * 60_000 } as const;
/** The key of a live range changes as the range grows, so old results are never reused. */
const OUTGROWN = { staleTime: Infinity, gcTime: 0 } as const;

export const PAGE_ITEMS = 1000;
/** More items could not be distinguished on the timeline or in a list. */
const MOST_ITEMS = 5000;

/**
 * Items in a time range, newest first. If the list was truncated, `cutAtMs` is the time of its oldest item.
 * `unreadable` counts the records that the proxy could not read.
 */
export type Listed<T> = { items: readonly T[]; cutAtMs: number | null; unreadable: number };

/** `tail` identifies the latest data of a range that extends to now. Null for a past range. */
export type AskedRange = TimeRange & { tail: string | null };

const topicOf = (topic: string, { tail }: AskedRange): string => (tail === null ? `past-${topic}` : topic);

/** The status history of all members. */
export const rangeTrailsQuery = (cluster: string, { fromMs, toMs, tail }: AskedRange) =>
  queryOptions({
    queryKey: ['cluster', cluster, topicOf('trails', { fromMs, toMs, tail }), 'range', fromMs, toMs],
    queryFn: ({ signal }) =>
      get(Trails, historyApiPaths.trails(cluster, undefined, { fromMs, toMs }), signal),
    ...KEPT,
    // Refetch if the query was invalidated while it was inactive.
    refetchOnMount: tail !== null,
  });

export const rangeChangesQuery = (cluster: string, asked: AskedRange) =>
  queryOptions({
    queryKey: ['cluster', cluster, topicOf('changes', asked), asked.fromMs, asked.toMs, asked.tail],
    queryFn: ({ signal }): Promise<Listed<RecordedChange>> =>
      everyPage(async (cursor) => {
        const path = historyApiPaths.changes(cluster, asked, PAGE_ITEMS, cursor);
        const { changes, next, unreadable } = await get(ChangesAnswer, path, signal);
        return { items: changes, next, unreadable };
      }),
    ...(asked.tail === null ? KEPT : OUTGROWN),
  });

export const rangeEventsQuery = (cluster: string, asked: AskedRange) =>
  queryOptions({
    queryKey: ['cluster', cluster, topicOf('events', asked), asked.fromMs, asked.toMs, asked.tail],
    queryFn: ({ signal }): Promise<Listed<Occurrence>> =>
      everyPage(async (cursor) => {
        const path = historyApiPaths.events(cluster, asked, PAGE_ITEMS, cursor);
        const { events, next, unreadable } = await get(EventsAnswer, path, signal);
        return { items: events, next, unreadable };
      }),
    ...(asked.tail === null ? KEPT : OUTGROWN),
  });

type Page<T> = { items: readonly T[]; next: string | null; unreadable: number };

/** Fetches pages, newest first, until the last page or `MAX_ITEMS`. */
export async function everyPage<T extends { atMs: number }>(
  ask: (cursor: string | null) => Promise<Page<T>>,
): Promise<Listed<T>> {
  const items: T[] = [];
  let unreadable = 0;
  let cursor: string | null = null;
  do {
    const page: Page<T> = await ask(cursor);
    items.push(...page.items);
    unreadable += page.unreadable;
    cursor = page.next;
  } while (cursor !== null && items.length < MOST_ITEMS);
  return { items, cutAtMs: cursor === null ? null : (items.at(-1)?.atMs ?? null), unreadable };
}
