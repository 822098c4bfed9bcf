/**
 * Predicts the server's choice of target: the candidate with the fewest instances. The choice is often not unique, so this
 * tracks which members can be chosen and how many instances each can receive at most.
 */
import type { PlacementInstance } from './types.ts';

/** The server also counts create operations, which stay listed for 5 s, so a recent move can count twice. */
const MAX_WEIGHT_OF_MOVE = 2;

export type Choice = {
  candidates: readonly string[];
  /** How many of the moves that are recorded later may in fact happen before this one. */
  laterMoves: number;
  /** A scriptlet or placement group decides, so any candidate can be chosen. */
  isForced: boolean;
};

export type TargetPredictor = {
  possibleTargets(choice: Choice): string[];
  recordMove(choice: Choice, possibleTargets: readonly string[]): void;
  /** Of the moves with several possible targets, how many can end up on this member at most. */
  maxUncertainMoves(member: string): number;
};

/** `parallelMoves`: how many instances the server moves at the same time. */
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

  /** Whether the server can choose `member` after `extra` uncertain moves have already gone to it. */
  const canChoose = ({ candidates, laterMoves }: Choice): ((member: string, extra: number) => boolean) => {
    const available =
      laterMoves + uncertain.filter((targets) => targets.some((each) => candidates.includes(each))).length;
    return (member, extra) => {
      // Moves that are still in flight may not be counted yet.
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
        // If its place in the order is unknown, it must not rule out this member for the other moves.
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

const count = (counts: ReadonlyMap<string, number>, member: string): number => counts.get(member) ?? 0;

function increment(counts: Map<string, number>, member: string): void {
  counts.set(member, count(counts, member) + 1);
}
