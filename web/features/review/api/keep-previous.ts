import type { QueryKey } from '@tanstack/react-query';

/**
 * A `placeholderData` function that keeps the previous data while loading, unless it belongs to another
 * cluster.
 */
export const keepPreviousForCluster =
  (cluster: string) =>
  <T>(previous: T | undefined, query?: { queryKey: QueryKey }): T | undefined =>
    query?.queryKey[1] === cluster ? previous : undefined;
