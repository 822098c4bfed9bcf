import { isReadingFresh } from '~domain/freshness.ts';
import type { RingState, Rings } from '~wire/snapshot.ts';
import type { Vitals } from '~wire/vitals.ts';
import { loadPerThread, memoryShare, share } from '~domain/vitals.ts';
import { formatCount, formatLoad, formatShare } from '../../lib/units.ts';

/**
 * These values are also the on-screen labels, in priority order. `running` is the number of running
 * instances.
 */
export const NUMBER_KINDS = ['load', 'mem', 'disk', 'running'] as const;
export type NumberKind = (typeof NUMBER_KINDS)[number];

/**
 * `utilization` is a fraction of capacity and can exceed 1. It is null if the metric has no known capacity.
 */
export type WallNumber = { kind: NumberKind; value: string; part: number | null };

/** Returns the member's metrics, omitting unknown and stale ones. */
export function numbersOf(
  vitals: Vitals,
  { state, resources, pools, instances }: Rings,
  nowMs: number,
): WallNumber[] {
  const { load, fullestPool } = vitals;
  const memory = memoryShare(vitals);
  const numbers: WallNumber[] = [];
  const fresh = (atMs: number | null, ring: RingState): boolean =>
    atMs !== null && isReadingFresh(atMs, ring, nowMs);
  if (load !== null && fresh(vitals.stateAtMs, state)) {
    const value = load[0] < 10 ? formatLoad(load[0]) : load[0].toFixed(load[0] < 100 ? 1 : 0);
    numbers.push({ kind: 'load', value, part: loadPerThread(vitals) });
  }
  if (memory !== null && fresh(vitals.resourcesAtMs, resources)) {
    numbers.push({ kind: 'mem', value: formatShare(memory), part: memory });
  }
  if (fullestPool !== null && fresh(vitals.poolsAtMs, pools)) {
    const used = share(fullestPool.usedBytes, fullestPool.totalBytes);
    numbers.push({ kind: 'disk', value: formatShare(used), part: used });
  }
  if (vitals.instances !== null && fresh(instances.observedAtMs, instances)) {
    numbers.push({ kind: 'running', value: formatCount(vitals.instances.running), part: null });
  }
  return numbers;
}
