import { useQuery } from '@tanstack/react-query';
import { type ReactNode, createContext, use, useState } from 'react';
import { useParams } from 'react-router';
import { CLUSTER_RANK } from '~domain/verdict/attention.ts';
import { clustersQuery } from '../api/queries.ts';
import { useIncidentCluster } from './incidents/useIncidentCluster.ts';

const ClusterContext = createContext<string | undefined>(undefined);

/**
 * The key of the current cluster for the header, navigation, search and shortcuts. Undefined if there is no
 * cluster.
 */
export const useCluster = (): string | undefined => use(ClusterContext);

/**
 * The current cluster is the one in the URL or of the incident in the URL, else the last one visited, else
 * the one with the worst status.
 */
export function ClusterProvider({ children }: { children: ReactNode }) {
  const incidentCluster = useIncidentCluster();
  const cluster = useParams().cluster ?? incidentCluster ?? undefined;
  const { data: list } = useQuery({ ...clustersQuery(), enabled: false });
  const [last, setLast] = useState(cluster);
  const worstFirst = list?.clusters.toSorted((a, b) => CLUSTER_RANK[b.level] - CLUSTER_RANK[a.level]);
  const exists = (key?: string): boolean =>
    worstFirst === undefined || worstFirst.some((each) => each.key === key);
  const current = [cluster, last].find(exists) ?? worstFirst?.[0]?.key;
  if (current !== last) setLast(current);
  return <ClusterContext value={current}>{children}</ClusterContext>;
}
