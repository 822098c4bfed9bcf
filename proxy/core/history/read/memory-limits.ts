/** Adds an instance's memory limit to its stored usage. */

import { memoryConfigOf, memoryNeedOf } from '#core/domain/placement/memory.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { LimitPeriod } from '#core/wire/lead-up.ts';
import type { Fact, UsagePoint } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { readRow } from '../stored/read.ts';

/** `memoryLimits` are the limits during the step. They omit the time without one, or with an unknown one. */
export type LimitedUsagePoint = UsagePoint & { memoryLimits?: LimitPeriod[] };

/** The total in the metrics cannot serve as the limit, because it is the host's memory if there is none. */
function limitOf({ type, limits }: Instance, { memoryTotalBytes }: UsagePoint): number | null {
  if (limits === undefined) return null;
  if (limits.memory?.endsWith('%')) return limits.softMemory ? null : memoryTotalBytes;
  const need = memoryNeedOf({ type, expanded_config: memoryConfigOf({ limits }) }, null);
  return need?.basis === 'limit' ? need.bytes : null;
}

/** `facts` are the instance's records in the range of `points`. */
export function withMemoryLimits(points: readonly UsagePoint[], facts: readonly Fact[]): LimitedUsagePoint[] {
  const versions = facts
    .filter(({ value }) => value !== null)
    .toSorted((a, b) => a.fromMs - b.fromMs)
    .map((fact) => ({ fromMs: fact.fromMs, instance: readRow(InstanceFact, fact, []) }));
  return points.map((point) => {
    const memoryLimits = versions.flatMap(({ fromMs: sinceMs, instance }, index): LimitPeriod[] => {
      const fromMs = Math.max(sinceMs, point.atMs);
      const toMs = Math.min(versions[index + 1]?.fromMs ?? Infinity, point.atMs + point.stepMs);
      const bytes = instance === undefined || fromMs >= toMs ? null : limitOf(instance, point);
      return bytes === null ? [] : [{ fromMs, toMs, bytes }];
    });
    return memoryLimits.length === 0 ? point : { ...point, memoryLimits };
  });
}

/** Returns the limits of all points, oldest first, with equal neighbors joined. */
export function limitPeriodsOf(points: readonly LimitedUsagePoint[]): LimitPeriod[] {
  const periods: LimitPeriod[] = [];
  for (const next of points
    .flatMap(({ memoryLimits = [] }) => memoryLimits)
    .toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = periods.at(-1);
    if (last?.bytes === next.bytes && last.toMs >= next.fromMs) last.toMs = Math.max(last.toMs, next.toMs);
    else periods.push({ ...next });
  }
  return periods;
}
