import { useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { ClustersResponse } from '~wire/api.ts';
import { get } from '#web/core/api/client.ts';
import { useConnection } from '#web/core/api/live-context.tsx';
import { clustersQuery } from '#web/core/api/queries.ts';
import { apiPaths } from '#web/core/url/paths.ts';

/**
 * The proxy rejects a stream that names a removed cluster, so that stream can never bring the new list. This reads
 * the list after each failure. If no cluster is missing, it keeps the old list, which must grow stale.
 */
export function useDropRemovedClusters(): void {
  const client = useQueryClient();
  const connection = useConnection();
  useEffect(() => {
    if (connection.state !== 'lost') return undefined;
    const request = new AbortController();
    const { queryKey } = clustersQuery();
    const drop = (list: ClustersResponse): void => {
      const keys = new Set(list.clusters.map(({ key }) => key));
      if (client.getQueryData(queryKey)?.clusters.some(({ key }) => !keys.has(key)))
        client.setQueryData(queryKey, list);
    };
    // An error needs no handling, because the next failure of the stream tries again.
    get<ClustersResponse>(apiPaths.clusters(), request.signal).then(drop, () => {});
    return () => request.abort();
  }, [client, connection]);
}
