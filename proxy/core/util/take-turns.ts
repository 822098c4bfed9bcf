import { setImmediate } from 'node:timers/promises';

/** Lets polls and other requests run first. Use it for each step of a computation that can take long. */
export async function inTurn<T>(step: () => T): Promise<T> {
  await setImmediate();
  return step();
}

/** Few enough that a turn takes some milliseconds. */
const ITEMS_PER_TURN = 200;

/** Like `Array.map`, but lets polls and other requests run in between. */
export async function mapInTurns<T, Mapped>(items: Iterable<T>, map: (item: T) => Mapped): Promise<Mapped[]> {
  const mapped: Mapped[] = [];
  for (const item of items) if (mapped.push(map(item)) % ITEMS_PER_TURN === 0) await setImmediate();
  return mapped;
}
