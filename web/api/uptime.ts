import { queryOptions } from '@tanstack/react-query';
import { DAY_MS } from '~domain/time.ts';
import { Uptime } from '~wire/uptime.ts';
import type { At } from '../url/at.tsx';
import { apiPaths, atSuffix } from '../url/paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

/**
 * The poll interval grows with the recorded time, because one more minute matters in the first hour but not
 * after a day.
 */
const LONGEST_MS = 5 * 60_000;
const SHORTEST_MS = 5000;
const PART = 0.01;

function askEveryMs(uptime: Uptime | undefined): number {
  const [range] = uptime?.ranges ?? [];
  const recordedMs = (range?.cluster.recorded ?? 0) * (range?.days ?? 0) * DAY_MS;
  return Math.min(Math.max(recordedMs * PART, SHORTEST_MS), LONGEST_MS);
}

export const uptimeQuery = (cluster: string, at: At) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'uptime'),
    queryFn: ({ signal }) => get(Uptime, `${apiPaths.cluster(cluster)}/uptime${atSuffix(at)}`, signal),
    staleTime: SHORTEST_MS,
    refetchInterval: ({ state }) => at === 'live' && askEveryMs(state.data),
  });
