import { type QueryClient, infiniteQueryOptions, mutationOptions, queryOptions } from '@tanstack/react-query';
import type { AlertsResponse } from '~wire/alerts.ts';
import type { IncidentResponse, IncidentsResponse, IncidentSummary, Severity } from '~wire/incident.ts';
import { urlOf, rangeParams, type Query } from '#web/lib/url.ts';
import { withBasePath } from '../url/base-path.ts';
import { send } from './actions.ts';
import { get } from './client.ts';
import { INCIDENTS_KEY, incidentKey } from './queries.ts';

const PAGE_SIZE = 25;
const MAX_FOLLOWED = 100;

/** The stream does not carry these responses, so they are polled and never reused by a later visit. */
const POLLED = {
  refetchInterval: 5000,
  refetchOnWindowFocus: true,
  staleTime: 0,
  gcTime: 0,
  structuralSharing: true,
} as const;

const pathOf = (id: string): string => withBasePath(`/api/incidents/${encodeURIComponent(id)}`);

/** A null field matches all incidents. */
export type IncidentSelection = {
  /** Only resolved incidents need the store, so each state has its own request. */
  state: 'open' | 'resolved';
  /** Part of the name of a member or an instance. */
  q?: string | null;
  cluster: string | null;
  severity: Severity | null;
  fromMs: number | null;
  toMs: number | null;
};

const incidentsPath = (query: Query): string => urlOf(withBasePath('/api/incidents'), query);

function listPath({ state, q, cluster, severity, ...range }: IncidentSelection, cursor: string | null) {
  const filter = { state, q, cluster, severity, ...rangeParams(range) };
  return incidentsPath({
    limit: PAGE_SIZE,
    impact: 'true',
    ...filter,
    ...(cursor === null ? { total: 'true' } : { cursor }),
  });
}

export const incidentsQuery = (selection: IncidentSelection) =>
  infiniteQueryOptions({
    queryKey: [...INCIDENTS_KEY, 'list', selection],
    queryFn: ({ pageParam, signal }) => get<IncidentsResponse>(listPath(selection, pageParam), signal),
    initialPageParam: null as string | null,
    getNextPageParam: ({ next }) => next,
    ...POLLED,
  });

/** The latest incidents of a cluster that overlap the range. A null end is the present. */
export const rangeIncidentsQuery = (cluster: string, fromMs: number, toMs: number | null) =>
  queryOptions({
    queryKey: [...INCIDENTS_KEY, 'range', cluster, fromMs, toMs],
    queryFn({ signal }) {
      const path = incidentsPath({ cluster, ...rangeParams({ fromMs, toMs }), limit: MAX_FOLLOWED });
      return get<IncidentsResponse>(path, signal);
    },
    ...POLLED,
  });

export const incidentQuery = (id: string) =>
  queryOptions({
    queryKey: incidentKey(id),
    queryFn: ({ signal }) => get<IncidentResponse>(pathOf(id), signal),
    ...POLLED,
  });

/** After this delay, the page renders without the incident. */
const MAX_WAIT_MS = 400;

/** Runs while the page's code loads. The response is kept for no longer than a polled one is shown. */
export const prefetchIncident = (client: QueryClient, id: string): Promise<void> =>
  Promise.race([
    client.prefetchQuery({ ...incidentQuery(id), gcTime: POLLED.refetchInterval }),
    new Promise<void>((resolve) => setTimeout(resolve, MAX_WAIT_MS)),
  ]);

/**
 * While the store is down, the resolved incidents are taken from the `previous` result. Without one, this fails,
 * because they would all look new when the store returns.
 */
async function listFollowed(
  previous: readonly IncidentSummary[] | undefined,
  signal: AbortSignal,
): Promise<IncidentSummary[]> {
  const path = incidentsPath({ limit: MAX_FOLLOWED });
  try {
    return (await get<IncidentsResponse>(path, signal)).items;
  } catch (error) {
    if (previous === undefined) throw error;
    const { items } = await get<IncidentsResponse>(urlOf(path, { state: 'open' }), signal);
    return [...items, ...previous.filter(({ endedAtMs }) => endedAtMs !== null)];
  }
}

/**
 * The recent incidents that raised an alert, with the details of the open ones. An incident whose problems
 * are all silenced raises none.
 */
export const announcedIncidentsQuery = () =>
  queryOptions({
    queryKey: [...INCIDENTS_KEY, 'announced'],
    async queryFn({ signal, client, queryKey }) {
      const [items, { alerts }] = await Promise.all([
        listFollowed(client.getQueryData<IncidentSummary[]>(queryKey), signal),
        get<AlertsResponse>(withBasePath('/api/alerts'), signal),
      ]);
      const announced = items.filter(({ cluster, startedAtMs, endedAtMs }) =>
        alerts.some(
          (alert) =>
            alert.cluster === cluster &&
            alert.beganAtMs < (endedAtMs ?? Infinity) &&
            (alert.endedAtMs ?? Infinity) > startedAtMs,
        ),
      );
      return Promise.all(
        announced.map(async (incident) =>
          incident.endedAtMs === null ? get<IncidentResponse>(pathOf(incident.id), signal) : incident,
        ),
      );
    },
    ...POLLED,
  });

export const acknowledgeIncident = (id: string) =>
  mutationOptions({
    mutationFn: (comment: string) => send<IncidentResponse>('POST', `${pathOf(id)}/acknowledge`, { comment }),
    onSettled: (_incident, _error, _variables, _result, { client }) =>
      client.invalidateQueries({ queryKey: INCIDENTS_KEY }),
  });
