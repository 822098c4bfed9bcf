/**
 * Metrics for the last hour or day. Combines in-memory samples with stored samples from before the proxy
 * started.
 */

import type { Cluster } from '#core/cluster/cluster.ts';
import { fillGaps, stepsOf } from '#core/history/read/series.ts';
import type { Series } from '#core/wire/series.ts';

/** If reading the history takes longer than this, respond with the in-memory samples only. */
const HISTORY_TIMEOUT_MS = 1000;

/** Returns undefined for an unknown member. */
export async function recentSeries(
  { members, history }: Pick<Cluster, 'members' | 'history'>,
  watchedSinceMs: number,
  member: string,
  range: 'hour' | 'day',
  nowMs: number,
): Promise<Series | undefined> {
  const live = members.series(member, range, nowMs);
  if (live === undefined || stepsOf(range, nowMs).fromMs > watchedSinceMs) return live;
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), HISTORY_TIMEOUT_MS);
  });
  const stored = await Promise.race([history.series(member, range, nowMs), timeout]);
  clearTimeout(timer);
  return stored?.ok === true && stored.value !== undefined
    ? fillGaps(live, stored.value, watchedSinceMs)
    : live;
}
