import { databaseRole } from '~domain/database/roles.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Quorum, Verdict } from '~wire/verdict.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { formatClock, formatDay, zoneName } from '../../lib/instant.ts';
import { compareNatural } from '../../lib/natural.ts';
import { useZone } from '../../url/display.tsx';
import { WallAge } from './WallAge.tsx';
import { WallChanges } from './WallChanges.tsx';
import type { ChangeMark } from './marks.ts';
import { useWallDisplay } from './wall-display.ts';
import { toWallMembers } from './wall-members.ts';

const FOOTER_STYLE = { gap: '0.6em 1.5em', padding: '0.5em min(0.75em, 5cqw)' } as const;

/** Shows recent changes, the quorum status, the clock and the age of the data, as space allows. */
export function WallFooter({ board }: { board: ClusterDashboard }) {
  const { view, verdict, stale, nowMs } = board;
  const { show } = useWallDisplay();
  return (
    <footer className="relative shrink-0 border-t border-line bg-surface">
      {show.some((part) => part !== 'numbers') && (
        <div style={FOOTER_STYLE} className="wall-foot flex flex-wrap items-center justify-between">
          {show.includes('activity') && <WallChanges view={view} nowMs={nowMs} />}
          {show.includes('quorum') && !isStandalone(view.snapshot) && (
            <Headroom snapshot={view.snapshot} {...{ verdict, stale, nowMs }} />
          )}
          {show.includes('clock') && <Clock nowMs={nowMs} />}
        </div>
      )}
      <WallAge board={board} />
    </footer>
  );
}

type HeadroomProps = { snapshot: ClusterSnapshot; verdict: Verdict; stale: boolean; nowMs: number };

/** With more voters, the icons would be too small to distinguish. */
const MAX_VOTER_ICONS = 7;
const NO_MARKS: ReadonlyMap<string, ChangeMark> = new Map();

/**
 * Shows how many more voters the cluster can lose. Each voter's icon is the worse of its reported status and
 * probe result.
 */
function Headroom({ snapshot, verdict: { quorum }, stale, nowMs }: HeadroomProps) {
  const ordered = snapshot.members
    .filter(({ roles }) => ['leader', 'voter'].includes(databaseRole(roles)))
    .toSorted((a, b) => compareNatural(a.server_name, b.server_name));
  const voters = toWallMembers(ordered, { snapshot, nowMs, stale, marks: NO_MARKS });
  return (
    <section
      aria-label="Cluster database"
      className="wall-quorum flex flex-col gap-[0.3em] whitespace-nowrap"
    >
      <p className="flex items-center gap-[0.3em]">
        {voters.length <= MAX_VOTER_ICONS &&
          voters.map(({ name, worse }) => (
            <StatusShape
              key={name}
              {...worse}
              className={voters.length > 3 ? 'size-[0.7em]' : 'size-[1.1em]'}
            />
          ))}
        <span className="text-soft">
          {voters.length} {voters.length === 1 ? 'voter' : 'voters'}
        </span>
      </p>
      <p className="text-[1.3em] font-semibold">{headroomLabel(quorum)}</p>
    </section>
  );
}

function headroomLabel({ state, headroom }: Quorum): string {
  switch (state) {
    case 'holds':
      return headroom === 0 ? 'none to spare' : `can lose ${headroom} more`;
    case 'electing':
      return 'electing';
    case 'lost':
      return 'quorum lost';
    case 'unknown':
      return 'quorum unknown';
  }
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
