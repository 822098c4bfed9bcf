import { queryOptions } from '@tanstack/react-query';
import type { InstanceStates } from '~wire/instance-states.ts';
import { get } from '#web/core/api/client.ts';
import { apiPaths } from '#web/core/url/paths.ts';

/** The only list of instances that a display link may read. */
export const instanceStatesQuery = (cluster: string) =>
  queryOptions({
    // The stream invalidates every key that starts with that of the instance list.
    queryKey: ['cluster', cluster, 'instances', null, 'states'],
    queryFn: ({ signal }) => get<InstanceStates>(`${apiPaths.cluster(cluster)}/instance-states`, signal),
  });
