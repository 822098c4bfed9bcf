import { MIN_TICK_GAP_PX } from '#web/core/components/lanes/bands.ts';
import { type Bounds, groupByPixel, toPx } from '#web/lib/time/intervals.ts';
import type { TimelineEvent } from '../events/timeline-event.ts';
import { HEAD_ROW_PX } from './geometry.ts';

type RowProps = { bounds: Bounds; widthPx: number; events: readonly TimelineEvent[]; endMs: number };

const BOTTOM_PX = HEAD_ROW_PX - 5;

/** The positions of concurrent bars in one row. A single bar is centered, in line with the row's label. */
const BAR_TOPS_PX = [11, 3, 19];
const MAX_DEPTH = BAR_TOPS_PX.length;
const BAR_PX = 6;

/** In paint order, so that no number of harmless bars can cover a severe one. */
const BAR_STYLES = [
  { shape: null, className: 'fill-soft opacity-70' },
  { shape: 'evacuated', className: 'fill-evacuated-bar/30 stroke-evacuated-bar' },
  { shape: 'attention', className: 'fill-attention-bar' },
  { shape: 'offline', className: 'fill-offline-mark' },
] as const;

const isTick = ({ atMs, endMs, shape }: TimelineEvent): boolean => endMs === atMs && shape === null;

/** Draws events as stacked bars, or as ticks if they have no duration. Nearby ticks merge into a taller one. */
export function EventRow({ events, bounds, widthPx, endMs }: RowProps) {
  const lasting = events.filter((event) => !isTick(event));
  const bars = layoutBars(lasting, bounds, widthPx, endMs);
  const ticks = groupByPixel(events.filter(isTick), bounds, widthPx, MIN_TICK_GAP_PX).map(({ x, items }) => {
    const height = Math.min(8 + 3 * Math.log2(items.length), HEAD_ROW_PX - 10);
    return `M${Math.round(x) - 1} ${BOTTOM_PX}h2v${-height}h-2z`;
  });
  return (
    <svg aria-hidden="true" width={widthPx} height={HEAD_ROW_PX} className="absolute inset-0">
      <path d={ticks.join('')} className="fill-soft" />
      {BAR_STYLES.map(({ shape, className }) => (
        <path
          key={shape}
          d={bars
            .filter((bar) => bar.shape === shape)
            .map(({ x, end, depth }) => `M${x} ${BAR_TOPS_PX[depth]}h${end - x}v${BAR_PX}h${x - end}z`)
            .join('')}
          className={className}
        />
      ))}
    </svg>
  );
}

type Bar = { x: number; end: number; depth: number; shape: TimelineEvent['shape'] };

/**
 * Lays out the visible bars. When the stack is full, a bar covered by another of the same style is skipped,
 * which bounds the bar count by the row width.
 */
function layoutBars(events: readonly TimelineEvent[], bounds: Bounds, widthPx: number, endMs: number): Bar[] {
  const ends: number[] = [];
  const bars: Bar[] = [];
  for (const { atMs, endMs: toMs, shape } of events) {
    const untilMs = toMs ?? Math.max(endMs, atMs);
    if (atMs > bounds.toMs || untilMs < bounds.fromMs) continue;
    const x = Math.round(Math.max(-2, toPx(atMs, bounds, widthPx)));
    const end = Math.round(Math.max(Math.min(toPx(untilMs, bounds, widthPx), widthPx + 2), x + 2));
    let depth = ends.findIndex((endPx) => endPx < x);
    if (depth < 0) depth = ends.length < MAX_DEPTH ? ends.length : -1;
    const last = bars.findLast((bar) => bar.shape === shape);
    if (depth < 0 && last !== undefined && last.end >= end) continue;
    depth = Math.max(depth, 0);
    ends[depth] = Math.max(ends[depth] ?? 0, end);
    bars.push({ x, end, depth, shape });
  }
  return bars;
}
