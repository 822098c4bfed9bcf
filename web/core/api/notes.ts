/** Queries for timeline notes. The stream does not carry notes, so they are polled. */

import { queryOptions } from '@tanstack/react-query';
import type { NotesResponse, RevisionsResponse } from '~wire/history.ts';
import { reviewApiPaths } from '../url/review-paths.ts';
import { get } from './client.ts';

const POLL_INTERVAL_MS = 5000;
const GC_TIME_MS = 60_000;

/** Refetches when the user returns to the page. A hidden tab does not poll. */
const CACHE_OPTIONS = {
  staleTime: 0,
  gcTime: GC_TIME_MS,
  refetchOnMount: true,
  refetchOnWindowFocus: true,
  refetchOnReconnect: true,
} as const;

/** The key prefix for all of a cluster's note queries. */
export const notesKey = (cluster: string) => ['cluster', cluster, 'notes'];

export type NotesRange = { fromMs: number; toMs: number };

/** The notes that overlap the range, ordered by start time. With `incident`, also its own, and none of another. */
export const notesQuery = (
  cluster: string,
  { fromMs, toMs }: NotesRange,
  deleted: boolean,
  incident?: string,
) =>
  queryOptions({
    queryKey: [...notesKey(cluster), 'list', fromMs, toMs, deleted, incident],
    queryFn: async ({ signal }) => {
      const path = reviewApiPaths.notesOf(cluster, { fromMs, toMs }, deleted, incident);
      return (await get<NotesResponse>(path, signal)).notes;
    },
    refetchInterval: POLL_INTERVAL_MS,
    ...CACHE_OPTIONS,
  });

/** All revisions of a note, newest first. */
export const revisionsQuery = (cluster: string, id: number) =>
  queryOptions({
    queryKey: [...notesKey(cluster), 'revisions', id],
    queryFn: async ({ signal }) =>
      (await get<RevisionsResponse>(reviewApiPaths.revisions(cluster, id), signal)).revisions,
    ...CACHE_OPTIONS,
  });
