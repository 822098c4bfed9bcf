/** Derives the limits of an instance's usage from its configuration. */

import type { Instance } from '#core/wire/instance.ts';
import { memoryConfigOf, memoryNeedOf } from '../placement/memory.ts';

export type Configured = Pick<Instance, 'type' | 'limits' | 'cpuAllowance' | 'hasAllLimits'>;

/** A plain number in `limits.cpu` is a count. Anything else is a set of CPUs, such as `0-3,8`, or a VM's topology. */
function cpuCountOf(cpus: string): number | null {
  if (/^\d+$/.test(cpus)) return Number(cpus) || null;
  if (/^(?:(?:sockets|cores|threads)=\d+,?)+$/.test(cpus))
    return (cpus.match(/\d+/g) ?? []).reduce((product, each) => product * Number(each), 1) || null;
  if (!/^\d+(?:-\d+)?(?:,\d+(?:-\d+)?)*$/.test(cpus)) return null;
  const ranges = cpus.split(',').map((range) => range.split('-').map(Number));
  let [count, next] = [0, 0];
  // Ranges can overlap.
  for (const [first = 0, last = first] of ranges.toSorted(([a = 0], [b = 0]) => a - b)) {
    count += Math.max(0, last + 1 - Math.max(first, next));
    next = Math.max(next, last + 1);
  }
  return count || null;
}

/** Returns the cores of a hard allowance, such as `25ms/100ms`. A percentage is only a share under contention. */
function allowedCoresOf(allowance: string): number | null {
  const [, quotaMs, periodMs] = /^([1-9]\d*)(?:ms)?\/([1-9]\d*)(?:ms)?$/.exec(allowance) ?? [];
  return quotaMs === undefined ? null : Number(quotaMs) / Number(periodMs);
}

/** Without `hasAllLimits`, a missing allowance does not mean that there is none. */
export const isAllowanceUnknown = ({ type, cpuAllowance, hasAllLimits }: Configured): boolean =>
  type === 'container' && cpuAllowance === undefined && hasAllLimits !== true;

/** Whether a missing limit means the server's default for a VM, which is one CPU and 1 GiB. */
export const hasVmDefaults = ({ type, hasAllLimits }: Configured): boolean =>
  type === 'virtual-machine' && hasAllLimits === true;

/** Returns the most cores that the instance can keep busy. Null if it has no limit, or an unknown one. */
export function cpuLimitOf(instance: Configured): number | null {
  if (isAllowanceUnknown(instance)) return null;
  const { type, limits, cpuAllowance = '' } = instance;
  // A VM can inherit an allowance from a profile, and ignores it.
  const allowed = type === 'container' ? allowedCoresOf(cpuAllowance) : null;
  const known = [cpuCountOf(limits?.cpu ?? (hasVmDefaults(instance) ? '1' : '')), allowed].filter(
    (cores) => cores !== null,
  );
  return known.length === 0 ? null : Math.min(...known);
}

/** The total in the metrics cannot serve as the limit, because it is the host's memory if there is none. */
export function memoryLimitOf(instance: Configured, memoryTotalBytes: number | null): number | null {
  const { type, limits = {} } = instance;
  if (limits.memory?.endsWith('%')) return limits.softMemory ? null : memoryTotalBytes;
  const need = memoryNeedOf({ type, expanded_config: memoryConfigOf({ limits }) }, null);
  return need?.basis === 'limit' || hasVmDefaults(instance) ? (need?.bytes ?? null) : null;
}

/** A VM ignores `limits.processes`. */
export function processLimitOf({ type, limits }: Configured): number | null {
  const limit = Number(limits?.processes);
  return type === 'container' && Number.isSafeInteger(limit) && limit > 0 ? limit : null;
}
