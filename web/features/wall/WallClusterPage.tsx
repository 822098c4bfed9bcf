import { useParams } from 'react-router';
import { useFollow } from '#web/core/api/live-context.tsx';
import { WallDashboard } from './dashboard/WallDashboard.tsx';

export function WallClusterPage() {
  const { cluster = '' } = useParams();
  useFollow(cluster);
  return <WallDashboard cluster={cluster} />;
}
