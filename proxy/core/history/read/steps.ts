/** Places samples on a time axis. */

import type { Steps } from '../store.ts';

/** Widens a range to whole steps. */
export const coveringSteps = ({ fromMs, toMs }: Omit<Steps, 'stepMs'>, stepMs: number): Steps => ({
  fromMs: Math.floor(fromMs / stepMs) * stepMs,
  toMs: Math.ceil(toMs / stepMs) * stepMs,
  stepMs,
});

/** Returns the mean of each step, weighted by time. A step without a value is null. */
export function meansOf<T extends { atMs: number; stepMs: number }>(
  { fromMs, toMs, stepMs }: Steps,
  points: readonly T[],
  valueOf: (point: T) => number | null,
  digits: number,
): (number | null)[] {
  const byStep = Map.groupBy(points, ({ atMs }) => Math.floor((atMs - fromMs) / stepMs));
  return Array.from({ length: (toMs - fromMs) / stepMs }, (_, index) => {
    let [sum, weight] = [0, 0];
    for (const point of byStep.get(index) ?? []) {
      const value = valueOf(point);
      if (value === null) continue;
      sum += value * point.stepMs;
      weight += point.stepMs;
    }
    return weight === 0 ? null : Number((sum / weight).toFixed(digits));
  });
}

/**
 * Returns the point with the highest peak in each step. `peakOf` is null for a point whose peak is unknown, and then so
 * is that of its step.
 */
export function peaksOf<T extends { atMs: number }>(
  { fromMs, toMs, stepMs }: Steps,
  points: readonly T[],
  peakOf: (point: T) => number | null,
): (T | null)[] {
  const byStep = Map.groupBy(points, ({ atMs }) => Math.floor((atMs - fromMs) / stepMs));
  return Array.from({ length: (toMs - fromMs) / stepMs }, (_, index) => {
    const own = byStep.get(index) ?? [];
    const peaks = own.map(peakOf).filter((peak) => peak !== null);
    return peaks.length < own.length ? null : (own[peaks.indexOf(Math.max(...peaks))] ?? null);
  });
}
