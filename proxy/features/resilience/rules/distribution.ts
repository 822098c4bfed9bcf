/**
 * Predicts how healing distributes instances over the remaining members. The bounds hold for any order of the
 * moves and any resolution of ties.
 */

import { parallelMovesOn } from '#features/actions/rules/order.ts';
import { maxMovesByMember } from '#features/actions/rules/targets.ts';
import type { IndexedCluster } from './cluster.ts';
import type { Move } from './moves.ts';

export type Distribution = {
  /** The members that the server can choose for the move. */
  targetsOf: (move: Move) => string[];
  /** The maximum number of instances that the member receives, not counting forced moves. */
  maxMovesTo: (member: string) => number;
};

export function distribute(moves: readonly Move[], cluster: IndexedCluster): Distribution {
  const moving = moves.filter(
    ({ mobility, candidates }) => mobility.kind !== 'bound' && candidates.length > 0,
  );
  const groups = Map.groupBy(moving, ({ candidates }) => candidates);
  // Healing runs on the leader, which can be any member after the failure.
  const parallelMoves = Math.max(
    1,
    ...cluster.members.map((member) => parallelMovesOn(member, cluster.rules)),
  );
  const countOf = (member: string): number => cluster.instancesOn(member).length;
  const targetsByNames = new Map<string, string[]>();
  const targets = new Map<readonly string[], string[]>();
  const maxMoves = new Map<string, number>();

  const possibleTargets = (candidates: readonly string[]): string[] => {
    const names = new Set(candidates);
    let competing = 0;
    for (const [others, { length }] of groups)
      if (others.some((name) => names.has(name))) competing += length;
    const bounds = maxMovesByMember(candidates, countOf, competing, parallelMoves);
    for (const [member, bound] of bounds) maxMoves.set(member, Math.max(bound, maxMoves.get(member) ?? 0));
    return candidates.filter((member) => bounds.get(member) !== 0);
  };

  for (const [candidates, group] of groups) {
    if (group.every(({ isForced }) => isForced)) continue;
    // Instances of different projects usually have the same candidates.
    const key = candidates.join('/');
    const possible = targetsByNames.get(key) ?? possibleTargets(candidates);
    targetsByNames.set(key, possible);
    targets.set(candidates, possible);
  }
  return {
    targetsOf: ({ candidates, isForced }) =>
      (isForced ? undefined : targets.get(candidates)) ?? [...candidates],
    maxMovesTo: (member) => maxMoves.get(member) ?? 0,
  };
}
