/** Words an instance's usage beside its limits. */

import { cpuLimitOf, memoryLimitOf, processLimitOf } from '~domain/resources/instance-limits.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import { type SeriesName, USAGE_SERIES } from '~wire/usage-series.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';

/**
 * The shares of a limit that count as reaching it. A rate can be slightly too high, because the server caches its
 * metrics. A value far above the limit was measured before the limit was set.
 */
const AT_LIMIT = { min: 0.95, max: 1.15 };

const isAt = (value: number, limit: number): boolean =>
  value >= limit * AT_LIMIT.min && value <= limit * AT_LIMIT.max;

function isMemoryAtLimit(value: number, limit: number, { type }: Instance, usage: InstanceUsage): boolean {
  if (type === 'container') return isAt(value, limit);
  // Only an agent reports processes. Without one, the figure is what QEMU holds, which includes the guest's caches.
  const hasAgent = usage.processes !== undefined;
  // The guest's kernel keeps a part of the limit for itself.
  return hasAgent && isAt(value, usage.memoryTotalBytes ?? limit);
}

function limitOf(name: SeriesName, instance: Instance, usage: InstanceUsage): number | null {
  if (name === 'cpuCores') return cpuLimitOf(instance);
  if (name === 'memoryBytes') return memoryLimitOf(instance, usage.memoryTotalBytes);
  return name === 'processes' ? processLimitOf(instance) : null;
}

/** Returns a phrase such as `49% of 50%, at its limit`, or null if the value is unknown. */
export function describeUsage(name: SeriesName, instance: Instance, usage: InstanceUsage): string | null {
  const [{ unit }, value, limit] = [USAGE_SERIES[name], usage[name] ?? null, limitOf(name, instance, usage)];
  if (value === null) return null;
  if (limit === null) return formatUsage(unit, value);
  const text = `${formatUsage(unit, value)} of ${formatUsage(unit, limit)}`;
  const isMemory = name === 'memoryBytes';
  if (isMemory && instance.type === 'container' && instance.limits?.softMemory)
    return `${text}, a soft limit`;
  const isReached = isMemory ? isMemoryAtLimit(value, limit, instance, usage) : isAt(value, limit);
  return isReached ? `${text}, at its limit` : text;
}
