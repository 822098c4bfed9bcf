import { useState } from 'react';
import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import { FittingList } from './FittingList.tsx';
import { FittingText } from './FittingText.tsx';
import { Followed, FollowedAhead } from './Followed.tsx';
import { type WallSummary, levelLook } from './wall-summary.ts';
import { type Interruption, type Turn, interrupting, levelsOf, turnAt } from './rotation.ts';

type WallRotationProps = { clusters: readonly WallSummary[]; periodMs: number; nowMs: number };

/**
 * Cycles through the cluster dashboards, below a strip that lists all clusters. `clusters` is sorted worst
 * first, and `nowMs` drives the rotation.
 */
export function WallRotation({ clusters, periodMs, nowMs }: WallRotationProps) {
  const turn = useTurn(clusters, periodMs, nowMs);
  if (turn === null) return null;
  const { cluster, next, shown } = turn;
  return (
    <div className="absolute inset-0 flex flex-col">
      <header
        style={{ height: '1.9em' }}
        className="flex shrink-0 border-b border-line bg-sunken px-[0.75em]"
      >
        <FittingList
          label="Clusters"
          keep={clusters.findIndex(({ key }) => key === cluster.key)}
          className="flex flex-1 items-stretch gap-x-[0.75em]"
          entries={clusters.map((each) => (
            <Entry key={each.key} cluster={each} shown={each.key === cluster.key ? shown : null} />
          ))}
        />
      </header>
      <div className="relative min-h-0 flex-1">
        <Followed key={cluster.key} summary={cluster} />
      </div>
      {next.key !== cluster.key && <FollowedAhead cluster={next.key} />}
    </div>
  );
}

/**
 * A cluster's icon and name, plus its status unless it is healthy. `progress` runs from 0 to 1 for the
 * current cluster and is null for the others.
 */
function Entry({ cluster, shown }: { cluster: WallSummary; shown: number | null }) {
  const { shape, past, word } = levelLook(cluster);
  return (
    <li
      aria-current={shown !== null || undefined}
      className={`relative flex shrink-0 items-center gap-[0.4em] ${shown === null ? 'text-soft' : 'font-semibold text-ink'} ${TONES[past ? 'unknown' : shape]}`}
    >
      <StatusShape shape={shape} past={past} className="size-[0.8em]" />
      <FittingText texts={[cluster.name]} className="max-w-[14em]" />
      {cluster.level !== 'ok' && <span className="whitespace-nowrap text-tone">{word}</span>}
      {shown !== null && (
        <span aria-hidden="true" className="absolute inset-x-0 bottom-0 h-[0.16em] bg-line">
          <span style={{ width: `${shown * 100}%` }} className="absolute inset-y-0 left-0 bg-accent" />
        </span>
      )}
    </li>
  );
}

/**
 * Returns the current rotation slot, or null if there are no clusters. A cluster that gets worse is shown
 * immediately, for a full period.
 */
function useTurn(clusters: readonly WallSummary[], periodMs: number, nowMs: number): Turn | null {
  const [interruption, setInterruption] = useState<Interruption | null>(null);
  const [before, setBefore] = useState(clusters);
  if (before !== clusters) {
    setBefore(clusters);
    const broken = interrupting(levelsOf(before), clusters);
    if (broken !== null) setInterruption({ key: broken.key, untilMs: nowMs + periodMs });
  }
  return turnAt(clusters, periodMs, nowMs, interruption);
}
