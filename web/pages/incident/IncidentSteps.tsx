import { useQuery } from '@tanstack/react-query';
import { useFollow } from '../../api/live-context.tsx';
import { clusterQuery } from '../../api/queries.ts';
import { useDashboard } from '../../components/useDashboard.ts';
import { ProblemList } from '../overview/ProblemList.tsx';

/** Shows the overview's next steps for the cluster of an open incident. */
export function IncidentSteps({ cluster }: { cluster: string }) {
  const { data } = useQuery(clusterQuery(cluster));
  return data !== undefined && <LiveSteps cluster={cluster} />;
}

function LiveSteps({ cluster }: { cluster: string }) {
  useFollow(cluster);
  const { view, verdict, nowMs } = useDashboard(cluster, 'live');
  return verdict.level !== 'ok' && <ProblemList snapshot={view.snapshot} verdict={verdict} nowMs={nowMs} />;
}
