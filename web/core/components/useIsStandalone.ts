import { useQuery } from '@tanstack/react-query';
import { clustersQuery } from '../api/queries.ts';

/** Whether the cluster is now a standalone server. A page that has a snapshot uses `isStandalone` instead. */
export function useIsStandalone(cluster: string | undefined): boolean {
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  return data?.clusters.find(({ key }) => key === cluster)?.standalone === true;
}
