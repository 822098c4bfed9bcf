import { setImmediate } from 'node:timers/promises';

/** Lets polls and other requests run first. Use it for each step of a computation that can take long. */
export async function inTurn<T>(step: () => T): Promise<T> {
  await setImmediate();
  return step();
}
