import { expect, it } from 'vitest';
import { maxMovesByMember } from './targets.ts';

/** Returns the final instance counts for every way in which the server can break ties. */
function finalCounts(counts: readonly number[], moves: number): (readonly number[])[] {
  if (moves === 0) return [counts];
  return counts.flatMap((count, index) =>
    count === Math.min(...counts) ? finalCounts(counts.with(index, count + 1), moves - 1) : [],
  );
}

it.each([[[0, 0, 0]], [[0, 2, 5]], [[3, 3, 4, 9]], [[7]]])(
  'finds the exact maximum number of moves to members with %j instances',
  (counts) => {
    const members = counts.map((_, index) => String(index));
    for (let moves = 0; moves <= 8; moves++) {
      const results = finalCounts(counts, moves);
      const bounds = maxMovesByMember(members, (member) => counts[Number(member)] ?? 0, moves, 1);
      expect([...bounds.values()]).toEqual(
        counts.map((count, index) => Math.max(...results.map((result) => (result[index] ?? 0) - count))),
      );
    }
  },
);
