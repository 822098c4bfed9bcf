/**
 * Queries for member data that the stream does not carry. `outdated.ts` invalidates the live ones when the
 * stream shows newer data. Inactive queries are not refetched.
 */
import { queryOptions } from '@tanstack/react-query';
import type { HardwareResponse, InstancesResponse, MemberDetail } from '~wire/detail.ts';
import type { Series, SeriesRange, StatusHistory } from '~wire/series.ts';
import type { At } from '../url/at.tsx';
import { memberApiPaths } from '../url/member-paths.ts';
import { historyApiPaths } from '../url/history-paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';
import { DAY_MS } from '~domain/time.ts';

const GC_TIME_MS = 5 * 60_000;

/** `refetchOnMount` refetches a query that was invalidated while it was inactive. */
export const CACHE_OPTIONS = { staleTime: Infinity, gcTime: GC_TIME_MS, refetchOnMount: true } as const;

export const detailQuery = (cluster: string, member: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'detail', member),
    queryFn: ({ signal }) => get<MemberDetail>(memberApiPaths.member(cluster, member, at), signal),
    ...CACHE_OPTIONS,
  });

export const hardwareQuery = (cluster: string, member: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'hardware', member),
    queryFn: ({ signal }) => get<HardwareResponse>(memberApiPaths.hardware(cluster, member, at), signal),
    ...CACHE_OPTIONS,
  });

export const instancesQuery = (cluster: string, member: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'instances', member),
    queryFn: ({ signal }) => get<InstancesResponse>(memberApiPaths.instances(cluster, member, at), signal),
    ...CACHE_OPTIONS,
  });

export const clusterInstancesQuery = (cluster: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'instances'),
    queryFn: ({ signal }) => get<InstancesResponse>(memberApiPaths.allInstances(cluster, at), signal),
    ...CACHE_OPTIONS,
  });

/** Queries a member's metrics for the time range that ends at `at`. */
export const seriesQuery = (cluster: string, member: string, range: SeriesRange, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'series', member, range),
    queryFn: ({ signal }) => get<Series>(memberApiPaths.series(cluster, member, range, at), signal),
    ...CACHE_OPTIONS,
  });

export function fetchStatusHistory(
  cluster: string,
  member: string | undefined,
  at: At,
  signal: AbortSignal,
): Promise<StatusHistory> {
  const range = at === 'live' ? undefined : { fromMs: at - DAY_MS, toMs: at };
  return get<StatusHistory>(historyApiPaths.statusHistory(cluster, member, range), signal);
}

/** The status history for the 24 hours before `at`. Covers all members if `member` is omitted. */
export const statusHistoryQuery = (cluster: string, member?: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'statusHistory', member ?? null),
    queryFn: ({ signal }) => fetchStatusHistory(cluster, member, at, signal),
    ...CACHE_OPTIONS,
  });
