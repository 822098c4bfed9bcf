/** Queries for failure predictions. `outdated.ts` invalidates the live ones. */

import { queryOptions } from '@tanstack/react-query';
import { MINUTE_MS } from '~domain/time.ts';
import type { Resilience, ScenarioDetail } from '~features/resilience/wire/resilience.ts';
import { get } from '#web/core/api/client.ts';
import { keyOf } from '#web/core/api/queries.ts';
import type { At } from '#web/core/url/at.tsx';
import { resilienceApiPaths } from '#web/core/url/resilience.ts';

/** Nothing invalidates a prediction after the user leaves its cluster, so it is cached only briefly. */
const CACHE_OPTIONS = { staleTime: Infinity, gcTime: 5000, refetchOnMount: true } as const;

export const resilienceQuery = (cluster: string, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'resilience', 'all'),
    queryFn: ({ signal }) => get<Resilience>(resilienceApiPaths.assessment(cluster, at), signal),
    ...CACHE_OPTIONS,
  });

/** Pools grow over days, so this has its own key, which the changes of a cluster do not invalidate. */
export const forecastQuery = (cluster: string, at: At) =>
  queryOptions({
    ...resilienceQuery(cluster, at),
    queryKey: keyOf(at, 'cluster', cluster, 'forecast'),
    refetchInterval: at === 'live' && MINUTE_MS,
  });

export const scenarioQuery = (cluster: string, members: readonly string[], at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'resilience', 'scenario', ...members),
    queryFn: ({ signal }) => get<ScenarioDetail>(resilienceApiPaths.scenario(cluster, members, at), signal),
    ...CACHE_OPTIONS,
  });

/** The scenario for one member's page, which has its own key because it is refetched less often. */
export const outlookQuery = (cluster: string, member: string, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'outlook', member),
    queryFn: ({ signal }) => get<ScenarioDetail>(resilienceApiPaths.scenario(cluster, [member], at), signal),
    ...CACHE_OPTIONS,
  });
