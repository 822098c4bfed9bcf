import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { mergePeriods } from '~domain/summary/intervals.ts';
import type { ClusterTotals } from '~wire/incident-totals.ts';
import type { Level } from '~wire/verdict.ts';
import { minWidthPx, statusBands } from '#web/core/components/lanes/bands.ts';
import { Track } from '#web/core/components/lanes/Track.tsx';
import { type Bounds, type PixelSegment, toSegments } from '#web/lib/time/intervals.ts';
import { useSize } from '#web/ui/useSize.ts';
import { Axis } from '../timeline/lanes/Axis.tsx';
import { AXIS_PX } from '../timeline/lanes/geometry.ts';
import { useTicks } from '../timeline/lanes/useTicks.ts';

const HEIGHT_PX = 24;
const BANDS = statusBands(HEIGHT_PX);
const MIN_INCIDENT_PX = 4;
/** Fits a date without its year. */
const TICK_LABEL_PX = 46;

/** A problem that opened no incident, such as maintenance, leaves only the neutral line. */
const LEVEL_SHAPES: Readonly<Record<Level, StatusShapeKind | null>> = {
  ok: 'online',
  unknown: 'unknown',
  degraded: null,
  critical: null,
};

function piecesOf(
  { levels, incidents }: ClusterTotals,
  bounds: Bounds,
  widthPx: number,
): Map<StatusShapeKind | null, PixelSegment[]> {
  const status = levels.map(({ level, ...period }) => ({ ...period, value: level }));
  // An unreachable cluster is drawn as a fault, so that its incident stands out from time without data.
  const byShape = Map.groupBy(incidents, ({ severity }): StatusShapeKind =>
    severity === 'degraded' ? 'attention' : 'offline',
  );
  const marks = [...byShape].flatMap(([shape, own]) => {
    const periods = mergePeriods(own.flatMap((each) => each.known ?? each)).map((period) => ({
      ...period,
      value: shape,
    }));
    return [
      ...toSegments(
        periods,
        () => shape,
        () => MIN_INCIDENT_PX,
        bounds,
        widthPx,
      ),
    ];
  });
  return new Map([
    ...toSegments(status, (level) => LEVEL_SHAPES[level], minWidthPx, bounds, widthPx),
    ...marks,
  ]);
}

/** Labels the times of the tracks below it. */
export function TrackAxis({ bounds }: { bounds: Bounds }) {
  const { ref, size } = useSize();
  const line = { bounds, widthPx: size?.widthPx ?? 0 };
  const ticks = useTicks(line, TICK_LABEL_PX);
  return (
    <div ref={ref} aria-hidden="true" style={{ height: AXIS_PX }} className="relative text-sm text-faint">
      {size !== null && <Axis {...line} {...ticks} isCompact />}
    </div>
  );
}

/** Draws a cluster's incidents on a line. Time without data is hatched. The adjacent cells have the totals as text. */
export function IncidentTrack({ totals, bounds }: { totals: ClusterTotals; bounds: Bounds }) {
  const { ref, size } = useSize();
  return (
    <div ref={ref} className="relative h-lh">
      {size !== null && (
        <svg aria-hidden="true" width={size.widthPx} height={HEIGHT_PX} className="absolute top-0.5 left-0">
          <rect y={BANDS.online.top + 1} width={size.widthPx} height={1} className="fill-control" />
          <Track pieces={piecesOf(totals, bounds, size.widthPx)} bands={BANDS} />
        </svg>
      )}
      {/* The row aligns its cells by their baselines, which needs a line of text. */}
      &nbsp;
    </div>
  );
}
