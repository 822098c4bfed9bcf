/** The steps of a breakdown, and the share of each step that periods of time cover. */

import { lengthOfRange } from '#core/domain/chart-range.ts';
import type { Steps } from '#core/history/store.ts';
import type { ChartRange } from '#core/wire/series.ts';

export type Column = (number | null)[];
export type Period = { fromMs: number; toMs: number };

/** The values of consecutive steps from `firstStep` on. Most instances of a long range exist for only a few steps. */
export type StepValues = { firstStep: number; values: number[] };

/** The last step contains `atMs`. */
export function breakdownSteps(range: ChartRange, stepMs: number, atMs: number): Steps {
  const lengthMs = Math.ceil(lengthOfRange(range) / stepMs) * stepMs;
  const toMs = (Math.floor(atMs / stepMs) + 1) * stepMs;
  return { fromMs: toMs - lengthMs, toMs, stepMs };
}

export const filled = <T>({ fromMs, toMs, stepMs }: Steps, value: T): T[] =>
  Array<T>((toMs - fromMs) / stepMs).fill(value);

export const stepAt = ({ fromMs, stepMs }: Steps, atMs: number): number =>
  Math.floor((atMs - fromMs) / stepMs);

export const startOfStep = ({ fromMs, stepMs }: Steps, step: number): number => fromMs + step * stepMs;

/** Returns 0 for a step outside of the values. */
export const valueAt = ({ firstStep, values }: StepValues, step: number): number =>
  step < firstStep ? 0 : (values[step - firstStep] ?? 0);

export function forEachStep(
  { firstStep, values }: StepValues,
  visit: (value: number, step: number) => void,
): void {
  for (let index = 0; index < values.length; index += 1) visit(values[index] ?? 0, firstStep + index);
}

/** Returns for how long the periods last in each step. Periods that overlap count twice. */
export function durationsIn(steps: Steps, periods: readonly Period[]): StepValues {
  let [startMs, endMs] = [steps.toMs, steps.fromMs];
  for (const { fromMs, toMs } of periods)
    [startMs, endMs] = [Math.min(startMs, fromMs), Math.max(endMs, toMs)];
  const firstStep = Math.max(0, stepAt(steps, startMs));
  const lastStep = stepAt(steps, Math.min(endMs, steps.toMs) - 1);
  const values = Array<number>(Math.max(0, lastStep + 1 - firstStep)).fill(0);
  for (const { fromMs, toMs } of periods)
    for (let step = Math.max(0, stepAt(steps, fromMs)); step <= lastStep; step += 1) {
      const stepFromMs = startOfStep(steps, step);
      const ms = Math.min(toMs, stepFromMs + steps.stepMs) - Math.max(fromMs, stepFromMs);
      if (ms <= 0) break;
      values[step - firstStep] = (values[step - firstStep] ?? 0) + ms;
    }
  return { firstStep, values };
}

export function addAt(column: Column, step: number, value: number): void {
  column[step] = (column[step] ?? 0) + value;
}

export const roundTo = (value: number, digits: number): number =>
  Math.round(value * 10 ** digits) / 10 ** digits;

export const rounded = (column: Column, digits = 0): Column =>
  column.map((value) => (value === null ? null : roundTo(value, digits)));
