/**
 * Chooses the cluster to show on a rotating wall. The choice depends on the clock, so all screens stay in
 * sync.
 */

import { LEVEL_RANK } from '~domain/problems/record.ts';
import type { Level } from '~wire/verdict.ts';
import { compareNatural } from '../../../lib/text/natural.ts';
import type { WallSummary } from '../wall-summary.ts';

/** `progress` is the elapsed share of the period, from 0 to 1. */
export type RotationSlot = { cluster: WallSummary; next: WallSummary; progress: number };

/** A cluster that has just become one of the worst overrides the rotation until `untilMs`. */
export type Interruption = { key: string; untilMs: number };

/**
 * Returns the clusters that share the worst level, sorted by name. If all are healthy, that is all of them.
 * Degraded clusters share the rotation with those that have no data, so that neither hides the other.
 */
export function rotatingClusters(clusters: readonly WallSummary[]): WallSummary[] {
  const rankOf = ({ reported: { level } }: WallSummary): number =>
    LEVEL_RANK[level === 'unknown' ? 'degraded' : level];
  const worst = Math.max(...clusters.map(rankOf));
  return clusters
    .filter((cluster) => rankOf(cluster) === worst)
    .toSorted((a, b) => compareNatural(a.name, b.name));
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

type Levels = ReadonlyMap<string, Level>;

export const levelsOf = (clusters: readonly WallSummary[]): Levels =>
  new Map(clusters.map(({ key, reported }) => [key, reported.level]));

/**
 * Returns the first cluster, by name, that got worse since `before` and is now among the worst. A new cluster
 * is treated as previously healthy.
 */
export function findInterruptingCluster(
  before: Levels,
  clusters: readonly WallSummary[],
): WallSummary | null {
  return (
    rotatingClusters(clusters).find(
      ({ key, reported }) => LEVEL_RANK[reported.level] > LEVEL_RANK[before.get(key) ?? 'ok'],
    ) ?? null
  );
}
