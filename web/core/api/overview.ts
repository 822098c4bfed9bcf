/** The history that the overview summarizes. The stream does not carry it, so it is polled. */

import { queryOptions } from '@tanstack/react-query';
import { MINUTE_MS } from '~domain/time.ts';
import type { TrendRange } from '~domain/trend-ranges.ts';
import type { Trends } from '~wire/trends.ts';
import { timeParam } from '#web/lib/url.ts';
import type { At } from '../url/at.tsx';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

export const trendsQuery = (cluster: string, at: At, range: TrendRange) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'trends', range),
    queryFn: ({ signal }) =>
      get<Trends>(apiPaths.inCluster(cluster, '/trends', { range, at: timeParam(at) }), signal),
    staleTime: MINUTE_MS,
    refetchInterval: at === 'live' && MINUTE_MS,
    refetchOnMount: true,
  });
