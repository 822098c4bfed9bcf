import { type ReactNode, useState } from 'react';
import { useZone } from '#web/core/url/display.tsx';
import { formatInstant } from '#web/lib/time/instant.ts';
import { Button } from '#web/ui/Button.tsx';
import { Input } from '#web/ui/Field.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type ChartData, type LabeledMark, describeMarks, hasValues, readingOf } from './chart-data.ts';
import { ChartTable } from './ChartTable.tsx';
import { LazyChart } from './LazyChart.ts';
import type { TimeCursor } from './useTimeCursor.ts';

type ChartFigureProps = {
  chart: ChartData;
  timesMs: readonly number[];
  marks?: readonly LabeledMark[];
  at: number | null;
  onMove(at: number | null): void;
  /** Lets a click select a time, and a drag zoom in. */
  controls?: Pick<TimeCursor, 'onSelect' | 'onZoom'>;
  nowMs: number;
  /** Shown instead of a chart that has no data. */
  empty?: ReactNode;
  /** Shown after the title. */
  link?: ReactNode;
};

const NO_MARKS: readonly LabeledMark[] = [];

/** Shows a chart with the values at the crosshair, or the same data as a table. */
export function ChartFigure({
  chart,
  timesMs,
  marks = NO_MARKS,
  at,
  onMove,
  controls,
  nowMs,
  empty,
  link,
}: ChartFigureProps) {
  const zone = useZone();
  const [asTable, setAsTable] = useState(false);
  const last = Math.max(timesMs.length - 1, 0);
  const timeMs = at === null ? undefined : timesMs[at];
  const when = timeMs === undefined ? 'latest' : formatInstant(timeMs, zone, nowMs);
  const readings = readingOf(chart, at);
  const marked = at === null ? '' : describeMarks(marks, timesMs, at);
  const spoken = [when, ...readings.map(({ label, text }) => `${label} ${text}`), marked].filter(Boolean);
  const hasData = hasValues(chart);
  return (
    <figure aria-label={chart.title} className="flex min-w-0 flex-col gap-1">
      <figcaption className="flex min-h-7 flex-wrap items-center gap-x-3 gap-y-1">
        <h3 className="font-semibold">{chart.title}</h3>
        {chart.note !== null && <span className="text-sm text-faint">{chart.note}</span>}
        {link}
        {hasData && (
          <Button
            look="tool"
            aria-pressed={asTable}
            aria-label={`Show as table: ${chart.title}`}
            onClick={() => setAsTable(!asTable)}
            className="ml-auto"
          >
            Show as table
          </Button>
        )}
      </figcaption>
      {!hasData && empty}
      {hasData && asTable && <ChartTable chart={chart} timesMs={timesMs} marks={marks} nowMs={nowMs} />}
      {hasData && !asTable && (
        <>
          <p aria-hidden="true" className="flex min-h-[1.125rem] flex-wrap gap-x-4 text-sm text-soft">
            <span className="text-faint">{when}</span>
            {chart.lines.map(({ label, color, dash }, index) => (
              <span key={label} className="flex min-w-0 items-center gap-1.5">
                <span
                  className={`w-3.5 shrink-0 border-t-2 ${dash === undefined ? '' : 'border-dashed'}`}
                  style={{ borderColor: `var(${color})` }}
                />
                <UntrustedText text={label} className="one-line max-w-40" />
                <span className="text-ink">{readings[index]?.text}</span>
              </span>
            ))}
          </p>
          <div className="relative mt-auto rounded-sm outline-offset-2 outline-accent has-focus-visible:outline-2">
            {/* This slider lets keyboard and screen reader users move the chart's crosshair. */}
            <Input
              type="range"
              aria-label={`${chart.title} over time`}
              max={last}
              value={at ?? last}
              aria-valuetext={spoken.join(', ')}
              onChange={({ target }) => onMove(Number(target.value))}
              onBlur={() => onMove(null)}
              className="sr-only size-px! p-0!"
            />
            <Suspense fallback={<div className="h-42" />}>
              <LazyChart
                timesMs={timesMs}
                lines={chart.lines}
                marks={marks}
                zone={zone}
                atLeast={chart.atLeast}
                format={chart.format}
                at={at}
                onMove={onMove}
                {...(controls && { onSelect: controls.onSelect, onZoom: controls.onZoom })}
                {...(chart.increments !== undefined && { increments: chart.increments })}
              />
            </Suspense>
          </div>
        </>
      )}
    </figure>
  );
}
