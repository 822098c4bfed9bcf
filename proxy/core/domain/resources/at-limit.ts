/** Decides which of an instance's figures are at their limit. */

import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import { MINUTE_MS } from '../time.ts';
import { type Configured, cpuLimitOf, memoryLimitOf, processLimitOf } from './instance-limits.ts';

export const LIMITED_FIGURES = ['cpu', 'memory', 'processes'] as const;
export type LimitedFigure = (typeof LIMITED_FIGURES)[number];

/** `amount` is null if it is unknown, and `limit` if there is none that the instance can reach. */
export type LimitedAmounts = Record<LimitedFigure, { amount: number | null; limit: number | null }>;

/** The shares of a limit that count as reaching it. */
const SHARES: Readonly<Record<LimitedFigure, { min: number; max: number }>> = {
  // A rate wavers, because the server caches its metrics. A far higher one is from before the limit was set.
  cpu: { min: 0.9, max: 1.5 },
  memory: { min: 0.95, max: Infinity },
  processes: { min: 0.95, max: Infinity },
};

const isAtLimit = (figure: LimitedFigure, amount: number, limit: number): boolean =>
  amount >= limit * SHARES[figure].min && amount <= limit * SHARES[figure].max;

export const figuresAtLimit = (amounts: LimitedAmounts): LimitedFigure[] =>
  LIMITED_FIGURES.filter((figure) => {
    const { amount, limit } = amounts[figure];
    return amount !== null && limit !== null && isAtLimit(figure, amount, limit);
  });

/** Returns for how long a stored step is known to have been at a limit. A peak is the reading of one minute. */
export function timeAtLimitMs(
  figure: LimitedFigure,
  { mean, peak, ranMs }: { mean: number; peak: number; ranMs: number },
  limit: number,
): number {
  if (isAtLimit(figure, mean, limit)) return ranMs;
  return isAtLimit(figure, peak, limit) ? MINUTE_MS : 0;
}

/** Whether both configurations give the figure the same limit. */
export function haveSameLimit(figure: LimitedFigure, a: Configured, b: Configured): boolean {
  if (figure === 'cpu') return cpuLimitOf(a) === cpuLimitOf(b);
  if (figure === 'processes') return processLimitOf(a) === processLimitOf(b);
  // A percentage is known only from a reading.
  const sizeOf = (each: Configured) => memoryLimitOf(each, null) ?? each.limits?.memory;
  return sizeOf(a) === sizeOf(b) && a.limits?.softMemory === b.limits?.softMemory;
}

type Reading = Pick<InstanceUsage, 'cpuCores' | 'memoryBytes' | 'memoryTotalBytes' | 'processes'>;

function reachableMemoryOf(instance: Configured, { memoryTotalBytes, processes }: Reading): number | null {
  const limit = memoryLimitOf(instance, memoryTotalBytes);
  if (instance.type === 'container') return instance.limits?.softMemory ? null : limit;
  // Only an agent reports processes. Without one, the figure is what QEMU holds, which includes the guest's caches.
  if (limit === null || processes === undefined) return null;
  // The guest's kernel keeps a part of the limit for itself.
  return memoryTotalBytes ?? limit;
}

/** Pairs a live or stored reading with the limits of the instance's configuration. */
export const limitedAmountsOf = (instance: Configured, reading: Reading): LimitedAmounts => ({
  cpu: { amount: reading.cpuCores, limit: cpuLimitOf(instance) },
  memory: { amount: reading.memoryBytes, limit: reachableMemoryOf(instance, reading) },
  processes: { amount: reading.processes ?? null, limit: processLimitOf(instance) },
});
