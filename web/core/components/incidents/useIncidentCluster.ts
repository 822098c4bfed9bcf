import { useQueryClient } from '@tanstack/react-query';
import { useCallback, useSyncExternalStore } from 'react';
import { useMatch, useParams } from 'react-router';
import type { IncidentResponse } from '~wire/incident.ts';
import { incidentKey } from '#web/core/api/queries.ts';

/**
 * The cluster of the incident in the URL: undefined until the incident has loaded, and null on other pages.
 * It reads the cache directly, so that the incident's query and schema stay out of the initial bundle.
 */
export function useIncidentCluster(): string | null | undefined {
  const id = useMatch('/incidents/:id')?.params.id;
  const client = useQueryClient();
  const subscribe = useCallback(
    (onChange: () => void) => client.getQueryCache().subscribe(onChange),
    [client],
  );
  const read = () =>
    id === undefined ? null : client.getQueryData<IncidentResponse>(incidentKey(id))?.cluster;
  return useSyncExternalStore(subscribe, read, read);
}

/** The cluster that the page is about. Unlike `useCluster`, it never falls back to another, so actions can use it. */
export function usePageCluster(): string {
  const ofIncident = useIncidentCluster();
  return useParams().cluster ?? ofIncident ?? '';
}
