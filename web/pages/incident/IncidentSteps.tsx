import { useQuery } from '@tanstack/react-query';
import { isFaultItem } from '~domain/briefing/statement.ts';
import { useFollow } from '../../api/live-context.tsx';
import { clusterQuery } from '../../api/queries.ts';
import { NextStepText } from '../../components/band/NextStep.tsx';
import { useDashboard } from '../../components/useDashboard.ts';

/** Shows the overview's next steps for the cluster of an open incident. */
export function IncidentSteps({ cluster }: { cluster: string }) {
  const { data } = useQuery(clusterQuery(cluster));
  return data !== undefined && <LiveSteps cluster={cluster} />;
}

function LiveSteps({ cluster }: { cluster: string }) {
  useFollow(cluster);
  const board = useDashboard(cluster, 'live');
  return board.briefing
    .filter(isFaultItem)
    .map((item) => <NextStepText key={item.key} board={board} item={item} />);
}
