import { useEffect, useEffectEvent, useRef } from 'react';
import uPlot from 'uplot';
import { stack } from '../lib/stack.ts';
import { type Zone, formatClock, formatDay, zoneName } from '../lib/time/instant.ts';
import { type Bounds, toMs as timeAtPx } from '../lib/time/intervals.ts';
import { timeTicks } from '../lib/time/time-ticks.ts';
import { useGestures } from './useGestures.ts';
import { useSize } from './useSize.ts';

export type ChartValue = number | null | undefined;

export type ChartLine = {
  label: string;
  /** Null draws a gap. Undefined means that there is no new sample, and the line continues. */
  values: readonly ChartValue[];
  /** Set if the current value can differ from that of the last step. */
  latest?: number | null | undefined;
  /** A color token, such as `--color-accent`. */
  color: string;
  /** Dash and gap lengths in pixels. The default is a solid line. */
  dash?: readonly number[];
  filled?: boolean;
};

/** A layer of a stack. Null adds nothing to it, and a time at which all layers are null is a gap. */
export type ChartArea = { key: string; values: readonly (number | null)[]; color: string };

/** Something that happened, drawn on the time axis. A `cross` also shades the time until `toMs`. */
export type ChartMark = { shape: 'diamond' | 'cross'; color: string; fromMs: number; toMs: number };

type ChartProps = {
  /** Ascending Unix milliseconds, one for each value of a line. */
  timesMs: readonly number[];
  lines: readonly ChartLine[];
  /** Stacked from the bottom up, behind the lines. */
  areas?: readonly ChartArea[];
  /** The key of the area that stands out. */
  highlighted?: string | null;
  marks: readonly ChartMark[];
  zone: Zone;
  /** The y-axis extends at least to this value. */
  atLeast: number;
  /** The allowed y-axis tick intervals. Defaults to round decimal numbers. */
  increments?: readonly number[];
  format(value: number): string;
  /** The index of the crosshair, or null to hide it. */
  at: number | null;
  onMove(at: number | null): void;
  /** Called for a click or a tap. */
  onSelect(at: number): void;
  /** Called after a drag or a pinch. Without it, the range is fixed. */
  onZoom?: ((range: Bounds) => void) | undefined;
  /** A gesture cannot move the range beyond this time. */
  nowMs: number;
};

const HEIGHT_PX = 168;
const AXIS_PX = 74;
const RIGHT_PADDING_PX = 18;
const MARK_RADIUS_PX = 4;
/** The minimum distance between time labels. */
const TICK_PX = 80;
/** A gesture that moves neither end by this share of the range has no effect, such as a swipe into the future. */
const MIN_MOVE_SHARE = 0.05;
const FILL = '14%';
const DIMMED = '22%';
const NO_AREAS: readonly ChartArea[] = [];
const FONT = '12px "IBM Plex Sans Variable", sans-serif';

/**
 * A time series chart on a canvas. It is hidden from screen readers, so it needs a text summary and a table.
 */
export function Chart({
  timesMs,
  lines,
  areas = NO_AREAS,
  highlighted = null,
  marks,
  zone,
  atLeast,
  increments,
  format,
  at,
  onMove,
  onSelect,
  onZoom,
  nowMs,
}: ChartProps) {
  const container = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const { ref: measure, size } = useSize();
  const shape = [...areas.map(({ key, color }) => key + color), ...lines.map(({ label }) => label)].join(
    '\n',
  );

  const drawCurrentMarks = useEffectEvent((instance: uPlot) => drawMarks(instance, marks));
  const placeCrosshair = useEffectEvent((instance: uPlot) => {
    const timeMs = at === null ? undefined : timesMs[at];
    const left = timeMs === undefined ? -10 : instance.valToPos(timeMs, 'x');
    instance.setCursor({ left, top: timeMs === undefined ? -10 : 0 }, false);
  });
  const topOf = useEffectEvent((max: number | null) => Math.max(max ?? 0, atLeast) * 1.04);
  const move = useEffectEvent(onMove);
  // Each area is filled down to the axis and covered by those below it, so its color must be opaque.
  const fillOf = useEffectEvent((root: HTMLElement, { key, color }: ChartArea) => {
    const isDimmed = highlighted !== null && highlighted !== key;
    return resolveColor(root, color, isDimmed ? DIMMED : '100%', 'var(--color-surface)');
  });

  const createPlot = useEffectEvent((root: HTMLElement): uPlot => {
    const color =
      (token: string, opacity = '100%'): (() => string) =>
      () =>
        resolveColor(root, token, opacity);
    let last: MouseEvent | undefined;
    /**
     * uPlot also calls this hook when the data changes, which must not move a crosshair that was placed with
     * the keyboard.
     */
    const followMouse = ({ cursor }: uPlot): void => {
      if (cursor.event === last) return;
      last = cursor.event;
      move(cursor.idx ?? null);
    };
    const grid = { stroke: color('--color-line'), width: 1 };
    const axis = { stroke: color('--color-faint'), font: FONT, grid, ticks: { show: false } };
    return new uPlot(
      {
        width: Math.max(root.clientWidth, 1),
        height: HEIGHT_PX,
        ms: 1,
        padding: [8, RIGHT_PADDING_PX, 0, 0],
        legend: { show: false },
        cursor: {
          y: false,
          // uPlot's own drag works only with a mouse.
          bind: { mousedown: () => null },
          points:
            areas.length > 0
              ? { show: false }
              : { size: 7, fill: (_plot, index) => resolveColor(root, lines[index - 1]?.color ?? '') },
        },
        scales: {
          x: { time: true },
          y: { range: (_plot, _min, max) => [0, topOf(max)] },
        },
        axes: [
          {
            ...axis,
            size: 26,
            splits: ({ width }, _axis, fromMs, toMs) => {
              const max = Math.max(2, Math.floor((width - AXIS_PX) / TICK_PX));
              const { ticks } = timeTicks({ fromMs, toMs }, max, zone);
              return ticks.map(({ atMs }) => atMs);
            },
            values: (_plot, splits) => timeLabels(splits, zone),
          },
          {
            ...axis,
            size: AXIS_PX,
            space: 34,
            ...(increments !== undefined && { incrs: [...increments] }),
            values: (_plot, splits) => splits.map((value) => (value === 0 ? '0' : format(value))),
          },
        ],
        series: [
          {},
          ...areas.toReversed().map((area) => {
            const fill = (): string => fillOf(root, area);
            return { width: 0, fill, points: { show: true, size: 4, width: 0, fill, filter: loneIndices } };
          }),
          ...lines.map((line) => ({
            label: line.label,
            stroke: color(line.color),
            width: 1.5,
            ...(line.dash !== undefined && { dash: [...line.dash] }),
            ...(line.filled === true && { fill: color(line.color, FILL) }),
            // A value between two gaps has no line segment, so draw it as a point.
            points: { show: true, size: 4, filter: loneIndices },
          })),
        ],
        hooks: {
          setCursor: [followMouse],
          // The scales are only known once uPlot has drawn, which it does after the effects have run.
          draw: [(instance) => drawCurrentMarks(instance), (instance) => placeCrosshair(instance)],
        },
      },
      dataOf(timesMs, areas, lines),
      root,
    );
  });

  useEffect(() => {
    const root = container.current;
    if (root === null) return undefined;
    const instance = createPlot(root);
    plot.current = instance;
    const redraw = (): void => instance.redraw(false);
    // Printing always uses the light theme.
    const themes = [matchMedia('(prefers-color-scheme: dark)'), matchMedia('print')];
    for (const theme of themes) theme.addEventListener('change', redraw);
    const themed = new MutationObserver(redraw);
    themed.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      themed.disconnect();
      for (const theme of themes) theme.removeEventListener('change', redraw);
      instance.destroy();
      plot.current = null;
    };
  }, [shape, zone]);

  useEffect(() => {
    if (size !== null) plot.current?.setSize({ width: size.widthPx, height: HEIGHT_PX });
  }, [size]);

  useEffect(() => {
    plot.current?.setData(dataOf(timesMs, areas, lines));
  }, [timesMs, areas, lines, marks]);

  useEffect(() => {
    // Without the second argument, uPlot would skip a layout that is still pending.
    plot.current?.redraw(false, true);
  }, [highlighted]);

  useEffect(() => {
    if (plot.current !== null) placeCrosshair(plot.current);
  }, [at, timesMs]);

  const widthPx = Math.max((size?.widthPx ?? 0) - AXIS_PX - RIGHT_PADDING_PX, 1);
  const axisRange = { fromMs: timesMs[0] ?? nowMs, toMs: timesMs.at(-1) ?? nowMs };
  const withinPlot = (px: number): number => Math.min(Math.max(px, 0), widthPx);
  /** The range that a pan or a pinch in progress shows. */
  const movedRange = useRef<Bounds | null>(null);
  const preview = (range: Bounds | null): void => {
    movedRange.current = range;
    const { fromMs, toMs } = range ?? axisRange;
    plot.current?.setScale('x', { min: fromMs, max: toMs });
  };
  const { brush, handlers } = useGestures(container, {
    visible: () => movedRange.current ?? axisRange,
    widthPx,
    leftPx: AXIS_PX,
    extent: { firstMs: 0, nowMs },
    dragMode: 'mark',
    usesWheel: false,
    onMove: (range) => onZoom && preview(range),
    onMoveEnd() {
      const range = movedRange.current;
      preview(null);
      if (range !== null && isNotableMove(axisRange, range)) onZoom?.(range);
    },
    onSelect({ startPx, endPx }) {
      const [aMs, bMs] = [startPx, endPx].map((px) => timeAtPx(withinPlot(px), axisRange, widthPx));
      if (aMs !== undefined && bMs !== undefined && aMs !== bMs)
        onZoom?.({ fromMs: Math.min(aMs, bMs), toMs: Math.max(aMs, bMs) });
    },
    onClick: (px) => plot.current && onSelect(plot.current.posToIdx(withinPlot(px))),
  });

  return (
    <div ref={measure} aria-hidden="true" className={`relative min-w-0 ${onZoom ? 'touch-pan-y' : ''}`}>
      <div ref={container} className="chart" style={{ height: HEIGHT_PX }} {...handlers} />
      {onZoom && brush !== null && (
        <div
          className="pointer-events-none absolute top-2 bottom-6.5 bg-accent/22"
          style={{
            left: AXIS_PX + withinPlot(Math.min(brush.startPx, brush.endPx)),
            width: Math.max(Math.abs(withinPlot(brush.endPx) - withinPlot(brush.startPx)), 2),
          }}
        />
      )}
    </div>
  );
}

const isNotableMove = (from: Bounds, to: Bounds): boolean =>
  Math.max(Math.abs(to.fromMs - from.fromMs), Math.abs(to.toMs - from.toMs)) >
  MIN_MOVE_SHARE * (from.toMs - from.fromMs);

const dataOf = (
  timesMs: readonly number[],
  areas: readonly ChartArea[],
  lines: readonly ChartLine[],
): uPlot.AlignedData => [
  [...timesMs],
  ...stack(areas.map(({ values }) => values)).toReversed(),
  ...lines.map(({ values }) => [...values]),
];

function drawMarks(plot: uPlot, marks: readonly ChartMark[]): void {
  const { ctx, bbox, root } = plot;
  const [y, radius] = [bbox.top + bbox.height, MARK_RADIUS_PX * uPlot.pxRatio];
  // The axis ends at the start of the last step.
  const xOf = (atMs: number): number =>
    Math.min(Math.max(plot.valToPos(atMs, 'x', true), bbox.left), bbox.left + bbox.width);
  const colors = new Map(
    [...new Set(marks.map(({ color }) => color))].map((token) => [token, resolveColor(root, token)]),
  );
  ctx.save();
  ctx.setLineDash([]);
  ctx.lineWidth = 2 * uPlot.pxRatio;
  for (const { shape, color, fromMs, toMs } of marks) {
    const x = xOf(fromMs);
    ctx.fillStyle = ctx.strokeStyle = colors.get(color) ?? '';
    ctx.globalAlpha = shape === 'cross' ? 0.18 : 0.35;
    ctx.fillRect(x, bbox.top, Math.max(xOf(toMs) - x, uPlot.pxRatio), bbox.height);
    ctx.globalAlpha = 1;
    ctx.beginPath();
    if (shape === 'cross') {
      for (const side of [radius, -radius]) {
        ctx.moveTo(x - side, y - radius);
        ctx.lineTo(x + side, y + radius);
      }
    } else {
      ctx.moveTo(x, y - radius);
      ctx.lineTo(x + radius, y);
      ctx.lineTo(x, y + radius);
      ctx.lineTo(x - radius, y);
      ctx.closePath();
      ctx.fill();
    }
    ctx.stroke();
  }
  ctx.restore();
}

/** Shows the date at midnight and the time otherwise. The first label includes the time zone. */
function timeLabels(splits: readonly number[], zone: Zone): string[] {
  const needsSeconds = splits.some((atMs) => atMs % 60_000 !== 0);
  return splits.map((atMs, index) => {
    const clock = formatClock(atMs, zone);
    const day = clock === '00:00:00' ? formatDay(atMs, zone, atMs - 1) : null;
    const label = day?.replace(/ \d+$/, '') ?? (needsSeconds ? clock : clock.slice(0, 5));
    return index === 0 ? `${label} ${zoneName(atMs, zone)}` : label;
  });
}

/** The indexes of values that have a gap on both sides. */
function loneIndices(plot: uPlot, series: number): number[] {
  const values = Array.from(plot.data[series] ?? []);
  return [...values.keys()].filter((index) => {
    if (typeof values[index] !== 'number') return false;
    const before = values.slice(0, index).findLast((value) => value !== undefined);
    const after = values.slice(index + 1).find((value) => value !== undefined);
    return typeof before !== 'number' && typeof after !== 'number';
  });
}

/** Resolves a color token for the current theme, because a canvas cannot use CSS variables. */
function resolveColor(root: HTMLElement, token: string, opacity = '100%', base = 'transparent'): string {
  root.style.color = `color-mix(in srgb, var(${token}) ${opacity}, ${base})`;
  const { color } = getComputedStyle(root);
  root.style.color = '';
  return color;
}
