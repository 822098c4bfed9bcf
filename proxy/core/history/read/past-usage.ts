/** Converts stored instance usage to API responses. */

import { instanceKey } from '../../domain/instances/instance-events.ts';
import { compareInstances } from '../../domain/instances/instance.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../domain/time.ts';
import type { InstanceSeries, InstanceUsageResponse } from '../../wire/instance-usage.ts';
import type { SeriesRange } from '../../wire/series.ts';
import type { UsagePoint } from '../store.ts';
import { coveringSteps, meansOf } from './steps.ts';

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
  // A coarser step at the start can hold most of the range, so it is included.
  const fromMs = atMs - lengthMs + (stepMs === finestMs ? stepMs : 0);
  const steps = coveringSteps({ fromMs, toMs: atMs + 1 }, stepMs);
  return {
    nowMs: atMs,
    stepMs,
    fromMs: steps.fromMs,
    cpuCores: meansOf(steps, points, ({ cpuCores }) => cpuCores, 3),
    memoryBytes: meansOf(steps, points, ({ memoryBytes }) => memoryBytes, 0),
  };
}
