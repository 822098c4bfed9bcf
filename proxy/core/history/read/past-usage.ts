/** Converts stored instance usage to API responses. */

import { instanceKey } from '../../domain/instances/instance-events.ts';
import { compareInstances } from '../../domain/instances/instance.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../domain/time.ts';
import type { InstanceSeries, InstanceUsageResponse } from '../../wire/instance-usage.ts';
import type { SeriesRange } from '../../wire/series.ts';
import type { UsagePoint } from '../store.ts';

export const INSTANCE_RANGES = {
  hour: { lengthMs: HOUR_MS, stepMs: MINUTE_MS },
  day: { lengthMs: DAY_MS, stepMs: 5 * MINUTE_MS },
  week: { lengthMs: 7 * DAY_MS, stepMs: HOUR_MS },
  month: { lengthMs: 30 * DAY_MS, stepMs: HOUR_MS },
} as const satisfies Record<SeriesRange, { lengthMs: number; stepMs: number }>;

/** `points` are those of one step. An instance that moved during the step is listed with its later member. */
export function usageResponseOf(points: readonly UsagePoint[]): InstanceUsageResponse {
  const byInstance = new Map(points.map((point) => [instanceKey(point), point]));
  const value = Array.from(byInstance.values(), ({ atMs, stepMs: _step, ...usage }) => ({
    ...usage,
    observedAtMs: atMs,
  })).toSorted(compareInstances);
  const observedAtMs = value[0]?.observedAtMs ?? null;
  const status = observedAtMs === null ? 'pending' : 'ok';
  return {
    part: { status, failure: null, observedAtMs, failingSinceMs: null },
    value: observedAtMs === null ? null : value,
  };
}

/** Uses a coarser step than the range's own if that is all that is still stored. */
export function instanceSeriesOf(
  range: SeriesRange,
  atMs: number,
  points: readonly UsagePoint[],
): InstanceSeries {
  const { lengthMs, stepMs: finestMs } = INSTANCE_RANGES[range];
  const stepMs = points.reduce((max, point) => Math.max(max, point.stepMs), finestMs);
  const fromMs = (Math.floor(atMs / stepMs) + 1) * stepMs - lengthMs;
  const byStep = Map.groupBy(points, (point) => Math.floor((point.atMs - fromMs) / stepMs));
  const column = (field: 'cpuCores' | 'memoryBytes', digits: number): (number | null)[] =>
    Array.from({ length: lengthMs / stepMs }, (_, index) => {
      let [sum, weight] = [0, 0];
      for (const point of byStep.get(index) ?? []) {
        const value = point[field];
        if (value === null) continue;
        sum += value * point.stepMs;
        weight += point.stepMs;
      }
      return weight === 0 ? null : Number((sum / weight).toFixed(digits));
    });
  return {
    nowMs: atMs,
    stepMs,
    fromMs,
    cpuCores: column('cpuCores', 3),
    memoryBytes: column('memoryBytes', 0),
  };
}
