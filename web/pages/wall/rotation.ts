/**
 * Chooses the cluster to show on a rotating wall. The choice depends on the clock, so all screens stay in
 * sync.
 */
import { LEVEL_RANK } from '~domain/assess.ts';
import type { Level } from '~wire/verdict.ts';
import { compareNatural } from '../../lib/natural.ts';
import type { WallSummary } from './wall-summary.ts';

/** `progress` is the elapsed share of the period, from 0 to 1. */
export type Turn = { cluster: WallSummary; next: WallSummary; shown: number };

/** A cluster that has just become one of the worst overrides the rotation until `untilMs`. */
export type Interruption = { key: string; untilMs: number };

/**
 * Returns the clusters that share the worst level, sorted by name. If all are healthy, that is all of them.
 */
export function takingTurns(clusters: readonly WallSummary[]): WallSummary[] {
  const worst = Math.max(...clusters.map(({ told }) => LEVEL_RANK[told.level]));
  return clusters
    .filter(({ told }) => LEVEL_RANK[told.level] === worst)
    .toSorted((a, b) => compareNatural(a.name, b.name));
}

/** Returns null if there are no clusters. */
export function turnAt(
  clusters: readonly WallSummary[],
  periodMs: number,
  nowMs: number,
  interruption: Interruption | null,
): Turn | null {
  const takers = takingTurns(clusters);
  const ofTurn = (turn: number): WallSummary | undefined => takers[turn % takers.length];
  const turn = Math.floor(nowMs / periodMs);
  const broken =
    interruption !== null && nowMs < interruption.untilMs
      ? takers.find(({ key }) => key === interruption.key)
      : undefined;
  const cluster = broken ?? ofTurn(turn);
  const next = ofTurn(turn + 1);
  if (cluster === undefined || next === undefined) return null;
  const leftMs =
    broken === undefined || interruption === null
      ? periodMs - (nowMs % periodMs)
      : interruption.untilMs - nowMs;
  return { cluster, next, shown: Math.min(1, Math.max(0, 1 - leftMs / periodMs)) };
}

type Levels = ReadonlyMap<string, Level>;

export const levelsOf = (clusters: readonly WallSummary[]): Levels =>
  new Map(clusters.map(({ key, told }) => [key, told.level]));

/**
 * Returns the first cluster, by name, that got worse since `before` and is now among the worst. A new cluster
 * is treated as previously healthy.
 */
export function interrupting(before: Levels, clusters: readonly WallSummary[]): WallSummary | null {
  return (
    takingTurns(clusters).find(
      ({ key, told }) => LEVEL_RANK[told.level] > LEVEL_RANK[before.get(key) ?? 'ok'],
    ) ?? null
  );
}
