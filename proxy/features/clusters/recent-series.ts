/**
 * Metrics for the last hour or day. Combines in-memory samples with stored samples from before the proxy
 * started.
 */
import { filledIn, stepsOf } from '../../history/series.ts';
import type { Series } from '../../wire/series.ts';
import type { Cluster } from '../../cluster/cluster.ts';

/** If the disk is slow, respond with the in-memory samples only. */
const WAIT_FOR_PAST_MS = 1000;

/** Returns undefined for an unknown member. */
export async function recentSeries(
  { members, past }: Pick<Cluster, 'members' | 'past'>,
  watchedSinceMs: number,
  member: string,
  range: 'hour' | 'day',
  nowMs: number,
): Promise<Series | undefined> {
  const live = members.series(member, range, nowMs);
  if (live === undefined || stepsOf(range, nowMs).fromMs > watchedSinceMs) return live;
  let late: NodeJS.Timeout | undefined;
  const patience = new Promise<undefined>((resolve) => {
    late = setTimeout(() => resolve(undefined), WAIT_FOR_PAST_MS);
  });
  const before = await Promise.race([past.series(member, range, nowMs), patience]);
  clearTimeout(late);
  return before?.ok === true && before.value !== undefined ? filledIn(live, before.value) : live;
}
