import { shortTickLabel, tickLabel } from '#web/core/components/lanes/tick-label.ts';
import { useZone } from '#web/core/url/display.tsx';
import { type Bounds, toPx } from '#web/lib/time/intervals.ts';
import type { Tick } from '#web/lib/time/time-ticks.ts';
import { AXIS_PX } from './geometry.ts';

const CHARACTER_PX = 7;
const INSET_PX = 4;
const labelWidthPx = (text: string): number => INSET_PX + text.length * CHARACTER_PX;

type AxisProps = {
  bounds: Bounds;
  widthPx: number;
  stepMs: number;
  ticks: readonly Tick[];
  /** For a narrow axis without a grid below it: the labels have marks, and no year. */
  isCompact?: boolean;
};

/** Tick labels for the time axis. */
export function Axis({ bounds, widthPx, stepMs, ticks, isCompact = false }: AxisProps) {
  const zone = useZone();
  const labelOf = isCompact ? shortTickLabel : tickLabel;
  const labels = ticks.map((tick) => ({ atMs: tick.atMs, text: labelOf(tick, stepMs, zone) }));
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
        style={{ left: x, paddingLeft: INSET_PX, lineHeight: `${AXIS_PX}px` }}
        className={`absolute whitespace-nowrap ${isCompact ? 'border-l border-edge' : ''}`}
      >
        {text}
      </span>
    );
  });
}
