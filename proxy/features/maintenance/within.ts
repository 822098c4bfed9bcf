import { setTimeout as sleep } from 'node:timers/promises';

/** Resolves to undefined if the work takes longer than `limitMs`. The work itself continues. */
export const within = <T>(limitMs: number, work: Promise<T>): Promise<T | undefined> =>
  Promise.race([work, sleep(limitMs, undefined, { ref: false })]);
