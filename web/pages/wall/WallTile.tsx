import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import { FittingText } from './FittingText.tsx';
import { TileInstances } from './TileInstances.tsx';
import { TileMetrics } from './TileMetrics.tsx';
import { type MemberGrid, STATUS_EM, nameColumns } from './wall-grid.ts';
import { type MemberShape, type WallMember, problemLabels, statusNotes } from './wall-members.ts';
import { shortName } from './wall-names.ts';
import type { WallMetricKind } from './wall-metrics.ts';

type WallTileProps = {
  member: WallMember;
  grid: MemberGrid;
  namesEm: number;
  /** The metrics that at least one member reports. */
  kinds: readonly WallMetricKind[];
  domain: string;
};

const LAYOUT_CLASSES = {
  heat: 'items-center justify-center',
  line: 'items-center gap-[0.35em] rounded-sm px-[0.5em] leading-[1.15]',
  pair: 'flex-col justify-center rounded-md px-[0.5em] leading-[1.15]',
  tile: 'flex-col gap-[0.12em] rounded-md px-[0.5em] py-[0.26em] leading-[1.15]',
} as const;

/** Renders a member in the grid's layout. Only members with problems get a background color. */
export function WallTile({ member, grid, namesEm, kinds, domain }: WallTileProps) {
  const { form, showsProblem, fontPx, unitPx } = grid;
  const secondary = { fontSize: `${grid.secondaryEm}em` };
  const { name, status, probeLabel, probeState, mark, severity, worse, hostedLabels, instances } = member;
  const changeNote = mark === null ? '' : '; changed recently';
  const hostedNote = hostedLabels.length === 0 ? '' : `; ${hostedLabels[0]}`;
  const instanceNote = instances === null ? '' : `; ${instances.countLabels[0]}`;
  const hasUnknown = instances?.groups[0]?.status === 'Unknown' && instances.total > 0;
  const isCentered = form === 'tile' && grid.instances === 'none' && grid.metrics === 'none';
  const probeText = probeState === 'unknown' ? probeLabel : `probe: ${probeLabel}`;
  const texts = [shortName(name, domain)];
  const labels = severity > 0 ? [...problemLabels(member), ''] : [...member.probeHeadlines, status];
  return (
    <li
      // The key restarts the highlight animation when the member changes again.
      key={mark?.changedAtMs}
      // Outlines a member that has just developed a problem.
      data-mark={severity > 0 && mark?.kind === 'fresh' ? 'fresh' : undefined}
      data-unnamed={(hasUnknown && nameColumns(grid, instances.named, namesEm) === 0) || undefined}
      aria-label={`${name}: ${status}; ${probeText}${hostedNote}${instanceNote}${changeNote}`}
      className={`flex min-w-0 overflow-hidden whitespace-nowrap ${LAYOUT_CLASSES[form]} ${isCentered ? 'justify-center' : ''} ${tileClasses(worse, form === 'heat')}`}
    >
      {form === 'heat' && (
        <StatusShape {...worse} className={worse.shape === 'online' ? 'size-[0.8em]' : 'size-[1.3em]'} />
      )}
      {form === 'line' && (
        <>
          <StatusShape {...worse} className="size-[0.7em]" />
          <span
            style={showsProblem && severity > 0 ? { fontSize: `${unitPx / fontPx}em` } : {}}
            className="min-w-0"
          >
            <FittingText texts={texts} className={worse.shape === 'online' ? '' : 'font-semibold'} />
            {showsProblem && severity > 0 && <FittingText texts={labels} />}
          </span>
        </>
      )}
      {(form === 'pair' || form === 'tile') && (
        <p className="flex items-center gap-[0.4em]">
          <StatusShape {...worse} className="size-[0.8em]" />
          <FittingText texts={texts} className="font-semibold" />
        </p>
      )}
      {form === 'pair' && (
        <div style={secondary}>
          <p className={`flex ${statusClasses(member)}`}>
            <FittingText texts={labels} />
          </p>
          {grid.instances === 'line' && (
            <TileInstances {...{ instances, grid, namesEm }} namesProblems={hostedLabels.length === 0} />
          )}
        </div>
      )}
      {form === 'tile' && (
        <>
          <StatusAndProbe member={member} grid={grid} />
          {!isCentered && (
            <div style={secondary} className="flex flex-1 flex-col">
              {grid.instances !== 'none' && <TileInstances {...{ instances, grid, namesEm }} />}
              {grid.metrics !== 'none' && member.metrics.length > 0 && (
                <TileMetrics metrics={member.metrics} kinds={kinds} layout={grid.metrics} />
              )}
            </div>
          )}
        </>
      )}
    </li>
  );
}

const statusClasses = ({ worse }: WallMember): string =>
  worse.past ? 'text-soft' : `${TONES[worse.shape]} text-tone`;

function tileClasses({ shape, past }: MemberShape, heat: boolean): string {
  // Stale data gets a muted style, so that it never stands out more than it did when live.
  if (past) return 'border border-edge border-dashed bg-surface';
  if (shape === 'online') return heat ? 'bg-surface' : 'border border-line bg-surface';
  if (shape === 'offline') return `${TONES[shape]} loud border-2 border-(--glow)`;
  return `${TONES[shape]} tint-tone border-2 border-(--glow) ${heat ? '[--tint:24%]' : '[--tint:14%]'}`;
}

/**
 * Shows the reported status, followed by a problem that it does not imply or else by the latency. If only
 * the probe result is current, it comes first and the last known status follows.
 */
function StatusAndProbe({ member, grid }: Pick<WallTileProps, 'member' | 'grid'>) {
  const { status, shortStatus, probeLabel, probeHeadlines, leader, lxd } = member;
  const { secondaryEm, instances } = grid;
  const leadsWithProbe = probeHeadlines.length > 0;
  // A member without metrics has room for another line.
  const hasProbeLine =
    grid.hasProbeLine || (leadsWithProbe && grid.metrics !== 'none' && member.metrics.length === 0);
  const notes = leadsWithProbe ? [status] : statusNotes(member, instances !== 'none');
  // A label such as "was Evacuated" needs the whole line.
  const showsNotes = hasProbeLine || leadsWithProbe || !lxd.past || lxd.shape === 'unknown';
  const role = leader ? 'leader · ' : '';
  return (
    <div className={`flex ${hasProbeLine ? 'flex-col gap-[0.12em]' : 'items-baseline gap-[0.3em]'}`}>
      <p
        style={{ fontSize: `${STATUS_EM}em` }}
        className={`min-w-0 flex-1 font-medium ${statusClasses(member)}`}
      >
        <FittingText texts={leadsWithProbe ? probeHeadlines : [status, shortStatus]} />
      </p>
      {showsNotes && (
        <p
          style={{ fontSize: `${secondaryEm}em` }}
          className={`flex min-h-[1lh] items-baseline ${hasProbeLine ? '' : 'max-w-[55%] justify-end'}`}
        >
          {notes.length > 0 ? (
            <FittingText texts={notes} className={leadsWithProbe ? 'text-soft' : ''} />
          ) : (
            <FittingText
              plain
              texts={[`${role}${probeLabel}`, leader ? 'leader' : '']}
              className="text-[0.8em] text-soft"
            />
          )}
        </p>
      )}
    </div>
  );
}
