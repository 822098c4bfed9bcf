import { useQuery } from '@tanstack/react-query';
import { isReadingFresh } from '~domain/freshness.ts';
import { MINUTE_MS } from '~domain/time.ts';
import {
  MAX_DETAILED_MEMBERS,
  MIN_LOAD_SCALE,
  describeTrendPeriod,
  trendLine,
} from '~domain/trend-ranges.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { LoadTrends } from '~wire/trends.ts';
import { get } from '../../../core/api/client.ts';
import { apiPaths } from '../../../core/url/paths.ts';

export type LoadTrend = { values: readonly (number | null)[]; atLeast: number; period: string };

/** Returns the load over time by member. It is empty without history, or if the server reports no load. */
export function useLoadTrends(
  snapshot: ClusterSnapshot,
  nowMs: number,
  isWanted: boolean,
): Map<string, LoadTrend> {
  const { cluster, members, recording, rings: slowPolls } = snapshot;
  const enabled =
    isWanted &&
    recording.firstMs !== null &&
    members.length <= MAX_DETAILED_MEMBERS &&
    members.some(({ vitals }) => vitals.load !== null);
  const { data } = useQuery({
    queryKey: ['cluster', cluster.key, 'load-trends'],
    queryFn: ({ signal }) => get<LoadTrends>(`${apiPaths.cluster(cluster.key)}/load-trends`, signal),
    refetchInterval: MINUTE_MS,
    enabled,
  });
  const recorded = new Map(Object.entries(data?.members ?? {}));
  const { firstMs } = recording;
  // The tiles keep their room for the trend while it loads.
  return new Map(
    (enabled ? members : []).map(({ server_name: name, vitals: { load, cpuThreads, stateAtMs } }) => {
      const current = isReadingFresh(stateAtMs, slowPolls.state, nowMs) ? (load?.[0] ?? null) : null;
      const values = data ? trendLine(data, recorded.get(name) ?? [], { current, firstMs, nowMs }) : [];
      const atLeast = MIN_LOAD_SCALE * (cpuThreads ?? 1);
      return [name, { values, atLeast, period: describeTrendPeriod(firstMs, nowMs) }];
    }),
  );
}
