/**
 * The main cluster queries. The stream updates live data, so it never expires. Historical data never changes
 * and has its time in the key, so the stream does not touch it.
 */

import { type QueryClient, queryOptions } from '@tanstack/react-query';
import type { ClusterResponse, ClustersResponse } from '~wire/api.ts';
import type { IncidentsResponse } from '~wire/incident.ts';
import { rangeParams, urlOf } from '#web/lib/url.ts';
import type { At } from '../url/at.tsx';
import { withBasePath } from '../url/base-path.ts';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';

/**
 * The stream updates only the clusters on the current page. Evict other clusters from the cache quickly, so
 * that their old data is never shown as live.
 */
const GC_TIME_MS = 5000;

/** Builds a query key. Historical queries are prefixed with their time. */
export const keyOf = (at: At, ...parts: readonly (string | null)[]): readonly (string | number | null)[] =>
  at === 'live' ? parts : ['at', at, ...parts];

export const clustersQuery = (at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'clusters'),
    queryFn: ({ signal }) => get<ClustersResponse>(apiPaths.clusters(at), signal),
    staleTime: Infinity,
    gcTime: Infinity,
  });

export const clusterQuery = (key: string, at: At = 'live') =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', key),
    queryFn: async ({ client, signal }): Promise<ClusterResponse> => {
      const response = await get<ClusterResponse>(apiPaths.cluster(key, at), signal);
      return at === 'live' ? newer(cachedView(client, key), response) : response;
    },
    staleTime: Infinity,
    gcTime: GC_TIME_MS,
  });

export const cachedView = (client: QueryClient, key: string): ClusterResponse | undefined =>
  client.getQueryData(clusterQuery(key).queryKey);

/** The stream may have delivered a newer view while the request was in flight. */
const newer = (cached: ClusterResponse | undefined, fetched: ClusterResponse): ClusterResponse =>
  cached !== undefined && cached.snapshot.observedAtMs >= fetched.snapshot.observedAtMs ? cached : fetched;

export const INCIDENTS_KEY = ['incidents'];
export const incidentKey = (id: string): string[] => [...INCIDENTS_KEY, 'one', id];

/** The incident that was going on at a past time, which a past snapshot does not name. */
export const pastIncidentQuery = (cluster: string, atMs: number) =>
  queryOptions({
    queryKey: [...INCIDENTS_KEY, 'at', cluster, atMs],
    async queryFn({ signal }) {
      const query = { cluster, ...rangeParams({ fromMs: atMs, toMs: atMs + 1 }), limit: 1 };
      const { items } = await get<IncidentsResponse>(urlOf(withBasePath('/api/incidents'), query), signal);
      return items[0] ?? null;
    },
  });
