/**
 * Predicts which member the server moves an instance to. The server picks the candidate with the fewest
 * instances. Ties are common, so this module tracks all possible targets and the maximum number of instances
 * that each can receive.
 */

import type { PlacementInstance } from '#core/domain/placement/types.ts';

/**
 * The server's instance count includes create operations, which stay listed for 5 s, so a recently moved
 * instance can be counted twice.
 */
const MAX_WEIGHT_OF_MOVE = 2;

export type Choice = {
  candidates: readonly string[];
  /** The number of moves that come later in the plan but that the server may run before this one. */
  laterMoves: number;
  /** True if a scriptlet or placement group selects the target, in which case any candidate is possible. */
  isForced: boolean;
};

export type TargetPredictor = {
  possibleTargets(choice: Choice): string[];
  recordMove(choice: Choice, possibleTargets: readonly string[]): void;
  /** Returns the maximum number of instances with an unpredictable target that this member can receive. */
  maxUncertainMoves(member: string): number;
};

/** `parallelMoves` is the number of instances that the server moves concurrently. */
export function createTargetPredictor(
  instances: readonly PlacementInstance[],
  parallelMoves: number,
): TargetPredictor {
  const initial = new Map<string, number>();
  for (const { location } of instances) increment(initial, location);
  const certain = new Map<string, number>();
  const maxUncertain = new Map<string, number>();
  const forced = new Map<string, number>();
  const uncertain: (readonly string[])[] = [];

  /**
   * Returns a function that checks whether the server can still choose `member` after moving `extra`
   * additional instances to it.
   */
  const canChoose = ({ candidates, laterMoves }: Choice): ((member: string, extra: number) => boolean) => {
    const available =
      laterMoves + uncertain.filter((targets) => targets.some((each) => candidates.includes(each))).length;
    return (member, extra) => {
      // The server's instance count may not yet include moves that are running in parallel.
      const level = count(initial, member) + count(certain, member) + extra - (parallelMoves - 1);
      let needed = extra;
      for (const other of candidates) {
        const moves = Math.ceil((level - count(initial, other)) / MAX_WEIGHT_OF_MOVE);
        if (other !== member) needed += Math.max(0, moves - count(certain, other));
      }
      return needed <= available;
    };
  };

  return {
    possibleTargets(choice) {
      const isPossible = canChoose(choice);
      return choice.candidates.filter((member) => choice.isForced || isPossible(member, 0));
    },
    recordMove(choice, targets) {
      const [only] = targets;
      if (only !== undefined && targets.length === 1) {
        // If the order of this move is unknown, record it as uncertain so that the member remains a possible
        // target for other moves.
        if (choice.laterMoves === 0) increment(certain, only);
        else uncertain.push(targets);
        return;
      }
      const isPossible = canChoose(choice);
      for (const member of targets) {
        if (choice.isForced) increment(forced, member);
        else while (isPossible(member, count(maxUncertain, member))) increment(maxUncertain, member);
      }
      uncertain.push(targets);
    },
    maxUncertainMoves: (member) => count(maxUncertain, member) + count(forced, member),
  };
}

/**
 * Returns how many of `moves` each candidate can receive at most, in any order. This applies to moves on
 * remote storage, which start no create operation and are therefore counted once.
 */
export function maxMovesByMember(
  candidates: readonly string[],
  instanceCountOf: (member: string) => number,
  moves: number,
  parallelMoves: number,
): Map<string, number> {
  const counts = candidates.map(instanceCountOf);
  /** The number of moves that must happen before the candidate is chosen again after `received` moves. */
  const movesBefore = (index: number, received: number): number => {
    const level = (counts[index] ?? 0) + received - (parallelMoves - 1);
    return counts.reduce(
      (total, other, at) => (at === index ? total : total + Math.max(0, level - other)),
      received,
    );
  };
  return new Map(
    candidates.map((member, index) => {
      let received = 0;
      while (movesBefore(index, received) < moves) received += 1;
      return [member, received];
    }),
  );
}

const count = (counts: ReadonlyMap<string, number>, member: string): number => counts.get(member) ?? 0;

function increment(counts: Map<string, number>, member: string): void {
  counts.set(member, count(counts, member) + 1);
}
