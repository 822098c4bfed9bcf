/** Builds the chart definitions for a member from its time series. */
import { MAX_MISSED_POLLS } from '~domain/freshness.ts';
import type { Series } from '~wire/series.ts';
import { formatLatency } from '~domain/members/member-status.ts';
import { formatBytes, formatCount, formatLoad, formatShare } from '../../../../lib/text/units.ts';
import {
  BINARY_STEPS,
  type ChartData,
  LIMIT,
  bridgeGaps,
  firstShownStep,
} from '../../../components/charts/chart-data.ts';
import type { ChartLine } from '../../../../ui/Chart.tsx';

export type ChartKey = 'load' | 'memory' | 'storage' | 'latency';

export type MemberChart = ChartData & { key: ChartKey };

export type MemberChartScale = {
  /** The CPU count, drawn as a reference line. Null if it is unknown. */
  cpuThreads: number | null;
  /** The total memory, drawn as a reference line. Null if it is unknown. */
  memoryTotalBytes: number | null;
  /** The poll interval of each metric, which can be longer than the time between two chart points. */
  everyMs: { state: number; resources: number; pools: number };
};

/** A chart shows at most this many pools, because there are no more distinguishable line styles. */
const MAX_POOLS = 4;
const MIN_LATENCY_SCALE_MS = 5;
const POOL_STYLES = [
  { color: '--color-chart-1' },
  { color: '--color-chart-2', dash: [9, 3] },
  { color: '--color-chart-3', dash: [3, 2] },
  { color: '--color-chart-4', dash: [9, 3, 2, 3] },
] as const;

/** Removes the leading steps without data, which occur when recording started recently. */
export function trimLeadingGap(series: Series): Series {
  const from = firstShownStep(columnsOf(series), series.load.length);
  const cut = (values: (number | null)[]): (number | null)[] => values.slice(from);
  return {
    ...series,
    fromMs: series.fromMs + from * series.stepMs,
    latencyMs: cut(series.latencyMs),
    latencyMaxMs: cut(series.latencyMaxMs),
    answered: cut(series.answered),
    load: cut(series.load),
    memoryUsedBytes: cut(series.memoryUsedBytes),
    memoryFreeBytes: cut(series.memoryFreeBytes),
    pools: Object.fromEntries(Object.entries(series.pools).map(([name, values]) => [name, cut(values)])),
  };
}

const columnsOf = (series: Series): (number | null)[][] => [
  series.latencyMs,
  series.answered,
  series.load,
  series.memoryUsedBytes,
  series.memoryFreeBytes,
  ...Object.values(series.pools),
];

/** Returns the start time of each step, in ms since the epoch. */
export const timesOf = ({ fromMs, stepMs, load }: Series): number[] =>
  load.map((_value, index) => fromMs + index * stepMs);

/** Returns the charts in display order, including those without data. */
export function chartsOf(
  series: Series,
  { cpuThreads, memoryTotalBytes, everyMs }: MemberChartScale,
): MemberChart[] {
  // Draw the line across missing samples until the last sample would count as stale.
  const maxGap = (intervalMs: number): number =>
    Math.ceil((MAX_MISSED_POLLS * intervalMs) / series.stepMs) - 1;
  const limit = (label: string, value: number | null): ChartLine[] =>
    value === null ? [] : [{ label, values: series.load.map(() => value), ...LIMIT }];
  return [
    {
      key: 'load',
      title: 'Load',
      lines: [
        {
          label: '1 min average',
          values: bridgeGaps(series.load, maxGap(everyMs.state)),
          color: '--color-chart-1',
          filled: true,
        },
        ...limit('logical CPUs', cpuThreads),
      ],
      atLeast: 0.1,
      format: (value) => (Number.isInteger(value) ? formatCount(value) : formatLoad(value)),
      note: null,
    },
    {
      key: 'memory',
      title: 'Memory',
      lines: [
        {
          label: 'used',
          values: bridgeGaps(series.memoryUsedBytes, maxGap(everyMs.resources)),
          color: '--color-chart-1',
          filled: true,
        },
        // LXD 5.0 does not report free memory.
        ...(series.memoryFreeBytes.some((value) => value !== null)
          ? [
              {
                label: 'free',
                values: bridgeGaps(series.memoryFreeBytes, maxGap(everyMs.state)),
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
    storageChart(series, maxGap(everyMs.pools)),
    {
      key: 'latency',
      title: 'Latency',
      lines: [
        { label: 'mean', values: series.latencyMs, color: '--color-chart-1', filled: true },
        { label: 'max', values: series.latencyMaxMs, color: '--color-chart-2', dash: [3, 2] },
      ],
      atLeast: MIN_LATENCY_SCALE_MS,
      format: formatLatency,
      note: null,
    },
  ];
}

/** Charts the fullest pools, ranked by their latest value. */
function storageChart({ pools }: Series, maxGap: number): MemberChart {
  const lastOf = (values: readonly (number | null)[]): number =>
    values.findLast((value) => value !== null) ?? -1;
  const fullest = Object.entries(pools).toSorted(([, a], [, b]) => lastOf(b) - lastOf(a));
  const omitted = fullest.length - MAX_POOLS;
  return {
    key: 'storage',
    title: 'Storage used',
    lines: fullest.slice(0, MAX_POOLS).map(([label, values], index) => ({
      label,
      values: bridgeGaps(values, maxGap),
      color: '--color-chart-1',
      ...POOL_STYLES[index],
    })),
    atLeast: 1,
    format: formatShare,
    note: omitted > 0 ? `the ${MAX_POOLS} fullest of ${fullest.length} pools` : null,
  };
}
