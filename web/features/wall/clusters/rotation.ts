/**
 * Chooses the cluster to show on a rotating wall. The choice depends on the clock, so all screens stay in
 * sync.
 */

import { CLUSTER_RANK, isUnhandled, seriousnessOf } from '~domain/verdict/attention.ts';
import type { WallSummary } from '../wall-summary.ts';

/** `progress` is the elapsed share of the period, from 0 to 1. */
export type RotationSlot = { cluster: WallSummary; next: WallSummary; progress: number };

/** A cluster that has just become more urgent overrides the rotation until `untilMs`. */
export type Interruption = { key: string; untilMs: number };

/** How urgent a cluster is, or 0 if it has no problem that needs somebody. */
const urgencyOf = ({ reported: { problems = [] } }: WallSummary): number =>
  Math.max(0, ...problems.filter(isUnhandled).map((each) => CLUSTER_RANK[seriousnessOf(each)]));

/**
 * Takes the clusters in the order of attention, and returns those that need somebody, or all if none does. While the
 * first one is critical or unreachable, it shares the screen only with others that are.
 */
export function rotatingClusters(clusters: readonly WallSummary[]): readonly WallSummary[] {
  const urgent = clusters.filter((each) => urgencyOf(each) > 0);
  const [first] = urgent;
  if (first === undefined) return clusters;
  const isCritical = (cluster: WallSummary): boolean => urgencyOf(cluster) === CLUSTER_RANK.critical;
  return isCritical(first) ? urgent.filter(isCritical) : urgent;
}

/** Returns null if there are no clusters. */
export function slotAt(
  clusters: readonly WallSummary[],
  periodMs: number,
  nowMs: number,
  interruption: Interruption | null,
): RotationSlot | null {
  const candidates = rotatingClusters(clusters);
  const clusterAt = (slot: number): WallSummary | undefined => candidates[slot % candidates.length];
  const slot = Math.floor(nowMs / periodMs);
  const interrupter =
    interruption !== null && nowMs < interruption.untilMs
      ? candidates.find(({ key }) => key === interruption.key)
      : undefined;
  const cluster = interrupter ?? clusterAt(slot);
  const next = clusterAt(slot + 1);
  if (cluster === undefined || next === undefined) return null;
  const remainingMs =
    interrupter === undefined || interruption === null
      ? periodMs - (nowMs % periodMs)
      : interruption.untilMs - nowMs;
  return { cluster, next, progress: Math.min(1, Math.max(0, 1 - remainingMs / periodMs)) };
}

/** Returns the first cluster of the rotation that has become more urgent. A new cluster was not urgent before. */
export function findInterruptingCluster(
  before: readonly WallSummary[],
  clusters: readonly WallSummary[],
): WallSummary | null {
  const urgencies = new Map(before.map((each) => [each.key, urgencyOf(each)]));
  return rotatingClusters(clusters).find((each) => urgencyOf(each) > (urgencies.get(each.key) ?? 0)) ?? null;
}
