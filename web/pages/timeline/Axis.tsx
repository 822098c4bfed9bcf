import { formatClock, formatDay } from '../../lib/instant.ts';
import { type Bounds, toPx } from '../../lib/intervals.ts';
import type { Tick } from '../../lib/time-ticks.ts';
import { useZone } from '../../url/display.tsx';
import { AXIS_PX } from './geometry.ts';
import { TICK_LABEL_PX } from './useTicks.ts';
import { MINUTE_MS } from '~domain/time.ts';

/** Passed to `formatDay` as "now". No tick falls on the epoch day, so the date is never omitted. */
const EPOCH_MS = 0;

type AxisProps = {
  bounds: Bounds;
  widthPx: number;
  stepMs: number;
  ticks: readonly Tick[];
};

/** Tick labels for the time axis. Ticks at midnight show the date instead of the time. */
export function Axis({ bounds, widthPx, stepMs, ticks }: AxisProps) {
  const zone = useZone();
  return ticks.map(({ atMs, midnight }) => {
    const x = toPx(atMs, bounds, widthPx);
    if (x > widthPx - TICK_LABEL_PX) return null;
    const clock = formatClock(atMs, zone);
    const day = midnight ? formatDay(atMs, zone, EPOCH_MS) : null;
    return (
      <span
        key={atMs}
        style={{ left: x + 4, lineHeight: `${AXIS_PX}px` }}
        className="absolute whitespace-nowrap"
      >
        {day ?? (stepMs < MINUTE_MS ? clock : clock.slice(0, 5))}
      </span>
    );
  });
}
