import { isStandalone } from '~domain/members/standalone.ts';
import type { Quorum } from '~wire/verdict.ts';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatClock, zoneName } from '#web/lib/time/instant.ts';
import { FittingText } from '../text/FittingText.tsx';
import { useWallDisplay } from '../wall-display.ts';
import { WallAge } from './WallAge.tsx';
import { WallLastIncident } from './WallLastIncident.tsx';

/** Shows the quorum if a voter is missing and otherwise the last incident, then the data age and the clock. */
export function WallFooter({ board }: { board: ClusterDashboard }) {
  const { view, verdict, stale, nowMs } = board;
  const { show } = useWallDisplay();
  const { state, present, voters } = verdict.quorum;
  const isHeadline = ['quorum-lost', 'electing'].includes(verdict.reasons[0]?.code ?? '');
  const isAtRisk = state !== 'holds' || present < voters;
  const showsQuorum =
    show.includes('quorum') && isAtRisk && !isHeadline && !stale && !isStandalone(view.snapshot);
  return (
    <footer className="wall-small flex shrink-0 flex-wrap items-center justify-end gap-x-[1.5em] px-[0.3em]">
      {showsQuorum && <QuorumNote {...describeQuorum(verdict.quorum)} />}
      {!showsQuorum && show.includes('activity') && <WallLastIncident board={board} />}
      <WallAge board={board} />
      {show.includes('clock') && <Clock nowMs={nowMs} />}
    </footer>
  );
}

/** `texts` are alternatives, from longest to shortest. */
type QuorumNoteProps = { shape: 'unknown' | 'attention'; texts: string[] };

function describeQuorum({ state, present, voters, needed, headroom }: Quorum): QuorumNoteProps {
  const shape = state === 'unknown' ? 'unknown' : 'attention';
  const count = `${present} of ${voters} ${voters === 1 ? 'voter' : 'voters'}`;
  // The last member list counts for a few more seconds after the voters have failed.
  if (state === 'holds' && present < needed) return { shape, texts: [`${count} known to be up`, count] };
  const outlook = headroom === 0 ? 'no other may fail' : `${headroom} more may fail`;
  return { shape, texts: state === 'holds' ? [`${count}: ${outlook}`, count] : [`Quorum: ${state}`] };
}

export function QuorumNote({ shape, texts }: QuorumNoteProps) {
  return (
    <section
      aria-label="Cluster database"
      className={`flex min-w-0 flex-[1_1_16em] items-center gap-[0.3em] text-[1.4em] text-tone ${TONES[shape]}`}
    >
      <StatusShape shape={shape} className="size-[0.9em]" />
      <FittingText plain texts={texts} className="flex-1" />
    </section>
  );
}

export function Clock({ nowMs }: { nowMs: number }) {
  const zone = useZone();
  return (
    <time
      dateTime={new Date(nowMs).toISOString()}
      className="flex items-center gap-[0.6em] whitespace-nowrap"
    >
      <span className="text-[2.4em] font-semibold tracking-tight">{formatClock(nowMs, zone)}</span>{' '}
      <span className="text-[1.2em] text-soft">{zoneName(nowMs, zone)}</span>
    </time>
  );
}
