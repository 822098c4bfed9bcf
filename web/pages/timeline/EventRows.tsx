import { type Bounds, groupByPixel, toPx } from '../../lib/intervals.ts';
import { MIN_TICK_GAP_PX } from '../../components/lanes/bands.ts';
import { HEAD_ROW_PX } from './geometry.ts';
import type { TimelineEvent } from './timeline-event.ts';

type RowProps = { bounds: Bounds; widthPx: number; events: readonly TimelineEvent[] };

const BOTTOM_PX = HEAD_ROW_PX - 5;

/** Draws instantaneous events as ticks. Nearby events merge into one taller tick. */
export function TicksRow({ events, bounds, widthPx }: RowProps) {
  return (
    <svg aria-hidden="true" width={widthPx} height={HEAD_ROW_PX} className="absolute inset-0">
      <path
        d={groupByPixel(events, bounds, widthPx, MIN_TICK_GAP_PX)
          .map(({ x, items }) => {
            const height = Math.min(8 + 3 * Math.log2(items.length), HEAD_ROW_PX - 10);
            return `M${Math.round(x) - 1} ${BOTTOM_PX}h2v${-height}h-2z`;
          })
          .join('')}
        className="fill-soft"
      />
    </svg>
  );
}

/** The positions of concurrent bars in one row. A single bar is centered, in line with the row's label. */
const BAR_TOPS_PX = [11, 3, 19];
const MAX_DEPTH = BAR_TOPS_PX.length;
const BAR_PX = 6;

export const BAR_STYLES = [
  { shape: null, className: 'fill-soft opacity-70' },
  { shape: 'attention', className: 'fill-[url(#timeline-attention)]' },
  { shape: 'offline', className: 'fill-offline-mark' },
] as const;

/**
 * Draws events that have a duration as bars, stacking those that overlap. Ongoing events extend to `endMs`.
 */
export function BarsRow({ events, bounds, widthPx, endMs }: RowProps & { endMs: number }) {
  const bars = layoutBars(events, bounds, widthPx, endMs);
  return (
    <svg aria-hidden="true" width={widthPx} height={HEAD_ROW_PX} className="absolute inset-0">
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

/** Each severity has its own band, so no number of harmless warnings can cover a severe one. */
export const WARNING_BANDS = [
  { shape: 'offline', top: 4, height: 10, className: 'fill-offline-mark' },
  { shape: 'attention', top: 16, height: 5, className: 'fill-[url(#timeline-attention)]' },
  { shape: null, top: 23, height: 2, className: 'fill-faint opacity-70' },
] as const;

export function WarningsRow({ events, bounds, widthPx, endMs }: RowProps & { endMs: number }) {
  return (
    <svg aria-hidden="true" width={widthPx} height={HEAD_ROW_PX} className="absolute inset-0">
      {WARNING_BANDS.map(({ shape, top, height, className }) => (
        <path
          key={shape}
          d={layoutBars(
            events.filter((event) => event.shape === shape),
            bounds,
            widthPx,
            endMs,
          )
            .map(({ x, end }) => `M${x} ${top}h${end - x}v${height}h${x - end}z`)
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
function layoutBars(
  happenings: readonly TimelineEvent[],
  bounds: Bounds,
  widthPx: number,
  endMs: number,
): Bar[] {
  const ends: number[] = [];
  const bars: Bar[] = [];
  for (const { atMs, endMs: toMs, shape } of happenings) {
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
