/** Builds the chart definitions for a member from its time series. */

import { formatLatency } from '~domain/members/member-status.ts';
import type { Series } from '~wire/series.ts';
import {
  BINARY_STEPS,
  type ChartData,
  LIMIT,
  LINE_STYLES,
  timeAxisOf,
  valueAt,
} from '#web/core/components/charts/chart-data.ts';
import { describeLoadUnit, formatBytes, formatMemberLoad, formatShare } from '#web/lib/text/units.ts';
import type { ChartLine, ChartValue } from '#web/ui/Chart.tsx';

export const CHART_KEYS = ['load', 'memory', 'storage', 'latency'] as const;
export type ChartKey = (typeof CHART_KEYS)[number];

export type MemberChart = ChartData & { key: ChartKey };

export type MemberChartScale = {
  /** The CPU count, of which the load is a share. Null if it is unknown. */
  cpuThreads: number | null;
  /** The total memory, drawn as a reference line. Null if it is unknown. */
  memoryTotalBytes: number | null;
  /** The poll interval of each metric, which can be longer than the time between two chart points. */
  everyMs: { state: number; resources: number; pools: number };
  outagesMs: readonly number[];
};

/** A chart shows at most this many pools, because there are no more distinguishable line styles. */
const MAX_POOLS = 4;
const MIN_LATENCY_SCALE_MS = 5;

/** Returns the charts in display order, including those without data. */
export function chartsOf(
  series: Series,
  { cpuThreads, memoryTotalBytes, everyMs, outagesMs }: MemberChartScale,
): { timesMs: number[]; charts: MemberChart[] } {
  const { timesMs, lineOf } = timeAxisOf(
    series,
    [series.answered, series.load, series.memoryUsedBytes],
    outagesMs,
  );
  const limit = (label: string, value: number | null): ChartLine[] =>
    value === null ? [] : [{ label, values: timesMs.map(() => value), ...LIMIT }];
  const hasSingleReadings = series.stepMs <= Math.min(everyMs.resources, everyMs.state);
  const charts: MemberChart[] = [
    {
      key: 'load',
      title: 'Load',
      lines: [
        {
          label: '1 min average',
          values: lineOf(
            series.load.map((load) => load && load / (cpuThreads || 1)),
            everyMs.state,
          ),
          color: '--color-chart-1',
          filled: true,
        },
        ...limit('all CPUs', cpuThreads ? 1 : null),
      ],
      atLeast: 0.1 / (cpuThreads || 1),
      format: (value) => formatMemberLoad(value, cpuThreads ? 1 : null),
      note: describeLoadUnit(cpuThreads),
    },
    {
      key: 'memory',
      title: 'Memory',
      lines: [
        {
          label: hasSingleReadings ? 'used' : 'peak used',
          values: lineOf(series.memoryUsedMaxBytes, everyMs.resources),
          color: '--color-chart-1',
          filled: true,
        },
        // LXD 5.0 does not report free memory.
        ...(series.memoryFreeBytes.some((value) => value !== null)
          ? [
              {
                label: hasSingleReadings ? 'free' : 'lowest free',
                values: lineOf(series.memoryFreeMinBytes, everyMs.state),
                color: '--color-chart-2',
                dash: [9, 3],
              },
            ]
          : []),
        ...limit('total', memoryTotalBytes),
      ],
      atLeast: 1,
      increments: BINARY_STEPS,
      format: formatBytes,
      note: null,
    },
    storageChart(series, (values) => lineOf(values, everyMs.pools)),
    {
      key: 'latency',
      title: 'Response time',
      lines: [
        { label: 'mean', values: lineOf(series.latencyMs), color: '--color-chart-1', filled: true },
        { label: 'max', values: lineOf(series.latencyMaxMs), color: '--color-chart-2', dash: [3, 2] },
      ],
      atLeast: MIN_LATENCY_SCALE_MS,
      format: formatLatency,
      note: null,
    },
  ];
  return { timesMs, charts };
}

/** Reduces a chart to its first line. Memory and storage keep their capacity as the scale. */
export function trendOf({ key, lines, atLeast }: MemberChart): {
  values: (number | null)[];
  atLeast: number;
} {
  const values = lines[0]?.values ?? [];
  const total = key === 'memory' ? valueAt(lines.at(-1)?.values ?? [], null) : null;
  return { values: values.map((_, index) => valueAt(values, index)), atLeast: total ?? atLeast };
}

/** Charts the fullest pools, ranked by their latest value. */
function storageChart({ pools }: Series, lineOf: (values: (number | null)[]) => ChartValue[]): MemberChart {
  const lastOf = (values: readonly (number | null)[]): number =>
    values.findLast((value) => value !== null) ?? -1;
  const fullest = Object.entries(pools).toSorted(([, a], [, b]) => lastOf(b) - lastOf(a));
  const omitted = fullest.length - MAX_POOLS;
  return {
    key: 'storage',
    title: 'Storage used',
    lines: fullest.slice(0, MAX_POOLS).map(([label, values], index) => ({
      label,
      values: lineOf(values),
      color: '--color-chart-1',
      ...LINE_STYLES[index],
    })),
    atLeast: 1,
    format: formatShare,
    note: omitted > 0 ? `the ${MAX_POOLS} fullest of ${fullest.length} pools` : null,
  };
}
