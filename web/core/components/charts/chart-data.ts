/** The definition of a time series chart, and functions that prepare and read its values. */
import type { ChartLine, ChartValue } from '../../../ui/Chart.tsx';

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

export const BINARY_STEPS = Array.from({ length: 30 }, (_, power) => 2 ** (20 + power));
/** The style of a reference line. */
export const LIMIT = { color: '--color-faint', dash: [5, 4] } as const;

const MIN_STEPS = 60;

/** Returns the index of the first step with data, but leaves at least `MIN_STEPS` steps to draw. */
export function firstShownStep(columns: readonly (readonly (number | null)[])[], steps: number): number {
  const first = Math.min(...columns.map((values) => firstKnown(values)));
  return Math.max(0, Math.min(first, steps - MIN_STEPS));
}

function firstKnown(values: readonly (number | null)[]): number {
  const first = values.findIndex((value) => value !== null);
  return first === -1 ? values.length : first;
}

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
