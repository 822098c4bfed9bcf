/** Reads what was done to the instances that last. Call within `catchStoreErrors`. */

import { shortLives } from '#core/domain/activity/short-lived.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { HistoryStore, LastingEvents, ListQuery } from '../store.ts';
import { readJoin } from './joined-events.ts';
import { unwrap } from './store-reads.ts';

export async function readLastingEvents(
  store: HistoryStore,
  range: Pick<ListQuery, 'cluster' | 'fromMs' | 'toMs'>,
): Promise<LastingEvents> {
  const days: LastingEvents[] = [];
  // One day at a time, so that other requests to the store are served in between.
  for (let { toMs } = range; toMs > range.fromMs; toMs -= DAY_MS)
    days.push(
      await unwrap(store.lastingEvents({ ...range, fromMs: Math.max(range.fromMs, toMs - DAY_MS), toMs })),
    );
  const found = days.flatMap(({ items }) => items);
  const overnight = shortLives(
    found.toReversed().flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])),
  );
  const omitted = new Set(overnight.flat());
  const items: Occurrence[] = found.filter((each) => each.kind === 'lifecycle' && !omitted.has(each.event));
  return {
    items: items.flatMap(await readJoin(store, range, items)),
    shortLived: days.reduce((sum, { shortLived }) => sum + shortLived, overnight.length),
    unreadable: days.flatMap(({ unreadable }) => unreadable),
  };
}
