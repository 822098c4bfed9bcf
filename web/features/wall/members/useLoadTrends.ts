import { useQuery } from '@tanstack/react-query';
import { readingsOf } from '~domain/members/readings.ts';
import { MINUTE_MS } from '~domain/time.ts';
import {
  MAX_DETAILED_MEMBERS,
  MIN_LOAD_SCALE,
  describeTrendPeriod,
  trendLine,
} from '~domain/trend-ranges.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { LoadTrends } from '~wire/trends.ts';
import { get } from '#web/core/api/client.ts';
import { apiPaths } from '#web/core/url/paths.ts';

/** Load per CPU thread. All members share `top`, the end of the scale. */
export type LoadTrend = { values: (number | null)[]; current: number | null; top: number; period: string };

/** Returns the load over time by member. It is empty without history, or if the server reports no load. */
export function useLoadTrends(
  snapshot: ClusterSnapshot,
  nowMs: number,
  isWanted: boolean,
): Map<string, LoadTrend> {
  const { cluster, members, recording } = snapshot;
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
  const lines = (enabled ? members : []).map((member) => {
    const {
      server_name: name,
      vitals: { cpuThreads },
    } = member;
    const { load } = readingsOf(member, snapshot, nowMs);
    const current = load?.isCurrent ? load.value[0] : null;
    const shareOf = (value: number | null) => (value === null || !cpuThreads ? null : value / cpuThreads);
    const values = data ? trendLine(data, recorded.get(name) ?? [], { current, firstMs, nowMs }) : [];
    return { name, values: values.map(shareOf), current: shareOf(current) };
  });
  const top = Math.max(MIN_LOAD_SCALE, ...lines.flatMap(({ values }) => values.map((each) => each ?? 0)));
  const period = describeTrendPeriod(firstMs, nowMs);
  return new Map(lines.map(({ name, ...line }) => [name, { ...line, top, period }]));
}
