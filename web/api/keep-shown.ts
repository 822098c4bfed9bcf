import type { QueryKey } from '@tanstack/react-query';

/**
 * A `placeholderData` function that keeps the previous data while loading, unless it belongs to another
 * cluster.
 */
export const keepShown =
  (cluster: string) =>
  <T>(was: T | undefined, query?: { queryKey: QueryKey }): T | undefined =>
    query?.queryKey[1] === cluster ? was : undefined;
