import { type Bounds, toSegments } from '#web/lib/time/intervals.ts';
import type { TimelineData } from '../timeline-data.ts';

type GapsProps = Pick<TimelineData, 'gaps'> & { bounds: Bounds; widthPx: number };

/** Minimum width, so that very short gaps stay visible. */
const MIN_WIDTH_PX = 2;

/** Draws hatching over all rows where Rollcall collected no data. The cluster status row shows the cause. */
export function Gaps({ gaps, bounds, widthPx }: GapsProps) {
  const pieces = toSegments(
    gaps,
    () => 'gap',
    () => MIN_WIDTH_PX,
    bounds,
    widthPx,
  ).get('gap');
  return pieces?.map(({ x, end }) => (
    <span
      key={x}
      aria-hidden="true"
      style={{ left: x, width: end - x }}
      className="hatched absolute inset-y-0 bg-unknown/10"
    />
  ));
}
