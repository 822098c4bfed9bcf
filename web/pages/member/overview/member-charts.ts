/** Builds the chart definitions for a member from its time series. */
import { MAX_MISSED_POLLS } from '~domain/freshness.ts';
import type { Series } from '~wire/series.ts';
import { formatLatency } from '~domain/member-status.ts';
import { formatBytes, formatCount, formatLoad, formatShare } from '../../../lib/units.ts';
import type { ChartLine, ChartValue } from '../../../ui/Chart.tsx';

export type ChartKey = 'load' | 'memory' | 'storage' | 'latency';

export type MemberChart = {
  key: ChartKey;
  title: string;
  lines: ChartLine[];
  /** The y-axis extends at least to this value. */
  atLeast: number;
  increments?: readonly number[];
  format(value: number): string;
  /** Notice about omitted lines. Null if all lines are shown. */
  note: string | null;
};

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
const BINARY_STEPS = Array.from({ length: 30 }, (_, power) => 2 ** (20 + power));
const LIMIT = { color: '--color-faint', dash: [5, 4] } as const;
const POOL_STYLES = [
  { color: '--color-chart-1' },
  { color: '--color-chart-2', dash: [9, 3] },
  { color: '--color-chart-3', dash: [3, 2] },
  { color: '--color-chart-4', dash: [9, 3, 2, 3] },
] as const;

const MIN_STEPS = 60;

/** Removes the leading steps without data, which occur when recording started recently. */
export function trimLeadingGap(series: Series): Series {
  const columns = columnsOf(series);
  const first = Math.min(...columns.map((values) => firstKnown(values)));
  const from = Math.max(0, Math.min(first, series.load.length - MIN_STEPS));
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

function firstKnown(values: readonly (number | null)[]): number {
  const first = values.findIndex((value) => value !== null);
  return first === -1 ? values.length : first;
}

/** Returns the start time of each step, in ms since the epoch. */
export const timesOf = ({ fromMs, stepMs, load }: Series): number[] =>
  load.map((_value, index) => fromMs + index * stepMs);

/**
 * Replaces runs of up to `maxGap` nulls with undefined, which the chart draws across. Leading nulls are not
 * replaced.
 */
export function bridgeGaps(values: readonly (number | null)[], maxGap: number): ChartValue[] {
  const bridges: ChartValue[] = [...values];
  let lastAt = -1;
  for (const [index, value] of values.entries()) {
    if (value === null) continue;
    const missing = index - lastAt - 1;
    if (lastAt >= 0 && missing > 0 && missing <= maxGap) bridges.fill(undefined, lastAt + 1, index);
    lastAt = index;
  }
  if (lastAt >= 0 && values.length - 1 - lastAt <= maxGap) bridges.fill(undefined, lastAt + 1);
  return bridges;
}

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

/** Whether the chart has any data other than reference lines. */
export const hasValues = ({ lines }: MemberChart): boolean =>
  lines.some(
    ({ values, color }) => color !== LIMIT.color && values.some((value) => typeof value === 'number'),
  );

/**
 * Formats the value of each line at index `at`, or the latest value if `at` is null. Missing values become a
 * dash.
 */
export function readingOf(
  { lines, format }: Pick<MemberChart, 'lines' | 'format'>,
  at: number | null,
): { label: string; text: string }[] {
  return lines.map(({ label, values }) => {
    const value = valueAt(values, at);
    return { label, text: value === null ? '–' : format(value) };
  });
}

/**
 * Returns the value at index `at`, or the latest value if `at` is null. In a gap that the chart draws across,
 * returns the previous sample. Returns null if there is no data.
 */
export function valueAt(values: readonly ChartValue[], at: number | null): number | null {
  if (at === null) return values.findLast((value) => typeof value === 'number') ?? null;
  const value = values[at];
  if (value !== undefined) return value;
  return values.slice(0, at).findLast((before) => before !== undefined) ?? null;
}
