import { useQuery } from '@tanstack/react-query';
import { useFollow } from '../../../core/api/live-context.tsx';
import { clusterQuery } from '../../../core/api/queries.ts';
import { useLevelTitle } from '../../../core/components/frame/useLevelIcon.ts';
import { WallDashboard } from '../dashboard/WallDashboard.tsx';
import { useSummaryWatchdog } from '../recovery/useWatchdog.ts';
import type { WallSummary } from '../wall-summary.ts';
import { WallCluster } from './WallCluster.tsx';

/** Subscribes to a cluster and shows its dashboard once the stream delivers data. */
export function LiveCluster({ summary }: { summary: WallSummary }) {
  useFollow(summary.key);
  const { data } = useQuery({ ...clusterQuery(summary.key), enabled: false });
  return data === undefined ? (
    <ClusterPlaceholder summary={summary} />
  ) : (
    <WallDashboard key={summary.key} cluster={summary.key} />
  );
}

/** Shows the summary from the cluster list until the full data arrives. */
function ClusterPlaceholder({ summary }: { summary: WallSummary }) {
  useLevelTitle(summary.level, summary.name);
  useSummaryWatchdog(summary);
  return (
    <div className="absolute inset-0 flex text-[2.4em]">
      <WallCluster summary={summary} />
    </div>
  );
}

/** Subscribes to the next cluster in the rotation, so that its data is ready when it is shown. */
export function PreloadCluster({ cluster }: { cluster: string }) {
  useFollow(cluster);
  useQuery({ ...clusterQuery(cluster), enabled: false });
  return null;
}
