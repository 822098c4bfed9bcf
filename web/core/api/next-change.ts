/**
 * Finds the first change after a given time. The API lists changes newest first, so this searches forward in
 * growing windows.
 */

import { queryOptions } from '@tanstack/react-query';
import type { RecordedChange } from '~wire/change.ts';
import type { ChangesResponse } from '~wire/history.ts';
import { historyApiPaths } from '../url/history-paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

const INITIAL_WINDOW_MS = 10 * 60_000;
const GROWTH = 8;
/** The proxy rejects ranges that are much longer. */
const MAX_WINDOW_MS = 300 * 24 * 3_600_000;
const PAGE_SIZE = 1000;

/**
 * `firstMs` is the start of the recorded history. `last` is the ID of the latest change, and is part of the
 * query key so that a new change triggers a refetch.
 */
type NextChangeParams = { atMs: number; firstMs: number | null; nowMs: number; last: number | null };

/** Resolves to null if there is no change before `nowMs`. */
export const nextChangeQuery = (cluster: string, { atMs, firstMs, nowMs, last }: NextChangeParams) =>
  queryOptions({
    queryKey: [...keyOf(atMs, 'cluster', cluster, 'next-change'), last],
    queryFn: async ({ signal }): Promise<RecordedChange | null> => {
      let fromMs = Math.max(atMs + 1, firstMs ?? 0);
      let lengthMs = INITIAL_WINDOW_MS;
      while (fromMs < nowMs) {
        const toMs = Math.min(fromMs + lengthMs, nowMs);
        const first = await firstWithin(cluster, fromMs, toMs, signal);
        if (first !== null) return first;
        fromMs = toMs;
        lengthMs = Math.min(lengthMs * GROWTH, MAX_WINDOW_MS);
      }
      return null;
    },
    staleTime: Infinity,
  });

async function firstWithin(
  cluster: string,
  fromMs: number,
  toMs: number,
  signal: AbortSignal,
): Promise<RecordedChange | null> {
  let first: RecordedChange | null = null;
  let cursor: string | null = null;
  do {
    const path = historyApiPaths.changes(cluster, { fromMs, toMs }, PAGE_SIZE, cursor);
    const page: ChangesResponse = await get(path, signal);
    first = page.changes.at(-1) ?? first;
    cursor = page.next;
  } while (cursor !== null);
  return first;
}
