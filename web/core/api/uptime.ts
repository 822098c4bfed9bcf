import { queryOptions } from '@tanstack/react-query';
import { DAY_MS } from '~domain/time.ts';
import type { Uptime } from '~wire/uptime.ts';
import { timeParam } from '#web/lib/url.ts';
import type { At } from '../url/at.tsx';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';
import { keyOf } from './queries.ts';

/**
 * The refetch interval grows with the length of the history, because one more minute changes the uptime
 * visibly in the first hour but not after a day.
 */
const MAX_INTERVAL_MS = 5 * 60_000;
const MIN_INTERVAL_MS = 5000;
const MIN_PACED_INTERVAL_MS = 60_000;
const INTERVAL_FRACTION = 0.01;

function pollIntervalMs(uptime: Uptime | undefined, minMs: number): number {
  const [range] = uptime?.ranges ?? [];
  const recordedMs = (range?.cluster.recorded ?? 0) * (range?.days ?? 0) * DAY_MS;
  return Math.min(Math.max(recordedMs * INTERVAL_FRACTION, minMs), MAX_INTERVAL_MS);
}

export const uptimeQuery = (cluster: string, at: At, isPaced: boolean) =>
  queryOptions({
    queryKey: keyOf(at, 'cluster', cluster, 'uptime'),
    queryFn: ({ signal }) =>
      get<Uptime>(apiPaths.inCluster(cluster, '/uptime', { at: timeParam(at) }), signal),
    staleTime: MIN_INTERVAL_MS,
    refetchInterval: ({ state }) =>
      at === 'live' && pollIntervalMs(state.data, isPaced ? MIN_PACED_INTERVAL_MS : MIN_INTERVAL_MS),
  });
