/** The steps of a breakdown, and the share of each step that periods of time cover. */

import { lengthOfRange } from '#core/domain/chart-range.ts';
import type { Steps } from '#core/history/store.ts';
import type { ChartRange } from '#core/wire/series.ts';

export type Column = (number | null)[];
export type Period = { fromMs: number; toMs: number };

/** The last step contains `atMs`. */
export function breakdownSteps(range: ChartRange, stepMs: number, atMs: number): Steps {
  const lengthMs = Math.ceil(lengthOfRange(range) / stepMs) * stepMs;
  const toMs = (Math.floor(atMs / stepMs) + 1) * stepMs;
  return { fromMs: toMs - lengthMs, toMs, stepMs };
}

export const filled = <T>({ fromMs, toMs, stepMs }: Steps, value: T): T[] =>
  Array<T>((toMs - fromMs) / stepMs).fill(value);

/** Returns how long the periods last in each step that they touch, by its index. They must not overlap. */
export function durationsOf(
  { fromMs, toMs, stepMs }: Steps,
  periods: readonly Period[],
): Map<number, number> {
  const durations = new Map<number, number>();
  for (const period of periods) {
    const endMs = Math.min(period.toMs, toMs);
    for (let atMs = Math.max(period.fromMs, fromMs); atMs < endMs;) {
      const step = Math.floor((atMs - fromMs) / stepMs);
      const nextMs = Math.min(endMs, fromMs + (step + 1) * stepMs);
      durations.set(step, (durations.get(step) ?? 0) + nextMs - atMs);
      atMs = nextMs;
    }
  }
  return durations;
}

export function addAt(column: Column, step: number, value: number): void {
  column[step] = (column[step] ?? 0) + value;
}

export const rounded = (column: Column, digits = 0): Column =>
  column.map((value) => (value === null ? null : Math.round(value * 10 ** digits) / 10 ** digits));
