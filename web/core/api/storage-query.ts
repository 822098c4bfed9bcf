import { queryOptions } from '@tanstack/react-query';
import { lengthOfRange, presetCovering } from '~domain/chart-range.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { StorageBreakdown } from '~wire/breakdown.ts';
import type { ChartRange, SeriesRange } from '~wire/series.ts';
import { timeParam } from '#web/lib/url.ts';
import type { At } from '../url/at.tsx';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';
import { CACHE_OPTIONS } from './member-queries.ts';
import { keyOf } from './queries.ts';

/** The stream does not announce sizes. A long range costs the proxy more, and changes more slowly. */
const REFRESH_MS: Readonly<Record<SeriesRange, number>> = {
  hour: MINUTE_MS / 3,
  day: MINUTE_MS,
  week: 5 * MINUTE_MS,
  month: 5 * MINUTE_MS,
};

/** Queries what holds the space of a member's pools during the time range that ends at `at`. */
export function storageQuery(cluster: string, member: string, range: ChartRange, at: At) {
  const everyMs = REFRESH_MS[presetCovering(lengthOfRange(range))];
  const resource = `/members/${encodeURIComponent(member)}/storage`;
  return queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'storage', member, range),
    queryFn: ({ signal }) =>
      get<StorageBreakdown>(apiPaths.inCluster(cluster, resource, { range, at: timeParam(at) }), signal),
    ...CACHE_OPTIONS,
    ...(at === 'live' && { staleTime: everyMs, refetchInterval: everyMs }),
  });
}
