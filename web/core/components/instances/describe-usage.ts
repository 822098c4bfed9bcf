/** Words an instance's usage beside its limits. */

import { type LimitedFigure, figuresAtLimit, limitedAmountsOf } from '~domain/resources/at-limit.ts';
import { cpuLimitOf, memoryLimitOf, processLimitOf } from '~domain/resources/instance-limits.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import { type SeriesName, USAGE_SERIES } from '~wire/usage-series.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';

const LIMITED: Partial<Record<SeriesName, LimitedFigure>> = {
  cpuCores: 'cpu',
  memoryBytes: 'memory',
  processes: 'processes',
};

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
  if (name === 'memoryBytes' && instance.type === 'container' && instance.limits?.softMemory)
    return `${text}, a soft limit`;
  const isReached = figuresAtLimit(limitedAmountsOf(instance, usage)).some(
    (figure) => figure === LIMITED[name],
  );
  return isReached ? `${text}, at its limit` : text;
}
