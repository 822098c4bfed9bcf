/**
 * Queries for member data that the stream does not carry. `outdated.ts` invalidates the live ones when the
 * stream shows newer data. Inactive queries are not refetched.
 */

import { queryOptions } from '@tanstack/react-query';
import { RANGE_MS, lengthOfRange } from '~domain/chart-range.ts';
import { DAY_MS, HOUR_MS, MAX_RANGE_MS } from '~domain/time.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import type { HardwareResponse, InstancesResponse, MemberDetail } from '~wire/detail.ts';
import type { ChangesResponse } from '~wire/history.ts';
import type { ChartRange, Series, SeriesRange, StatusHistory } from '~wire/series.ts';
import type { At } from '../url/at.tsx';
import { historyApiPaths } from '../url/history-paths.ts';
import { memberApiPaths } from '../url/member-paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

const GC_TIME_MS = 5 * 60_000;

/** `refetchOnMount` refetches a query that was invalidated while it was inactive. */
export const CACHE_OPTIONS = { staleTime: Infinity, gcTime: GC_TIME_MS, refetchOnMount: true } as const;

export const detailQuery = (cluster: string, member: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'detail', member),
    queryFn: ({ signal }) => get<MemberDetail>(memberApiPaths.member(cluster, member, at), signal),
    ...CACHE_OPTIONS,
  });

/** Only the server's facts. They change with a restart or an upgrade, and not with each reading like the other details. */
export const serverQuery = (cluster: string, member: string, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'server', member),
    queryFn: async ({ signal }) =>
      (await get<MemberDetail>(memberApiPaths.member(cluster, member, at), signal)).server.value,
    ...CACHE_OPTIONS,
  });

/** The host's memory figures, for a page that must not reload all details with each reading. */
export const sysinfoQuery = (cluster: string, member: string, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'sysinfo', member),
    queryFn: async ({ signal }) =>
      (await get<MemberDetail>(memberApiPaths.member(cluster, member, at), signal)).state.value?.sysinfo ??
      null,
    ...CACHE_OPTIONS,
    ...(at === 'live' && { staleTime: MINUTE_MS, refetchInterval: MINUTE_MS }),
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

/** A null `member` stands for the cluster. Usage is read once a minute, and the long ranges change more slowly. */
export function usageBreakdownQuery(
  cluster: string,
  member: string | null,
  range: ChartRange,
  at: At,
  all: boolean,
) {
  const everyMs = lengthOfRange(range) > DAY_MS ? GC_TIME_MS : MINUTE_MS;
  return queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'usage-breakdown', member, range, String(all)),
    queryFn: ({ signal }) =>
      get<UsageBreakdown>(memberApiPaths.usage(cluster, member, range, at, all), signal),
    ...CACHE_OPTIONS,
    ...(at === 'live' && { staleTime: everyMs, refetchInterval: everyMs }),
  });
}

export const fetchClusterInstances = (
  cluster: string,
  at: At,
  signal: AbortSignal,
): Promise<InstancesResponse> => get(memberApiPaths.allInstances(cluster, at), signal);

export const clusterInstancesQuery = (cluster: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'instances'),
    queryFn: ({ signal }) => fetchClusterInstances(cluster, at, signal),
    ...CACHE_OPTIONS,
  });

/** Queries a member's metrics for the time range that ends at `at`. The long ranges change too slowly to follow the stream. */
export const seriesQuery = (cluster: string, member: string, range: SeriesRange, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(
      at,
      'cluster',
      cluster,
      RANGE_MS[range] > DAY_MS ? 'long-series' : 'series',
      member,
      range,
    ),
    queryFn: ({ signal }) => get<Series>(memberApiPaths.series(cluster, member, range, at), signal),
    refetchInterval: at === 'live' && GC_TIME_MS,
    ...CACHE_OPTIONS,
  });

export function fetchStatusHistory(cluster: string, at: At, signal: AbortSignal): Promise<StatusHistory> {
  const range = at === 'live' ? undefined : { fromMs: at - DAY_MS, toMs: at };
  return get<StatusHistory>(historyApiPaths.statusHistory(cluster, undefined, range), signal);
}

/** Queries a member's status history from the start of an hour, so that the key stays the same for that long. */
export function statusHistoryQuery(cluster: string, member: string, startMs: number, at: At) {
  const range = { fromMs: Math.floor(startMs / HOUR_MS) * HOUR_MS, toMs: at === 'live' ? null : at };
  return queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'statusHistory', member, String(range.fromMs)),
    queryFn: ({ signal }) =>
      get<StatusHistory>(historyApiPaths.statusHistory(cluster, member, range), signal),
    ...CACHE_OPTIONS,
  });
}

/** Reaches further back than the recent changes of a view. The margin keeps the range valid when it arrives. */
export const renamesQuery = (cluster: string, nowMs: number) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'renames'],
    queryFn: ({ signal }) =>
      get<ChangesResponse>(historyApiPaths.renames(cluster, nowMs - MAX_RANGE_MS + DAY_MS), signal),
    refetchOnMount: 'always',
  });
