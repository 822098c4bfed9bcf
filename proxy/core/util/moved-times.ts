/** Corrects timestamps after a jump of the system clock. */

export type MoveTime = (atMs: number) => number;

/** Moves every timestamp in a JSON value, except the start time of an instance, which is the server's. */
export const withMovedTimes = <T>(value: T, move: MoveTime): T =>
  JSON.parse(JSON.stringify(value), (key, each: unknown) =>
    typeof each === 'number' && key.endsWith('Ms') && key !== 'lastUsedAtMs' ? move(each) : each,
  );
