/** The history that the overview summarizes. The stream does not carry it, so it is polled. */

import { type QueryKey, queryOptions } from '@tanstack/react-query';
import { MINUTE_MS } from '~domain/time.ts';
import type { TrendRange } from '~domain/trend-ranges.ts';
import type { IncidentsResponse } from '~wire/incident.ts';
import type { Trends } from '~wire/trends.ts';
import { urlOf, timeParam } from '#web/lib/url.ts';
import type { At } from '../url/at.tsx';
import { withBasePath } from '../url/base-path.ts';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

const RECENT_INCIDENTS = 4;

export const trendsQuery = (cluster: string, at: At, range: TrendRange) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'trends', range),
    queryFn: ({ signal }) =>
      get<Trends>(apiPaths.inCluster(cluster, '/trends', { range, at: timeParam(at) }), signal),
    staleTime: MINUTE_MS,
    refetchInterval: at === 'live' && MINUTE_MS,
    refetchOnMount: true,
  });

const resolvedIncidentsQuery = (queryKey: QueryKey, cluster: string | null, at: At) =>
  queryOptions({
    queryKey,
    queryFn({ signal }) {
      const query = { cluster, state: 'resolved', limit: RECENT_INCIDENTS, to: timeParam(at) };
      return get<IncidentsResponse>(urlOf(withBasePath('/api/incidents'), query), signal);
    },
    gcTime: 0,
    refetchInterval: at === 'live' && MINUTE_MS,
  });

/** `openId` is the open incident. The list changes when that one is resolved. */
export const recentIncidentsQuery = (cluster: string, at: At, openId: string | undefined) =>
  resolvedIncidentsQuery(keyOf(at, 'cluster', cluster, 'recent-incidents', openId ?? null), cluster, at);

/** Like `recentIncidentsQuery`, for all clusters. */
export const siteIncidentsQuery = (at: At, openIds: readonly string[]) =>
  resolvedIncidentsQuery(keyOf(at, 'recent-incidents', ...openIds), null, at);
