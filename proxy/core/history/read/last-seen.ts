import { isUnrecordedGap } from '#core/domain/verdict/recording-gap.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { HistoryStore } from '../store.ts';
import { dataGapsOf } from './status-history.ts';
import { unwrap } from './store-reads.ts';

/**
 * Returns the time of the last recorded observation up to `atMs`, which lies in `gap` if one is given. One gap can
 * follow another, as when Rollcall starts without its store. Call within `catchStoreErrors`.
 */
export async function lastSeenAt(
  store: HistoryStore,
  cluster: string,
  atMs: number,
  gap: DataGap | undefined,
): Promise<number> {
  if (gap === undefined || !isUnrecordedGap(gap)) return atMs;
  const beforeMs = gap.fromMs - 1;
  const [earlier] = dataGapsOf(await unwrap(store.at(cluster, ['watch'], beforeMs)), []);
  return lastSeenAt(store, cluster, beforeMs, earlier);
}
