import { queryOptions } from '@tanstack/react-query';
import type { At } from '../url/at.tsx';

const REFRESH_MS = 30_000;

/**
 * The last 24 hours of all members, for the members table. It refreshes on a timer instead of on every
 * change, because a large cluster changes constantly.
 */
export const statusStripsQuery = (cluster: string, at: At) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'status-strips', at],
    // The import keeps the history schemas out of the initial bundle.
    queryFn: async ({ signal }) =>
      (await import('./member-queries.ts')).fetchStatusHistory(cluster, at, signal),
    staleTime: at === 'live' ? REFRESH_MS : Infinity,
    refetchInterval: at === 'live' ? REFRESH_MS : false,
    refetchOnMount: true,
    gcTime: REFRESH_MS,
  });
