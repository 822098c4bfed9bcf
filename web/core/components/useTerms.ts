import { useQuery } from '@tanstack/react-query';
import { isStandalone } from '~domain/members/standalone.ts';
import { type Terms, termsOf } from '~domain/members/terms.ts';
import { clusterQuery } from '../api/queries.ts';
import { type At, useAt } from '../url/at.tsx';
import { usePageCluster } from './incidents/useIncidentCluster.ts';
import { useIsStandalone } from './useIsStandalone.ts';

/** The nouns for the cluster or server of the page, as it was at the selected time or at `atOverride`. */
export function useTerms(atOverride?: At): Terms {
  const cluster = usePageCluster();
  const at = useAt();
  const isStandaloneNow = useIsStandalone(cluster);
  const { data } = useQuery({
    ...clusterQuery(cluster, atOverride ?? at),
    enabled: false,
    select: ({ snapshot }) => (snapshot.members.length === 0 ? null : isStandalone(snapshot)),
  });
  return termsOf(data ?? isStandaloneNow);
}
