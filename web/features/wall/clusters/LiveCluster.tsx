import { useQuery } from '@tanstack/react-query';
import { lookOfCluster } from '~domain/verdict/look.ts';
import { useFollow } from '#web/core/api/live-context.tsx';
import { clusterQuery } from '#web/core/api/queries.ts';
import { useLevelTitle } from '#web/core/components/frame/useLevelIcon.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { WallDashboard } from '../dashboard/WallDashboard.tsx';
import { useSummaryWatchdog } from '../recovery/useWatchdog.ts';
import { FittingText } from '../text/FittingText.tsx';
import { WallSentence } from '../text/WallSentence.tsx';
import { type WallSummary, levelAppearance } from '../wall-summary.ts';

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
  useLevelTitle(lookOfCluster(summary), summary.name);
  useSummaryWatchdog(summary);
  const { shape, past, word } = levelAppearance(summary);
  return (
    <section aria-label={`${summary.name}: ${word}`} className="absolute inset-0 p-[0.6em] text-[2.4em]">
      <h2 className="flex items-center gap-[0.4em] font-semibold">
        <StatusShape shape={shape} past={past} className="size-[0.9em]" />
        <FittingText texts={[summary.name]} />
        <span className="shrink-0 font-normal text-soft">{word}</span>
      </h2>
      <WallSentence text={summary.sentence} />
    </section>
  );
}

/** Subscribes to a cluster and keeps its data in the cache, for example until its turn in the rotation. */
export function PreloadCluster({ cluster }: { cluster: string }) {
  useFollow(cluster);
  useQuery({ ...clusterQuery(cluster), enabled: false });
  return null;
}
