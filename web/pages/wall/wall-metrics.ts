import { isReadingFresh } from '~domain/freshness.ts';
import type { SlowPollState, SlowPolls } from '~wire/snapshot.ts';
import type { MemberMetrics } from '~wire/member-metrics.ts';
import { loadPerThread, memoryShare, share } from '~domain/usage.ts';
import { formatCount, formatLoad, formatShare } from '../../lib/units.ts';

/**
 * These values are also the on-screen labels, in priority order. `running` is the number of running
 * instances.
 */
export const WALL_METRIC_KINDS = ['load', 'mem', 'disk', 'running'] as const;
export type WallMetricKind = (typeof WALL_METRIC_KINDS)[number];

/**
 * `utilization` is a fraction of capacity and can exceed 1. It is null if the metric has no known capacity.
 */
export type WallMetric = { kind: WallMetricKind; value: string; utilization: number | null };

/** Returns the member's metrics, omitting unknown and stale ones. */
export function wallMetrics(
  vitals: MemberMetrics,
  { state, resources, pools, instances }: SlowPolls,
  nowMs: number,
): WallMetric[] {
  const { load, fullestPool } = vitals;
  const memory = memoryShare(vitals);
  const metrics: WallMetric[] = [];
  const fresh = (atMs: number | null, ring: SlowPollState): boolean =>
    atMs !== null && isReadingFresh(atMs, ring, nowMs);
  if (load !== null && fresh(vitals.stateAtMs, state)) {
    const value = load[0] < 10 ? formatLoad(load[0]) : load[0].toFixed(load[0] < 100 ? 1 : 0);
    metrics.push({ kind: 'load', value, utilization: loadPerThread(vitals) });
  }
  if (memory !== null && fresh(vitals.resourcesAtMs, resources)) {
    metrics.push({ kind: 'mem', value: formatShare(memory), utilization: memory });
  }
  if (fullestPool !== null && fresh(vitals.poolsAtMs, pools)) {
    const used = share(fullestPool.usedBytes, fullestPool.totalBytes);
    metrics.push({ kind: 'disk', value: formatShare(used), utilization: used });
  }
  if (vitals.instances !== null && !vitals.instances.unknown && fresh(instances.observedAtMs, instances)) {
    metrics.push({ kind: 'running', value: formatCount(vitals.instances.running), utilization: null });
  }
  return metrics;
}
