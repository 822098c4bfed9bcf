/** Queries for the history and usage of instances. `outdated.ts` invalidates the live ones. */

import { mutationOptions, queryOptions } from '@tanstack/react-query';
import type { InstanceHistory, InstanceSpans } from '~wire/instance-history.ts';
import type { InstanceMatches } from '~wire/instance-matches.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { InstanceSeries, InstanceUsageResponse } from '~wire/instance-usage.ts';
import type { ChartRange, SeriesRange } from '~wire/series.ts';
import type { At } from '../url/at.tsx';
import { instanceApiPaths } from '../url/instance-paths.ts';
import { send } from './actions.ts';
import { ProxyFailure, get } from './client.ts';
import { CACHE_OPTIONS } from './member-queries.ts';
import { keyOf } from './queries.ts';

/** Covers all members if `member` is null. */
export const usageQuery = (cluster: string, member: string | null, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'usage', member),
    queryFn: ({ signal }) => get<InstanceUsageResponse>(instanceApiPaths.usage(cluster, member, at), signal),
    ...CACHE_OPTIONS,
  });

/** The data is null if Rollcall has no record of the instance. */
export const instanceHistoryQuery = (cluster: string, instance: InstanceRef, range: SeriesRange, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'instance', instance.project, instance.name, range),
    async queryFn({ signal }) {
      try {
        return await get<InstanceHistory>(instanceApiPaths.history(cluster, instance, range, at), signal);
      } catch (error) {
        if (error instanceof ProxyFailure && error.code === 'unknown-instance') return null;
        throw error;
      }
    },
    ...CACHE_OPTIONS,
  });

/** The range is open if `toMs` is null. It is then fetched again when `revision` changes. */
export const instanceSpansQuery = (
  cluster: string,
  { fromMs, toMs, revision }: { fromMs: number; toMs: number | null; revision?: unknown },
  names: readonly string[] = [],
) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'spans', fromMs, toMs, toMs === null ? revision : null, ...names],
    queryFn: ({ signal }) => get<InstanceSpans>(instanceApiPaths.spans(cluster, fromMs, toMs, names), signal),
    gcTime: 0,
  });

export const instanceSeriesQuery = (cluster: string, instance: InstanceRef, range: ChartRange, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'instance-series', instance.project, instance.name, range),
    queryFn: ({ signal }) =>
      get<InstanceSeries>(instanceApiPaths.series(cluster, instance, range, at), signal),
    ...CACHE_OPTIONS,
  });

/** The proxy knows only the current keys, so `at` is not sent. */
export const instanceMatchesQuery = (cluster: string, terms: readonly string[], at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'instances', null, 'matches', ...terms),
    queryFn: ({ signal }) => get<InstanceMatches>(instanceApiPaths.matches(cluster, terms), signal),
    ...CACHE_OPTIONS,
  });

/** Null returns the instances to their default. */
export const setWatched = (cluster: string, instances: readonly InstanceRef[]) =>
  mutationOptions({
    mutationFn: (watched: boolean | null) =>
      send('PUT', instanceApiPaths.watch(cluster), {
        instances: instances.map(({ project, name }) => ({ project, name })),
        watched,
      }),
    onSuccess(_data, _watched, _result, { client }) {
      for (const topic of ['instance', 'instances'])
        void client.invalidateQueries({ queryKey: ['cluster', cluster, topic] });
    },
  });

/** The stream delivers the result, as a snapshot without the problem. */
export const dismissProblem = (cluster: string, instance: InstanceRef, what: 'problem' | 'backupFailure') =>
  mutationOptions({
    mutationFn: () => send('DELETE', instanceApiPaths[what](cluster, instance)),
  });
