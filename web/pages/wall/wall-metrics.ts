import { isReadingFresh } from '~domain/freshness.ts';
import { memoryLimits, poolLimits } from '~domain/resources/thresholds.ts';
import type { SlowPollState, SnapshotFrame } from '~wire/snapshot.ts';
import type { MemberMetrics } from '~wire/member-metrics.ts';
import { loadPerThread, memoryShare, share } from '~domain/resources/usage.ts';
import { formatLoad, formatShare } from '../../lib/units.ts';

/** These values are also the on-screen labels. */
export const WALL_METRIC_KINDS = ['load', 'mem', 'disk'] as const;
export type WallMetricKind = (typeof WALL_METRIC_KINDS)[number];

/**
 * `utilization` is a fraction of capacity and can exceed 1. It is null if the metric has no known capacity.
 */
export type WallMetric = {
  kind: WallMetricKind;
  value: string;
  utilization: number | null;
  /** The utilization from which the metric is highlighted. */
  limit?: number;
};

const LOAD_LIMIT = 0.9;

/** Returns the member's metrics, omitting unknown and stale ones. */
export function wallMetrics(
  vitals: MemberMetrics,
  frame: Pick<SnapshotFrame, 'rings' | 'thresholds'>,
  nowMs: number,
): WallMetric[] {
  const { state, resources, pools } = frame.rings;
  const { load, fullestPool } = vitals;
  const memory = memoryShare(vitals);
  const metrics: WallMetric[] = [];
  const fresh = (atMs: number | null, ring: SlowPollState): boolean =>
    atMs !== null && isReadingFresh(atMs, ring, nowMs);
  if (load !== null && fresh(vitals.stateAtMs, state)) {
    const value = load[0] < 10 ? formatLoad(load[0]) : load[0].toFixed(load[0] < 100 ? 1 : 0);
    metrics.push({ kind: 'load', value, utilization: loadPerThread(vitals), limit: LOAD_LIMIT });
  }
  if (memory !== null && fresh(vitals.resourcesAtMs, resources)) {
    const limit = memoryLimits(frame).notice;
    metrics.push({ kind: 'mem', value: formatShare(memory), utilization: memory, limit });
  }
  if (fullestPool !== null && fresh(vitals.poolsAtMs, pools)) {
    const used = share(fullestPool.usedBytes, fullestPool.totalBytes);
    const limit = poolLimits(frame, fullestPool.name).notice;
    metrics.push({ kind: 'disk', value: formatShare(used), utilization: used, limit });
  }
  return metrics;
}
