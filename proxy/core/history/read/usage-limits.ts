/** Adds an instance's CPU, memory and process limits to its stored usage. */

import { cpuLimitOf, memoryLimitOf, processLimitOf } from '#core/domain/resources/instance-limits.ts';
import type { InstanceSeries } from '#core/wire/instance-usage.ts';
import type { LimitPeriod } from '#core/wire/lead-up.ts';
import type { Fact, UsagePoint } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { readRow } from '../stored/read.ts';

/** The limits omit the time without one, or with an unknown one. */
export type LimitedUsagePoint = UsagePoint & {
  memoryLimits?: LimitPeriod[];
  /** The lowest during the step. */
  cpuLimitCores?: number;
  /** The lowest during the step. */
  processLimit?: number;
};

/** `facts` are the instance's records in the range of `points`. */
export function withLimits(points: readonly UsagePoint[], facts: readonly Fact[]): LimitedUsagePoint[] {
  const versions = facts
    .filter(({ value }) => value !== null)
    .toSorted((a, b) => a.fromMs - b.fromMs)
    .map((fact) => ({ fromMs: fact.fromMs, instance: readRow(InstanceFact, fact, []) }));
  return points.map((point) => {
    const periods = versions.flatMap(({ fromMs: sinceMs, instance }, index) => {
      const fromMs = Math.max(sinceMs, point.atMs);
      const toMs = Math.min(versions[index + 1]?.fromMs ?? Infinity, point.atMs + point.stepMs);
      return instance === undefined || fromMs >= toMs ? [] : [{ fromMs, toMs, instance }];
    });
    const memoryLimits = periods.flatMap(({ fromMs, toMs, instance }): LimitPeriod[] => {
      const bytes = memoryLimitOf(instance, point.memoryTotalBytes);
      return bytes === null ? [] : [{ fromMs, toMs, bytes }];
    });
    const cpuLimits = periods.flatMap(({ instance }) => cpuLimitOf(instance) ?? []);
    const processLimits = periods.flatMap(({ instance }) => processLimitOf(instance) ?? []);
    return {
      ...point,
      ...(memoryLimits.length > 0 && { memoryLimits }),
      ...(cpuLimits.length > 0 && { cpuLimitCores: Math.min(...cpuLimits) }),
      ...(processLimits.length > 0 && { processLimit: Math.min(...processLimits) }),
    };
  });
}

/** Returns the limits at the end of the range, which can be higher than the lowest of its last step. */
export function findLatestLimits(
  points: readonly UsagePoint[],
  facts: readonly Fact[],
): Pick<InstanceSeries, 'latestLimits'> {
  const newest = facts
    .filter(({ value }) => value !== null)
    .toSorted((a, b) => a.fromMs - b.fromMs)
    .at(-1);
  const instance = newest && readRow(InstanceFact, newest, []);
  if (instance === undefined) return {};
  const totalBytes = points.toSorted((a, b) => a.atMs - b.atMs).at(-1)?.memoryTotalBytes ?? null;
  return {
    latestLimits: {
      cpuCores: cpuLimitOf(instance),
      memoryBytes: memoryLimitOf(instance, totalBytes),
      processes: processLimitOf(instance),
    },
  };
}

/** Returns the memory limits of all points, oldest first, with equal neighbors joined. */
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
