/** Queries and commands for rolling maintenance. `outdated.ts` invalidates the runs when a step changes. */

import { type QueryClient, infiniteQueryOptions, mutationOptions, queryOptions } from '@tanstack/react-query';
import type {
  MaintenanceCommand,
  MaintenancePlan,
  MaintenanceReport,
  MaintenanceRequest,
  MaintenanceRun,
  MaintenanceRuns,
} from '~wire/maintenance-run.ts';
import { send } from '#web/core/api/actions.ts';
import { ProxyFailure, get } from '#web/core/api/client.ts';
import { resilienceApiPaths as paths } from '#web/core/url/resilience.ts';
import { urlOf } from '#web/lib/url.ts';

/** The stream does not announce changes to a run's gates or log. */
const RUN_REFRESH_MS = 2000;
const PLAN_REFRESH_MS = 15_000;
/** Planning lists all instances and runs the HTTP checks. */
const PLAN_TIMEOUT_MS = 60_000;
const RUNS_PER_PAGE = 25;
const DEBOUNCE_MS = 300;

/** The cache only has to last from the route loader to the first render. */
const CACHE_OPTIONS = { staleTime: 1000, gcTime: 2000, refetchOnMount: true, refetchOnWindowFocus: true };

const runsKey = (cluster: string): string[] => ['cluster', cluster, 'maintenance'];

export const runsQuery = (cluster: string) =>
  queryOptions({
    queryKey: runsKey(cluster),
    queryFn: ({ signal }) => get<MaintenanceRuns>(paths.runs(cluster), signal),
    refetchInterval: ({ state }) => state.error !== null && RUN_REFRESH_MS,
    ...CACHE_OPTIONS,
  });

export const runPagesQuery = (cluster: string) =>
  infiniteQueryOptions({
    queryKey: [...runsKey(cluster), { limit: RUNS_PER_PAGE }],
    queryFn({ pageParam, signal }) {
      return get<MaintenanceRuns>(
        urlOf(paths.runs(cluster), { limit: RUNS_PER_PAGE, cursor: pageParam }),
        signal,
      );
    },
    initialPageParam: '',
    getNextPageParam: ({ next }) => next,
    select: ({ pages }) => ({ refusal: pages[0]?.refusal ?? null, runs: pages.flatMap(({ runs }) => runs) }),
    refetchInterval: ({ state }) => state.error !== null && RUN_REFRESH_MS,
    ...CACHE_OPTIONS,
  });

/** Polls until the run has ended and is stored. */
export const runQuery = (cluster: string, id: string) =>
  queryOptions({
    queryKey: [...runsKey(cluster), id],
    queryFn: ({ signal }) => get<MaintenanceReport>(paths.run(cluster, id), signal),
    refetchInterval: ({ state: { data, error } }) =>
      (data === undefined
        ? !isUnknownRun(error)
        : data.endedAtMs === null || data.storeWarning !== undefined) && RUN_REFRESH_MS,
    ...CACHE_OPTIONS,
  });

export const isUnknownRun = (error: Error | null): boolean =>
  error instanceof ProxyFailure && error.code === 'not-found';

export const planQuery = (cluster: string, members: readonly string[]) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'maintenance-plan', members],
    async queryFn({ signal }) {
      await new Promise((resolve) => setTimeout(resolve, DEBOUNCE_MS));
      signal.throwIfAborted();
      return send<MaintenancePlan>('POST', `${paths.runs(cluster)}/plan`, { members }, PLAN_TIMEOUT_MS);
    },
    refetchInterval: PLAN_REFRESH_MS,
    gcTime: 0,
  });

/** Also needed after a failure, which usually means that the run has changed. */
const refetchRuns = (client: QueryClient, cluster: string): Promise<void> =>
  client.invalidateQueries({ queryKey: runsKey(cluster) });

/** Idempotent: a retry with the same ID does not start a second run. */
export const startRun = (cluster: string) =>
  mutationOptions({
    mutationFn: (request: MaintenanceRequest) =>
      send<MaintenanceRun>('POST', paths.runs(cluster), request, PLAN_TIMEOUT_MS),
    onSettled: (_run, _error, _variables, _result, { client }) => void refetchRuns(client, cluster),
  });

export const sendCommand = (cluster: string, id: string) =>
  mutationOptions({
    mutationFn: (command: MaintenanceCommand) =>
      send<MaintenanceRun>('POST', `${paths.run(cluster, id)}/commands`, command),
    onSettled: (_run, _error, _variables, _result, { client }) => refetchRuns(client, cluster),
  });
