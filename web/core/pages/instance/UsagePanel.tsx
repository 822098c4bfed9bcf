import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { InstanceSeries } from '~wire/instance-usage.ts';
import { instanceSeriesQuery } from '#web/core/api/instance-queries.ts';
import { describeMarks, hasValues } from '#web/core/components/charts/chart-data.ts';
import { ChartFigure } from '#web/core/components/charts/ChartFigure.tsx';
import { MissingUsage } from '#web/core/components/charts/MissingUsage.tsx';
import { RangeLinks } from '#web/core/components/charts/RangeLinks.tsx';
import { RangeLoading } from '#web/core/components/charts/RangeLoading.tsx';
import { useTimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { UnsizedPoolsNote } from '#web/core/components/instances/UnsizedPoolsNote.tsx';
import { CHART_TIME } from '#web/core/url/chart-range.ts';
import { type ChartWindow, useChartLink } from '#web/core/url/chart-window.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { MARK_STYLES, marksOf } from './chart-marks.ts';
import { instanceCharts } from './instance-charts.ts';
import { MissingCharts, type Unmeasured } from './MissingCharts.tsx';
import { RateLimits } from './RateLimits.tsx';

type UsagePanelProps = {
  cluster: string;
  instance: InstanceRef;
  charts: ChartWindow;
  history: InstanceHistory;
  unmeasured: Unmeasured;
  /** Explains why usage cannot be read. Null if it can. */
  unavailable: string | null;
  isDenied: boolean;
  nowMs: number;
};

const GLYPHS = { diamond: '◆', cross: '✕' } as const;

/** Shows the usage charts, which share one crosshair. */
export function UsagePanel({ cluster, instance, charts, ...rest }: UsagePanelProps) {
  const { data, error, isPlaceholderData } = useQuery({
    ...instanceSeriesQuery(cluster, instance, charts.range, charts.at),
    placeholderData: keepPreviousData,
  });
  const [paths, withRange] = [usePaths(), useChartLink()];
  const thenMs = useParam(CHART_TIME)[0] ?? charts.fixed?.toMs ?? Infinity;
  const member = rest.history.spans.findLast((span) => span.member !== null && span.fromMs <= thenMs)?.member;
  const tools = (
    <>
      {member && (
        <TextLink to={withRange(paths.member(cluster, member, 'usage'))} className="ml-auto text-sm">
          Compare with its neighbors
        </TextLink>
      )}
      {/* A fixed range applies only to the charts. */}
      {charts.fixed && <RangeLinks nowMs={rest.nowMs} />}
    </>
  );
  return (
    <Panel title="Usage" tools={tools}>
      {data === undefined ? (
        <p data-awaited={error === null || undefined} className="px-5 py-3 text-soft">
          {error === null ? 'Loading…' : `Failed to load: ${error.message}`}
        </p>
      ) : (
        <RangeLoading isLoading={isPlaceholderData}>
          <UsageCharts series={data} {...rest} />
        </RangeLoading>
      )}
    </Panel>
  );
}

type UsageChartsProps = Omit<UsagePanelProps, 'cluster' | 'instance' | 'charts'> & { series: InstanceSeries };

function UsageCharts({ series, history, unmeasured, unavailable, isDenied, nowMs }: UsageChartsProps) {
  const { hasProxy } = unmeasured;
  const { timesMs, charts } = useMemo(
    () => instanceCharts(series, history.spans, hasProxy),
    [series, history.spans, hasProxy],
  );
  const cursor = useTimeCursor(timesMs, series.stepMs, nowMs);
  const crosshair = cursor.at;
  const marks = useMemo(
    () =>
      marksOf(history, timesMs[0] ?? Infinity).filter(({ fromMs }) => fromMs <= series.nowMs + series.stepMs),
    [history, timesMs, series],
  );
  const { drawn, missing = [] } = Object.groupBy(charts, (chart) => (hasValues(chart) ? 'drawn' : 'missing'));
  if (drawn === undefined)
    return (
      <div className="px-5 py-3 text-soft">
        <p>
          <MissingUsage reason={unavailable ?? 'No data for this time range.'} isDenied={isDenied} />
        </p>
        <UnsizedPoolsNote pools={unmeasured.unsizedPools} />
      </div>
    );
  const legend = Object.entries(MARK_STYLES).filter(([, { shape }]) =>
    marks.some((mark) => mark.shape === shape),
  );
  return (
    <div className="flex flex-col gap-3 px-5 py-4">
      {/* The sliders and tables of the charts name the marks for screen readers. */}
      {marks.length > 0 && (
        <p aria-hidden="true" className="flex gap-x-4 text-sm text-soft">
          {legend.map(([name, { shape, color }]) => (
            <span key={name} className="shrink-0">
              <span style={{ color: `var(${color})` }}>{GLYPHS[shape]}</span> {name}
            </span>
          ))}
          {crosshair !== null && (
            <UntrustedText
              text={describeMarks(marks, timesMs, crosshair)}
              className="one-line ml-auto min-w-0 text-ink"
            />
          )}
        </p>
      )}
      <div className="grid gap-x-8 gap-y-5 md:grid-cols-2">
        {drawn.map((chart) => (
          <ChartFigure
            key={chart.title}
            chart={chart}
            timesMs={timesMs}
            marks={marks}
            cursor={cursor}
            link={<RateLimits instance={history.value} figure={chart.figure} />}
            nowMs={nowMs}
          />
        ))}
      </div>
      <div className="flex flex-col gap-1 text-sm text-soft empty:hidden">
        <MissingCharts charts={missing} unmeasured={unmeasured} />
        {missing.map(({ title, figure }) => (
          <RateLimits key={title} instance={history.value} figure={figure} />
        ))}
        {history.hasMoreEvents && (
          <p>Older edits may not be marked, because the range has too many events.</p>
        )}
      </div>
    </div>
  );
}
