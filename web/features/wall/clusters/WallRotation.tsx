import { useState } from 'react';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { FittingList } from '../text/FittingList.tsx';
import { FittingText } from '../text/FittingText.tsx';
import { type WallSummary, levelAppearance, nounFor } from '../wall-summary.ts';
import { LiveCluster, PreloadCluster } from './LiveCluster.tsx';
import { responderText } from './responder.ts';
import { type Interruption, type RotationSlot, findInterruptingCluster, slotAt } from './rotation.ts';

type WallRotationProps = { clusters: readonly WallSummary[]; periodMs: number; nowMs: number };

/**
 * Cycles through the cluster dashboards, below a strip that lists all clusters. `clusters` is in the order of
 * attention, and `nowMs` drives the rotation.
 */
export function WallRotation({ clusters, periodMs, nowMs }: WallRotationProps) {
  const slot = useRotation(clusters, periodMs, nowMs);
  if (slot === null) return null;
  const { cluster, next, progress } = slot;
  return (
    <div className="absolute inset-0 flex flex-col">
      <header
        style={{ height: '1.9em' }}
        className="flex shrink-0 border-b border-line bg-sunken px-[0.75em]"
      >
        <FittingList
          label="Clusters"
          overflowSuffix={(shown) => ` ${nounFor(clusters, clusters.length - shown)}`}
          pinnedIndex={clusters.findIndex(({ key }) => key === cluster.key)}
          className="flex flex-1 items-stretch gap-x-[0.75em]"
          entries={clusters.map((each) => (
            <Entry key={each.key} cluster={each} progress={each.key === cluster.key ? progress : null} />
          ))}
        />
      </header>
      <div className="relative min-h-0 flex-1">
        <LiveCluster key={cluster.key} summary={cluster} />
      </div>
      {next.key !== cluster.key && <PreloadCluster cluster={next.key} />}
    </div>
  );
}

/**
 * A cluster's icon and name, plus its status unless it is healthy. `progress` runs from 0 to 1 for the
 * current cluster and is null for the others.
 */
function Entry({ cluster, progress }: { cluster: WallSummary; progress: number | null }) {
  const { shape, past, word } = levelAppearance(cluster);
  const responder = responderText(cluster.incident);
  return (
    <li
      aria-current={progress !== null || undefined}
      className={`relative flex shrink-0 items-center gap-[0.4em] ${progress === null ? 'text-soft' : 'font-semibold text-ink'} ${TONES[past ? 'unknown' : shape]}`}
    >
      <StatusShape shape={shape} past={past} className="size-[0.8em]" />
      <FittingText texts={[cluster.name]} className="max-w-[14em]" />
      {cluster.level !== 'ok' && <span className="whitespace-nowrap text-tone">{word}</span>}
      {responder !== null && <FittingText texts={[responder]} className="max-w-[10em] font-normal" />}
      {progress !== null && (
        <span aria-hidden="true" className="absolute inset-x-0 bottom-0 h-[0.16em] bg-line">
          <span style={{ width: `${progress * 100}%` }} className="absolute inset-y-0 left-0 bg-accent" />
        </span>
      )}
    </li>
  );
}

/**
 * Returns the current rotation slot, or null if there are no clusters. A cluster that gets worse is shown
 * immediately, for a full period.
 */
function useRotation(clusters: readonly WallSummary[], periodMs: number, nowMs: number): RotationSlot | null {
  const [interruption, setInterruption] = useState<Interruption | null>(null);
  const [previous, setPrevious] = useState(clusters);
  if (previous !== clusters) {
    setPrevious(clusters);
    const worsened = findInterruptingCluster(previous, clusters);
    if (worsened !== null) setInterruption({ key: worsened.key, untilMs: nowMs + periodMs });
  }
  return slotAt(clusters, periodMs, nowMs, interruption);
}
