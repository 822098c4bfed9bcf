/** Member metrics at one time, in display units. A value is null if there is no recent sample. */

import {
  type FixedMetric,
  METRICS,
  fromStoredValue,
  isMetric,
  poolMetric,
} from '#core/domain/resources/metrics.ts';
import type { Sample } from '../store.ts';

export type Readings = {
  of(member: string, metric: FixedMetric): number | null;
  /** Returns the pool's used space in bytes. */
  pool(member: string, pool: string): number | null;
};

export function readingsOf(samples: readonly Sample[]): Readings {
  const means = new Map<string, number>();
  for (const { member, metric, count, sum } of samples) {
    if (count > 0 && isMetric(metric)) means.set(`${member} ${metric}`, fromStoredValue(metric, sum / count));
  }
  const read = (member: string, metric: string): number | null => means.get(`${member} ${metric}`) ?? null;
  return { of: read, pool: (member, pool) => read(member, poolMetric(pool)) };
}

export const roundOrNull = (value: number | null): number | null =>
  value === null ? null : Math.round(value);

export const roundToStored = (metric: FixedMetric, value: number | null): number | null => {
  if (value === null) return null;
  const { scale } = METRICS[metric];
  return scale > 1 ? Math.round(value * scale) / scale : Math.round(value);
};

/** Maximum age of a sample that is shown for a given time. It exceeds 15 min, the lowest stored resolution. */
export const MAX_SAMPLE_AGE_MS = 20 * 60_000;
