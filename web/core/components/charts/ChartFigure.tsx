import { type ReactNode, useState } from 'react';
import { useZone } from '#web/core/url/display.tsx';
import { formatInstant } from '#web/lib/time/instant.ts';
import { Button } from '#web/ui/Button.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type ChartData, type LabeledMark, describeMarks, hasValues, readingOf } from './chart-data.ts';
import { ChartTable } from './ChartTable.tsx';
import { StackedChart } from './StackedChart.tsx';
import type { TimeCursor } from './useTimeCursor.ts';

type ChartFigureProps = {
  chart: ChartData;
  timesMs: readonly number[];
  marks?: readonly LabeledMark[];
  cursor: TimeCursor;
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
  cursor,
  nowMs,
  empty,
  link,
}: ChartFigureProps) {
  const zone = useZone();
  const [asTable, setAsTable] = useState(false);
  const { at } = cursor;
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
          <div className="mt-auto">
            <StackedChart
              title={chart.title}
              lines={chart.lines}
              atLeast={chart.atLeast}
              format={chart.format}
              valueText={spoken.join(', ')}
              {...{ timesMs, marks, cursor, nowMs }}
              {...(chart.increments !== undefined && { increments: chart.increments })}
            />
          </div>
        </>
      )}
    </figure>
  );
}
