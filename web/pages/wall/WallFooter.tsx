import { isStandalone } from '~domain/members/standalone.ts';
import type { Quorum } from '~wire/verdict.ts';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { formatClock, formatDay, zoneName } from '../../lib/instant.ts';
import { useZone } from '../../url/display.tsx';
import { WallAge } from './WallAge.tsx';
import { WallChanges } from './WallChanges.tsx';
import { useWallDisplay } from './wall-display.ts';

const FOOTER_STYLE = { gap: '0.6em 1.5em', padding: '0.5em min(0.75em, 5cqw)' } as const;

/** Shows recent changes, the quorum status, the clock and the age of the data, as space allows. */
export function WallFooter({ board }: { board: ClusterDashboard }) {
  const { view, verdict, nowMs } = board;
  const { show } = useWallDisplay();
  const isHeadline = ['quorum-lost', 'electing'].includes(verdict.reasons[0]?.code ?? '');
  const needsQuorum = !isHeadline && !isStandalone(view.snapshot);
  return (
    <footer className="relative shrink-0 border-t border-line bg-surface">
      {show.some((part) => part !== 'numbers') && (
        <div style={FOOTER_STYLE} className="wall-foot flex flex-wrap items-center justify-between">
          {show.includes('activity') && <WallChanges view={view} nowMs={nowMs} />}
          {show.includes('quorum') && needsQuorum && <Headroom quorum={verdict.quorum} />}
          {show.includes('clock') && <Clock nowMs={nowMs} />}
        </div>
      )}
      <WallAge board={board} />
    </footer>
  );
}

function Headroom({ quorum }: { quorum: Quorum }) {
  const { state, present, voters } = quorum;
  const count = `${voters} ${voters === 1 ? 'voter' : 'voters'}`;
  return (
    <section aria-label="Cluster database" className="wall-quorum whitespace-nowrap">
      <p className="text-soft">Quorum: {state === 'holds' ? `${present} of ${count} up` : count}</p>
      <p className="text-[1.5em] font-semibold">{headroomLabel(quorum)}</p>
    </section>
  );
}

function headroomLabel({ state, headroom }: Quorum): string {
  if (state !== 'holds') return state;
  return headroom === 0 ? 'none to spare' : `can lose ${headroom} more`;
}

function Clock({ nowMs }: { nowMs: number }) {
  const zone = useZone();
  return (
    <time
      dateTime={new Date(nowMs).toISOString()}
      className="flex flex-col whitespace-nowrap not-first:ml-auto not-first:items-end"
    >
      <span className="text-[2.4em] leading-none font-semibold tracking-tight">
        {formatClock(nowMs, zone)}
      </span>
      <span className="mt-[0.2em] text-soft">
        {/* Passing the epoch as "now" forces the date to be shown. */}
        {formatDay(nowMs, zone, 0)} · {zoneName(nowMs, zone)}
      </span>
    </time>
  );
}
