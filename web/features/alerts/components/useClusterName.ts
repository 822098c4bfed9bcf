import { useQuery } from '@tanstack/react-query';
import { clustersQuery } from '#web/core/api/queries.ts';

/** Returns a function that looks up a cluster's name. It falls back to the key for a removed cluster. */
export function useClusterName(): (key: string) => string {
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  return (key) => data?.clusters.find((cluster) => cluster.key === key)?.name ?? key;
}
