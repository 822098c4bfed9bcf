import { DAY_MS } from '#core/domain/time.ts';
import type { Fact, HistoryStore } from '../store.ts';
import { stopIfAborted, unwrap } from './store-reads.ts';

const WEEK_MS = 7 * DAY_MS;

export type FactRange = { fromMs: number; toMs: number; signal?: AbortSignal | undefined };

/**
 * Yields the records of `HistoryStore.over` one week at a time. Polls and writes run in between, and the caller can
 * discard what it does not need. Call within `catchStoreErrors`.
 */
export async function* weeklyFacts(
  store: Pick<HistoryStore, 'over' | 'last'>,
  cluster: string,
  kinds: readonly string[],
  { fromMs, toMs, signal }: FactRange,
  names?: readonly string[],
): AsyncGenerator<Fact[]> {
  const read = (afterMs: number, beforeMs: number): Promise<Fact[]> => {
    stopIfAborted(signal);
    return unwrap(store.over(cluster, kinds, afterMs, Math.min(toMs, beforeMs), names));
  };
  // A range can begin long before the history does.
  const recorded = toMs - fromMs > WEEK_MS ? await unwrap(store.last(cluster)) : null;
  const firstEndMs = recorded === null ? toMs : Math.max(fromMs, recorded.firstMs) + WEEK_MS;
  yield read(fromMs, firstEndMs);
  for (let startMs = firstEndMs; startMs < toMs; startMs += WEEK_MS)
    yield (await read(startMs - 1, startMs + WEEK_MS)).filter((fact) => fact.fromMs >= startMs);
}
