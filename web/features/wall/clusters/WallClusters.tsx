import { useNow } from '#web/core/api/live-context.tsx';
import { Prose } from '#web/ui/Prose.tsx';
import { useDropRemovedClusters } from '../recovery/useDropRemovedClusters.ts';
import { WallSite } from '../site/WallSite.tsx';
import { useWallDisplay } from '../wall-display.ts';
import { LiveCluster } from './LiveCluster.tsx';
import { useSummaries } from './useSummaries.ts';
import { WallRotation } from './WallRotation.tsx';

/** Shows all clusters, either on one screen or in rotation. A single cluster fills the screen. */
export function WallClusters() {
  const { rotateMs } = useWallDisplay();
  const nowMs = useNow();
  const { clusters, listedAtMs, untilMs } = useSummaries();
  useDropRemovedClusters();
  const [first, second] = clusters;
  if (first === undefined) return <Prose title="No clusters">Add one in rollcall.yaml.</Prose>;
  if (second === undefined) return <LiveCluster summary={first} />;
  if (rotateMs === null) return <WallSite clusters={clusters} listedAtMs={listedAtMs} />;
  // Pause the rotation when the data is stale, so that the screen stays on the last cluster shown.
  return <WallRotation clusters={clusters} periodMs={rotateMs} nowMs={Math.min(nowMs, untilMs)} />;
}
