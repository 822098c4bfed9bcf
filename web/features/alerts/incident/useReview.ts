import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { MINUTE_MS, SECOND_MS } from '~domain/time.ts';
import type { Incident } from '~wire/incident.ts';
import type { ReviewResponse } from '~wire/review.ts';
import { reviewQuery } from '../../../core/api/review.ts';
import { useZone } from '../../../core/url/display.tsx';

/** `data` is undefined until the first response. It is kept if a later request fails. */
export type LoadedReview = { data: ReviewResponse | undefined; error: Error | null };

const REFETCH_MS = 15 * SECOND_MS;
/** History is written in batches, and a reboot is detected only after the member's return. */
const SETTLE_MS = 2 * MINUTE_MS;

export function useReview(incident: Incident, nowMs: number): LoadedReview {
  const { id, cluster, endedAtMs, problems, acknowledgment } = incident;
  const zone = useZone();
  const isSettled = endedAtMs !== null && nowMs - endedAtMs > SETTLE_MS;
  const revision = [id, endedAtMs, acknowledgment?.atMs, problems.map((each) => [each.text, each.endedAtMs])];
  const { data, error } = useQuery({
    ...reviewQuery(cluster, { incident: id }, zone, revision),
    refetchInterval: ({ state }) => (isSettled && state.error === null ? false : REFETCH_MS),
  });
  const [latest, setLatest] = useState(data);
  if (data !== undefined && data !== latest) setLatest(data);
  return { data: data ?? latest, error };
}
