import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { MINUTE_MS, SECOND_MS } from '~domain/time.ts';
import type { Incident } from '~wire/incident.ts';
import type { ReviewResponse } from '~wire/review.ts';
import { reviewQuery } from '#web/core/api/review.ts';
import { useZone } from '#web/core/url/display.tsx';
import { cachingOf } from './caching.ts';

/** `data` is undefined until the first response. It is kept if a later request fails. */
export type LoadedReview = { data: ReviewResponse | undefined; error: Error | null };

const REFETCH_MS = 15 * SECOND_MS;
const RETRY_MS = 2 * SECOND_MS;
/** History is written in batches, and a reboot is detected only after the member's return. */
const SETTLE_MS = 2 * MINUTE_MS;

/** An incident is served from memory, but its review from the store, which can lack the recovery for a while. */
export function refetchIntervalOf(
  { endedAtMs, history }: Pick<Incident, 'endedAtMs' | 'history'>,
  { data, error }: { data: Pick<ReviewResponse, 'moments'> | undefined; error: Error | null },
  nowMs: number,
): number | false {
  if (endedAtMs === null) return REFETCH_MS;
  // The end is backdated, by minutes if the problem was flapping.
  const resolvedAtMs = history.findLast(({ kind }) => kind === 'resolved')?.atMs ?? endedAtMs;
  const isRecent = nowMs - resolvedAtMs <= SETTLE_MS;
  if (error !== null) return isRecent ? RETRY_MS : REFETCH_MS;
  const { duringAtMs = null, afterAtMs = null } = data?.moments ?? {};
  if (isRecent) return afterAtMs === null ? RETRY_MS : REFETCH_MS;
  // Without either moment, the history has expired.
  return afterAtMs === null && duringAtMs !== null ? REFETCH_MS : false;
}

export function useReview(incident: Incident, nowMs: number): LoadedReview {
  const { id, cluster, endedAtMs, problems, acknowledgment } = incident;
  const zone = useZone();
  const revision = [id, endedAtMs, acknowledgment?.atMs, problems.map((each) => [each.text, each.endedAtMs])];
  const { data, error } = useQuery({
    ...reviewQuery(cluster, { incident: id }, zone, revision),
    ...cachingOf(incident),
    refetchInterval: ({ state }) => refetchIntervalOf(incident, state, nowMs),
  });
  const [latest, setLatest] = useState(data);
  if (data !== undefined && data !== latest) setLatest(data);
  return { data: data ?? latest, error };
}
