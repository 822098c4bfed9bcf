/** Queries for timeline notes. The stream does not carry notes, so they are polled. */
import { queryOptions } from '@tanstack/react-query';
import { NotesAnswer, RevisionsAnswer } from '~wire/history.ts';
import { reviewApiPaths } from '../url/review-paths.ts';
import { get } from './client.ts';

const ASKED_EVERY_MS = 5000;
const FORGET_AFTER_MS = 60_000;

/** Refetches when the user returns to the page. A hidden tab does not poll. */
const KEPT_UP = {
  staleTime: 0,
  gcTime: FORGET_AFTER_MS,
  refetchOnMount: true,
  refetchOnWindowFocus: true,
  refetchOnReconnect: true,
} as const;

/** The key prefix for all of a cluster's note queries. */
export const notesKey = (cluster: string) => ['cluster', cluster, 'notes'];

export type NotesRange = { fromMs: number; toMs: number };

/** The notes that overlap the range, ordered by start time. */
export const notesQuery = (cluster: string, { fromMs, toMs }: NotesRange, deleted: boolean) =>
  queryOptions({
    queryKey: [...notesKey(cluster), 'list', fromMs, toMs, deleted],
    queryFn: async ({ signal }) => {
      const path = reviewApiPaths.notesOf(cluster, { fromMs, toMs }, deleted);
      return (await get(NotesAnswer, path, signal)).notes;
    },
    refetchInterval: ASKED_EVERY_MS,
    ...KEPT_UP,
  });

/** All revisions of a note, newest first. */
export const revisionsQuery = (cluster: string, id: number) =>
  queryOptions({
    queryKey: [...notesKey(cluster), 'revisions', id],
    queryFn: async ({ signal }) =>
      (await get(RevisionsAnswer, reviewApiPaths.revisions(cluster, id), signal)).revisions,
    ...KEPT_UP,
  });
