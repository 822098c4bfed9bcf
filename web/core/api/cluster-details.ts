import { queryOptions } from '@tanstack/react-query';
import type { ClusterThresholds, MemberConfigResponse } from '~wire/cluster-details.ts';
import { timeParam } from '#web/lib/url.ts';
import type { At } from '../url/at.tsx';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

const THRESHOLDS_INTERVAL_MS = 10_000;

/** Nothing is kept once the details close, so that they never open with old values. */
const WHILE_OPEN = { staleTime: Infinity, gcTime: 0, retry: false } as const;

export const thresholdsQuery = (cluster: string, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster-details', cluster, 'thresholds'),
    queryFn: ({ signal }) =>
      get<ClusterThresholds>(apiPaths.inCluster(cluster, '/thresholds', { at: timeParam(at) }), signal),
    refetchInterval: at === 'live' && THRESHOLDS_INTERVAL_MS,
    ...WHILE_OPEN,
  });

export const memberConfigQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['cluster-details', cluster, 'member-config'],
    queryFn: ({ signal }) => get<MemberConfigResponse>(`${apiPaths.cluster(cluster)}/member-config`, signal),
    ...WHILE_OPEN,
  });
