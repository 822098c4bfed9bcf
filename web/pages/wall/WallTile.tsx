import type { ReactNode } from 'react';
import { StatusShape, TONES, probeShape } from '../../components/StatusShape.tsx';
import { FittingText } from './FittingText.tsx';
import { type MemberGrid, SECONDARY_EM } from './wall-grid.ts';
import { type MemberShape, type WallMember, problemLabels } from './wall-members.ts';
import { shortName } from './wall-names.ts';
import { WALL_METRIC_KINDS, type WallMetricKind, type WallMetric } from './wall-metrics.ts';

type WallTileProps = {
  member: WallMember;
  grid: MemberGrid;
  /** The metrics that at least one member reports. */
  kinds: readonly WallMetricKind[];
  domain: string;
};

const LAYOUT_CLASSES = {
  heat: 'items-center justify-center',
  line: 'items-center gap-[0.35em] rounded-sm px-[0.5em] leading-[1.15]',
  pair: 'flex-col justify-center rounded-md px-[0.5em] leading-[1.15]',
  tile: 'flex-col justify-center gap-[0.3em] rounded-md px-[0.5em]',
} as const;

/** Renders a member in the grid's layout. Only members with problems get a background color. */
export function WallTile({
  member,
  grid: { form, metricCount, perRow, showsProblem, fontPx, unitPx },
  kinds,
  domain,
}: WallTileProps) {
  const { name, status, probeLabel, probeState, mark, severity, worse, hostedLabels } = member;
  const changeNote = mark === null ? '' : '; changed recently';
  const hostedNote = hostedLabels.length === 0 ? '' : `; ${hostedLabels[0]}`;
  const probeText = probeState === 'unknown' ? probeLabel : `probe: ${probeLabel}`;
  const texts = [shortName(name, domain)];
  const labels = severity > 0 ? [...problemLabels(member), ''] : [status];
  return (
    <li
      // The key restarts the highlight animation when the member changes again.
      key={mark?.changedAtMs}
      // Outlines a member that has just developed a problem.
      data-mark={severity > 0 && mark?.kind === 'fresh' ? 'fresh' : undefined}
      aria-label={`${name}: ${status}; ${probeText}${hostedNote}${changeNote}`}
      className={`flex min-w-0 overflow-hidden whitespace-nowrap ${LAYOUT_CLASSES[form]} ${tileClasses(worse, form === 'heat')}`}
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
          <StatusShape
            {...(form === 'pair' || hostedLabels.length > 0 ? worse : member.lxd)}
            className="size-[0.8em]"
          />
          <FittingText texts={texts} className="font-semibold" />
        </p>
      )}
      {form === 'pair' && (
        <Small em={SECONDARY_EM.pair}>
          <FittingText texts={labels} />
        </Small>
      )}
      {form === 'tile' && <StatusAndProbe member={member} sideBySide={perRow === WALL_METRIC_KINDS.length} />}
      {metricCount > 0 && (
        <TileMetrics metrics={member.metrics} kinds={kinds.slice(0, metricCount)} perRow={perRow} />
      )}
    </li>
  );
}

function tileClasses({ shape, past }: MemberShape, heat: boolean): string {
  // Stale data gets a muted style, so that it never stands out more than it did when live.
  if (past) return 'border border-edge border-dashed bg-surface';
  if (shape === 'online') return heat ? 'bg-surface' : 'border border-line bg-surface';
  if (shape === 'offline') return `${TONES[shape]} loud border-2 border-(--glow)`;
  return `${TONES[shape]} tint-tone border-2 border-(--glow) ${heat ? '[--tint:24%]' : '[--tint:14%]'}`;
}

/** `em` is relative to the font size of the member name. */
function Small({ em = SECONDARY_EM.tile, children }: { em?: number; children: ReactNode }) {
  return (
    <p style={{ fontSize: `${em}em` }} className="flex items-baseline gap-[0.45em]">
      {children}
    </p>
  );
}

type StatusAndProbeProps = { member: WallMember; sideBySide: boolean };

/** Shows the reported status and the probe result as separate values, side by side or stacked. */
function StatusAndProbe({ member, sideBySide }: StatusAndProbeProps) {
  const { status, shortStatus, probeDetail, probeLabel, probeState, slow, leader, hostedLabels } = member;
  const statusLabels =
    hostedLabels.length > 0 && member.lxd.shape === 'online' ? hostedLabels : [status, shortStatus];
  return (
    <div className={`flex gap-[0.3em] ${sideBySide ? 'justify-between' : 'flex-col'}`}>
      <Small>
        <FittingText texts={statusLabels} />
      </Small>
      <Small>
        <StatusShape
          shape={probeShape({ state: probeState, word: probeLabel, slow })}
          className="size-[0.6em] self-center"
        />
        <FittingText texts={[probeDetail, probeLabel]} className="text-soft" />
        {leader && <span className="ml-auto text-soft">leader</span>}
      </Small>
    </div>
  );
}

type TileMetricsProps = { metrics: readonly WallMetric[]; kinds: readonly WallMetricKind[]; perRow: number };

/** Shows each metric in a fixed position, with a utilization bar. */
function TileMetrics({ metrics, kinds, perRow }: TileMetricsProps) {
  return (
    <div
      style={{
        fontSize: `${SECONDARY_EM.tile}em`,
        gap: '0.25em 0.7em',
        gridTemplateColumns: `repeat(${perRow}, minmax(0, 1fr))`,
      }}
      className="grid"
    >
      {kinds.map((kind) => {
        const { value = '–', utilization = null, limit } = metrics.find((each) => each.kind === kind) ?? {};
        const full = utilization !== null && limit !== undefined && utilization >= limit;
        return (
          <p key={kind} className="flex flex-col">
            <span className="flex justify-between gap-[0.3em]">
              {kind !== 'running' && <span className="text-soft">{kind}</span>}
              <span className={full ? 'font-semibold text-attention' : ''}>{value}</span>
              {kind === 'running' && <span className="mr-auto text-soft">{kind}</span>}
            </span>
            <span
              aria-hidden="true"
              className={`h-[0.16em] ${kind === 'running' ? '' : 'overflow-hidden bg-line forced-color-adjust-none'}`}
            >
              {utilization !== null && (
                <span
                  style={{ width: `${Math.min(1, utilization) * 100}%` }}
                  className={`block h-full ${full ? 'bg-attention-glow' : 'bg-faint'}`}
                />
              )}
            </span>
          </p>
        );
      })}
    </div>
  );
}
