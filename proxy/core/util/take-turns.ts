import { setImmediate } from 'node:timers/promises';

/** Parsing this many stored rows takes some tens of milliseconds. */
const BATCH = 1000;

/** Like `flatMap`, but lets polls and other requests run between batches. */
export async function flatMapInTurns<T, R>(
  items: readonly T[],
  map: (item: T, index: number) => readonly R[],
): Promise<R[]> {
  const results: R[] = [];
  for (const [index, item] of items.entries()) {
    if (index > 0 && index % BATCH === 0) await setImmediate();
    results.push(...map(item, index));
  }
  return results;
}
