/** The history that the overview summarizes. The stream does not carry it, so it is polled. */

import { queryOptions } from '@tanstack/react-query';
import { formatRfc3339 } from '~domain/text/rfc3339.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { TrendRange } from '~domain/trend-ranges.ts';
import type { IncidentsResponse } from '~wire/incident.ts';
import type { Trends } from '~wire/trends.ts';
import type { At } from '../url/at.tsx';
import { withBasePath } from '../url/base-path.ts';
import { apiPaths, atSuffix, suffixOf } from '../url/paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

const RECENT_INCIDENTS = 4;

export const trendsQuery = (cluster: string, at: At, range: TrendRange) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'trends', range),
    queryFn: ({ signal }) =>
      get<Trends>(
        `${apiPaths.cluster(cluster)}/trends${atSuffix(at)}${at === 'live' ? '?' : '&'}range=${range}`,
        signal,
      ),
    staleTime: MINUTE_MS,
    refetchInterval: at === 'live' && MINUTE_MS,
    refetchOnMount: true,
  });

/** `openId` is the open incident. The list changes when that one is resolved. */
export const recentIncidentsQuery = (cluster: string, at: At, openId: string | undefined) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'recent-incidents', openId ?? null),
    queryFn({ signal }) {
      const params = new URLSearchParams({ cluster, state: 'resolved', limit: String(RECENT_INCIDENTS) });
      if (at !== 'live') params.set('to', formatRfc3339(at));
      return get<IncidentsResponse>(withBasePath(`/api/incidents${suffixOf(params)}`), signal);
    },
    gcTime: 0,
    refetchInterval: at === 'live' && MINUTE_MS,
  });
