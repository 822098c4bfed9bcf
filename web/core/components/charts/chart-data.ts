/** The definition of a time series chart, and functions that prepare and read its values. */

import { MAX_MISSED_POLLS } from '~domain/freshness.ts';
import type { ChartLine, ChartMark, ChartValue } from '#web/ui/Chart.tsx';

export type ChartData = {
  title: string;
  lines: ChartLine[];
  /** The y-axis extends at least to this value. */
  atLeast: number;
  increments?: readonly number[];
  format(value: number): string;
  /** Notice about omitted lines. Null if all lines are shown. */
  note: string | null;
};

export type LabeledMark = ChartMark & { label: string };

export const BINARY_STEPS = Array.from({ length: 40 }, (_, power) => 2 ** (10 + power));
/** The lines of one chart differ in their dashes too, so that color is never the only cue. */
export const LINE_STYLES: readonly Pick<ChartLine, 'color' | 'dash'>[] = [
  { color: '--color-chart-1' },
  { color: '--color-chart-2', dash: [9, 3] },
  { color: '--color-chart-3', dash: [3, 2] },
  { color: '--color-chart-4', dash: [9, 3, 2, 3] },
];
/** The style of a reference line. */
export const LIMIT = { color: '--color-faint', dash: [5, 4] } as const;

type Column = readonly (number | null)[];

/** `lineOf` places a column on the axis. `everyMs` is the interval at which its values are read. */
type TimeAxis = { timesMs: number[]; lineOf(values: Column, everyMs?: number): ChartValue[] };

/**
 * The axis starts at the first step with data, so that a short history fills it. It has an empty point after
 * the start of each outage, because an outage can be shorter than a step.
 */
export function timeAxisOf(
  { fromMs, stepMs }: { fromMs: number; stepMs: number },
  columns: readonly Column[],
  outagesMs: readonly number[],
): TimeAxis {
  const steps = [...(columns[0] ?? []).keys()];
  const first = steps.findIndex((step) => columns.some((values) => typeof values[step] === 'number'));
  const breaks = new Map(outagesMs.map((atMs) => [Math.floor((atMs - fromMs) / stepMs), atMs]));
  const points = steps.slice(Math.max(0, Math.min(first, steps.length - 2))).flatMap((step) => {
    const [atMs, breakMs] = [fromMs + step * stepMs, breaks.get(step)];
    return [
      { atMs, step },
      ...(breakMs === undefined ? [] : [{ atMs: Math.max(breakMs, atMs + 1), step: null }]),
    ];
  });
  return {
    timesMs: points.map(({ atMs }) => atMs),
    lineOf(values, everyMs = 0) {
      const line: ChartValue[] = points.map(({ step }) => (step === null ? null : (values[step] ?? null)));
      // The line continues across missing samples until the last one would count as stale.
      const maxGap = Math.ceil((MAX_MISSED_POLLS * everyMs) / stepMs) - 1;
      let last = -Infinity;
      for (const [index, point] of [...points, undefined].entries()) {
        if (point?.step === null) last = -Infinity;
        if (line[index] === null) continue;
        if (index - last - 1 <= maxGap) line.fill(undefined, last + 1, index);
        last = index;
      }
      return line;
    },
  };
}

/** Names the marks from the point at `index` until the next one. It is empty if there are none. */
export function describeMarks(
  marks: readonly LabeledMark[],
  timesMs: readonly number[],
  index: number,
): string {
  const [startMs = Infinity, endMs = Infinity] = timesMs.slice(index, index + 2);
  return marks
    .filter(({ fromMs, toMs }) => fromMs < endMs && (fromMs >= startMs || toMs > startMs))
    .map(({ label }) => label)
    .join('; ');
}

/** Whether the chart has any data other than reference lines. */
export const hasValues = ({ lines }: ChartData): boolean =>
  lines.some(
    ({ values, color }) => color !== LIMIT.color && values.some((value) => typeof value === 'number'),
  );

/**
 * Formats the value of each line at index `at`, or the latest value if `at` is null. Missing values become a
 * dash.
 */
export function readingOf(
  { lines, format }: Pick<ChartData, 'lines' | 'format'>,
  at: number | null,
): { label: string; text: string }[] {
  return lines.map(({ label, values, latest }) => {
    const value = at === null && latest !== undefined ? latest : valueAt(values, at);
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
