/** History API URLs. Separate from `paths.ts` to keep them out of the initial bundle. */

import { formatRfc3339 } from '~domain/text/rfc3339.ts';
import { withBasePath } from './base-path.ts';
import { apiPaths } from './paths.ts';

const segment = encodeURIComponent;

/** Times are in ms since the epoch. A null `toMs` means up to now. */
export type TimeRange = { fromMs: number; toMs: number | null };

const rangeQuery = ({ fromMs, toMs }: TimeRange): string =>
  `from=${formatRfc3339(fromMs)}${toMs === null ? '' : `&to=${formatRfc3339(toMs)}`}`;

const pageQuery = (range: TimeRange, limit: number, cursor: string | null): string =>
  `${rangeQuery(range)}&limit=${limit}${cursor === null ? '' : `&cursor=${segment(cursor)}`}`;

export const historyApiPaths = {
  /** The status history URL. Defaults to all members and the last 24 hours. */
  statusHistory: (cluster: string, member?: string, range?: TimeRange): string => {
    const query = [
      ...(member === undefined ? [] : [`member=${segment(member)}`]),
      ...(range === undefined ? [] : [rangeQuery(range)]),
    ];
    return `${apiPaths.cluster(cluster)}/trails${query.length === 0 ? '' : `?${query.join('&')}`}`;
  },
  /** Pass a null cursor for the first page. */
  changes: (cluster: string, range: TimeRange, limit: number, cursor: string | null): string =>
    `${apiPaths.cluster(cluster)}/changes?${pageQuery(range, limit, cursor)}`,
  /** Changes in all clusters. Non-empty `filter` entries become query parameters. */
  allChanges: (range: TimeRange, limit: number, filter: Readonly<Record<string, string>>): string => {
    const entries = Object.entries(filter).filter(([, value]) => value !== '');
    return withBasePath(
      `/api/changes?${pageQuery(range, limit, null)}&${new URLSearchParams(entries).toString()}`,
    );
  },
  events: (cluster: string, range: TimeRange, limit: number, cursor: string | null): string =>
    `${apiPaths.cluster(cluster)}/events?${pageQuery(range, limit, cursor)}`,
};
