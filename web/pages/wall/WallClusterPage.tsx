import { useParams } from 'react-router';
import { useFollow } from '../../api/live-context.tsx';
import { WallBoard } from './WallBoard.tsx';

export function WallClusterPage() {
  const { cluster = '' } = useParams();
  useFollow(cluster);
  return <WallBoard cluster={cluster} />;
}
