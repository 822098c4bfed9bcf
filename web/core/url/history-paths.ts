/** History API URLs. Separate from `paths.ts` to keep them out of the initial bundle. */

import { rangeParams, type Query } from '#web/lib/url.ts';
import { apiPaths } from './paths.ts';

/** Times are in ms since the epoch. A null `toMs` means up to now. */
export type TimeRange = { fromMs: number; toMs: number | null };

export const historyApiPaths = {
  /** The status history URL. Defaults to all members and the last 24 hours. */
  statusHistory: (cluster: string, member?: string, range?: TimeRange): string =>
    apiPaths.inCluster(cluster, '/trails', { member, ...(range && rangeParams(range)) }),
  /** Pass a null cursor for the first page. */
  changes: (cluster: string, range: TimeRange, limit: number, cursor: string | null): string =>
    apiPaths.inCluster(cluster, '/changes', { ...rangeParams(range), limit, cursor }),
  renames: (cluster: string, fromMs: number): string =>
    apiPaths.inCluster(cluster, '/changes', {
      ...rangeParams({ fromMs, toMs: null }),
      kind: 'member-renamed',
      limit: 1000,
    }),
  events: (
    cluster: string,
    range: TimeRange,
    limit: number,
    cursor: string | null,
    filter: Query = {},
  ): string => apiPaths.inCluster(cluster, '/events', { ...rangeParams(range), limit, cursor, ...filter }),
};
