import { MINUTE_MS } from '~domain/time.ts';
import { useZone } from '../../../../core/url/display.tsx';
import { formatClock, formatDay } from '../../../../lib/time/instant.ts';
import { type Bounds, toPx } from '../../../../lib/time/intervals.ts';
import type { Tick } from '../../../../lib/time/time-ticks.ts';
import { AXIS_PX } from './geometry.ts';

/** Passed to `formatDay` as "now". No tick falls on the epoch day, so the date is never omitted. */
const EPOCH_MS = 0;

const CHARACTER_PX = 7;
const INSET_PX = 4;
const labelWidthPx = (text: string): number => INSET_PX + text.length * CHARACTER_PX;

type AxisProps = {
  bounds: Bounds;
  widthPx: number;
  stepMs: number;
  ticks: readonly Tick[];
};

/** Tick labels for the time axis. Ticks at midnight show the date instead of the time. */
export function Axis({ bounds, widthPx, stepMs, ticks }: AxisProps) {
  const zone = useZone();
  const labels = ticks.map(({ atMs, midnight }) => {
    const clock = formatClock(atMs, zone);
    const day = midnight ? formatDay(atMs, zone, EPOCH_MS) : null;
    return { atMs, text: day ?? (stepMs < MINUTE_MS ? clock : clock.slice(0, 5)) };
  });
  const stepPx = (stepMs / (bounds.toMs - bounds.fromMs)) * widthPx;
  const isCrowded = labels.some(({ text }) => labelWidthPx(text) > stepPx);
  return labels.map(({ atMs, text }) => {
    const x = toPx(atMs, bounds, widthPx);
    // Every other label is chosen by its time, so that the same labels stay during a pan.
    if (isCrowded && Math.round(atMs / stepMs) % 2 === 1) return null;
    if (x + labelWidthPx(text) > widthPx) return null;
    return (
      <span
        key={atMs}
        style={{ left: x + INSET_PX, lineHeight: `${AXIS_PX}px` }}
        className="absolute whitespace-nowrap"
      >
        {text}
      </span>
    );
  });
}
