/** Builds the usage charts of an instance. */

import { outagesOf } from '~domain/instances/spans.ts';
import { UNSHARED_LABEL, isUnshared } from '~domain/resources/sizes.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceSpan } from '~wire/instance-history.ts';
import type { InstanceSeries } from '~wire/instance-usage.ts';
import {
  FIGURE_NAMES,
  FIGURE_SERIES,
  type FigureName,
  USAGE_FIGURES,
  seriesOfFigure,
} from '~wire/usage-series.ts';
import { type ChartData, LIMIT, LINE_STYLES, timeAxisOf } from '#web/core/components/charts/chart-data.ts';
import { axisOf } from '#web/core/components/charts/usage-axis.ts';
import { CPU_UNIT_NOTE, formatBytes } from '#web/lib/text/units.ts';
import type { ChartLine } from '#web/ui/Chart.tsx';

/** `figure` is omitted for CPU and memory. */
export type InstanceChart = ChartData & { figure?: FigureName };

const CHARTED = FIGURE_NAMES.filter((figure) => USAGE_FIGURES[figure].hasChart);

/** Returns the time since the first recorded step in which the instance ran, or may have. */
function possibleRunMs(
  { fromMs, stepMs, nowMs, memoryBytes }: InstanceSeries,
  spans: readonly InstanceSpan[],
): number {
  const startMs =
    fromMs +
    stepMs *
      Math.max(
        0,
        memoryBytes.findIndex((value) => value !== null),
      );
  return spans
    .filter(({ condition }) => condition === 'up' || condition === 'unknown')
    .reduce((sum, span) => sum + Math.max(0, Math.min(span.toMs, nowMs) - Math.max(span.fromMs, startMs)), 0);
}

function describeTotals(
  figure: FigureName,
  series: InstanceSeries,
  spans: readonly InstanceSpan[],
): string | null {
  const names = seriesOfFigure(figure);
  const amounts = names.flatMap((name) => {
    const [{ unit, label }, total] = [FIGURE_SERIES[name], series.totals[name]];
    return total === undefined || unit !== 'bytesPerSecond' ? [] : `${formatBytes(total)} ${label}`;
  });
  if (amounts.length === 0) return null;
  const measuredMs = Math.max(...names.map((name) => series.measuredMs[name] ?? 0));
  const lackingMs = Math.floor((possibleRunMs(series, spans) - measuredMs) / MINUTE_MS) * MINUTE_MS;
  return `Total: ${amounts.join(', ')}${lackingMs > 0 ? `; ${formatDuration(lackingMs)} not measured` : ''}`;
}

const optional = (line: ChartLine): ChartLine[] =>
  line.values.some((value) => typeof value === 'number') ? [line] : [];

/** A peak within this factor of its mean would only double the line. */
const NOTABLE_PEAK = 1.1;

export function instanceCharts(
  series: InstanceSeries,
  spans: readonly InstanceSpan[],
  hasProxy = false,
): {
  timesMs: number[];
  charts: InstanceChart[];
} {
  const { stepMs, cpuCores, cpuLimitCores, memoryBytes, memoryMaxBytes, memoryLimitBytes } = series;
  const outagesMs = outagesOf(spans).map(({ fromMs }) => fromMs);
  const columns = CHARTED.flatMap(seriesOfFigure).map((name) => series[name] ?? []);
  const { timesMs, lineOf } = timeAxisOf(series, [cpuCores, memoryBytes, ...columns], outagesMs);
  const isSummarized = stepMs > MINUTE_MS;
  const filled = (label: string, values: readonly (number | null)[]): ChartLine => ({
    label,
    values: lineOf(values, MINUTE_MS),
    color: '--color-chart-1',
    filled: true,
  });
  // A step can have a mean without a peak.
  const summarized: ChartLine[] = [
    ...optional(filled('peak', memoryMaxBytes)),
    { label: 'mean', values: lineOf(memoryBytes, MINUTE_MS), color: '--color-chart-2', dash: [3, 2] },
  ];
  const limit = (values: readonly (number | null)[], latest: number | null | undefined): ChartLine[] =>
    optional({ label: 'limit', values: lineOf(values, MINUTE_MS), latest, ...LIMIT });
  const peak = (peaks: readonly (number | null)[], means: readonly (number | null)[]): ChartLine[] =>
    peaks.some((value, step) => (value ?? 0) > NOTABLE_PEAK * (means[step] ?? 0))
      ? [{ label: 'peak', values: lineOf(peaks, MINUTE_MS), color: '--color-chart-2' }]
      : [];
  const noteOf = (figure: FigureName): string | null => {
    if (figure === 'size' && isUnshared(series)) return UNSHARED_LABEL;
    return figure === 'network' && hasProxy ? 'incomplete' : describeTotals(figure, series, spans);
  };
  const chartOf = (figure: FigureName): InstanceChart => {
    const names = seriesOfFigure(figure);
    const [unit = 'count'] = names.map((name) => FIGURE_SERIES[name].unit);
    return {
      figure,
      title: USAGE_FIGURES[figure].label,
      lines: names.flatMap((name, index) => {
        const line = filled(FIGURE_SERIES[name].label, series[name] ?? []);
        return optional({ ...line, ...LINE_STYLES[index % LINE_STYLES.length], filled: index === 0 });
      }),
      ...axisOf(unit),
      note: noteOf(figure),
    };
  };
  const processes: InstanceChart = {
    ...chartOf('processes'),
    lines: [
      ...optional(filled(isSummarized ? 'mean' : 'count', series.processes ?? [])),
      ...peak(series.processesMax ?? [], series.processes ?? []),
      ...limit(series.processLimit ?? [], series.latestLimits?.processes),
    ],
  };
  return {
    timesMs,
    charts: [
      {
        title: 'CPU',
        lines: [
          filled(isSummarized ? 'mean' : 'used', cpuCores),
          ...peak(series.cpuMaxCores, cpuCores),
          ...limit(cpuLimitCores, series.latestLimits?.cpuCores),
        ],
        ...axisOf('cores'),
        note: CPU_UNIT_NOTE,
      },
      {
        title: 'Memory',
        lines: [
          ...(isSummarized ? summarized : [filled('used', memoryBytes)]),
          ...limit(memoryLimitBytes, series.latestLimits?.memoryBytes),
        ],
        ...axisOf('bytes'),
        note: null,
      },
      ...CHARTED.map((figure) => (figure === 'processes' ? processes : chartOf(figure))),
    ],
  };
}
