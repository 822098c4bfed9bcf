import { useRef } from 'react';
import { useZone } from '#web/core/url/display.tsx';
import { sumColumns } from '#web/lib/stack.ts';
import { formatInstant } from '#web/lib/time/instant.ts';
import type { ChartArea, ChartLine, ChartMark } from '#web/ui/Chart.tsx';
import { Input } from '#web/ui/Field.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { readingOf } from './chart-data.ts';
import { LazyChart } from './LazyChart.ts';
import type { TimeCursor } from './useTimeCursor.ts';

type StackedChartProps = {
  /** Names the chart for screen readers. */
  title: string;
  timesMs: readonly number[];
  /** From the bottom up. A new array redraws the chart, as it does for `lines`. */
  areas?: readonly ChartArea[];
  lines?: readonly ChartLine[];
  marks?: readonly ChartMark[];
  /** The key of the area that stands out. */
  highlighted?: string | null;
  /** The y-axis extends at least to this value. */
  atLeast: number;
  increments?: readonly number[];
  format(value: number): string;
  cursor: TimeCursor;
  /** Replaces the time and the values that a screen reader announces. */
  valueText?: string;
  nowMs: number;
};

const NO_AREAS: readonly ChartArea[] = [];
const NO_LINES: readonly ChartLine[] = [];
const NO_MARKS: readonly ChartMark[] = [];

/** Stacked areas, lines or both, in which a time can be selected. The caller adds the caption and the legend. */
export function StackedChart({
  title,
  areas = NO_AREAS,
  lines = NO_LINES,
  marks = NO_MARKS,
  cursor,
  valueText,
  nowMs,
  ...chart
}: StackedChartProps) {
  const { timesMs, format } = chart;
  const zone = useZone();
  // Browsers limit how often the URL may change, so a held key selects only when it is released.
  const isKeyHeld = useRef(false);
  const last = Math.max(timesMs.length - 1, 0);
  const position = cursor.at ?? last;
  const [total = null] = sumColumns(areas.map(({ values }) => [values[position] ?? null]));
  const spoken = [
    formatInstant(timesMs[position] ?? nowMs, zone, nowMs),
    ...(areas.length === 0 ? [] : [total === null ? 'no data' : `total ${format(total)}`]),
    ...readingOf({ lines: [...lines], format }, position).map(({ label, text }) => `${label} ${text}`),
  ];
  return (
    <div className="relative rounded-sm outline-offset-2 outline-accent has-focus-visible:outline-2 [&_.u-over]:cursor-pointer">
      {/* This slider lets keyboard and screen reader users select a time. */}
      <Input
        type="range"
        aria-label={`${title} over time`}
        max={last}
        value={position}
        aria-valuetext={valueText ?? spoken.join(', ')}
        onChange={({ target }) => (isKeyHeld.current ? cursor.onMove : cursor.onSelect)(Number(target.value))}
        onKeyDown={({ key, repeat }) => {
          isKeyHeld.current = repeat;
          if (key === 'Escape') cursor.onSelect(null);
          // The slider starts at its end, where no arrow key would change it.
          if (key === 'Enter') cursor.onSelect(position);
        }}
        onKeyUp={() => {
          if (isKeyHeld.current) cursor.onSelect(cursor.at);
          isKeyHeld.current = false;
        }}
        onBlur={() => cursor.onMove(null)}
        className="sr-only size-px! p-0!"
      />
      <Suspense fallback={<div className="h-42" />}>
        <LazyChart
          {...chart}
          areas={areas}
          lines={lines}
          marks={marks}
          zone={zone}
          at={cursor.at}
          onMove={cursor.onMove}
          onSelect={cursor.onSelect}
          onZoom={cursor.onZoom}
          nowMs={nowMs}
        />
      </Suspense>
    </div>
  );
}
