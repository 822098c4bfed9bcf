/** Adds an instance's memory limit to its stored usage. */

import { memoryConfigOf, memoryNeedOf } from '../../domain/placement/memory.ts';
import type { Instance } from '../../wire/instance.ts';
import type { Fact, UsagePoint } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { readRow } from '../stored/read.ts';

/** `memoryLimitBytes` is the limit at the end of the step. It is omitted if there was none, or it is unknown. */
export type LimitedUsagePoint = UsagePoint & { memoryLimitBytes?: number };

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
    const instance = versions.findLast(({ fromMs }) => fromMs < point.atMs + point.stepMs)?.instance;
    const memoryLimitBytes = instance === undefined ? null : limitOf(instance, point);
    return memoryLimitBytes === null ? point : { ...point, memoryLimitBytes };
  });
}
