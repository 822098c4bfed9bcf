import { queryOptions } from '@tanstack/react-query';
import type { Services } from '~wire/services.ts';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';

const POLL_INTERVAL_MS = 60_000;

export const servicesQuery = (cluster: string) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'services'],
    queryFn: ({ signal }) => get<Services>(`${apiPaths.cluster(cluster)}/services`, signal),
    staleTime: POLL_INTERVAL_MS,
    refetchInterval: POLL_INTERVAL_MS,
  });
