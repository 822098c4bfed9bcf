import { useNow } from '../../../core/api/live-context.tsx';
import { Prose } from '../../../ui/Prose.tsx';
import { useWallDisplay } from '../wall-display.ts';
import { useSummaries } from './useSummaries.ts';
import { WallRotation } from './WallRotation.tsx';
import { WallSplitView } from './WallSplitView.tsx';

/** Shows all clusters, either on one screen or in rotation. A single cluster fills the screen. */
export function WallClusters() {
  const { rotateMs } = useWallDisplay();
  const nowMs = useNow();
  const { clusters, untilMs } = useSummaries();
  const [worst, ...others] = clusters;
  if (worst === undefined) return <Prose title="No clusters">Add one in rollcall.yaml.</Prose>;
  if (rotateMs !== null && others.length > 0) {
    // Pause the rotation when the data is stale, so that the screen stays on the last cluster shown.
    return <WallRotation clusters={clusters} periodMs={rotateMs} nowMs={Math.min(nowMs, untilMs)} />;
  }
  return <WallSplitView worst={worst} others={others} />;
}
