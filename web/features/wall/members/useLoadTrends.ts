import { useQueries } from '@tanstack/react-query';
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

type LoadLine = Omit<LoadTrend, 'top'> & { name: string };

const hasTrends = ({ members, recording }: ClusterSnapshot): boolean =>
  recording.firstMs !== null &&
  members.length <= MAX_DETAILED_MEMBERS &&
  members.some(({ vitals }) => vitals.load !== null);

function linesOf(snapshot: ClusterSnapshot, data: LoadTrends | undefined, nowMs: number): LoadLine[] {
  const recorded = new Map(Object.entries(data?.members ?? {}));
  const { firstMs } = snapshot.recording;
  const period = describeTrendPeriod(firstMs, nowMs);
  return snapshot.members.map((member) => {
    const {
      server_name: name,
      vitals: { cpuThreads },
    } = member;
    const { load } = readingsOf(member, snapshot, nowMs);
    const current = load?.isCurrent ? load.value[0] : null;
    const shareOf = (value: number | null) => (value === null || !cpuThreads ? null : value / cpuThreads);
    const values = data ? trendLine(data, recorded.get(name) ?? [], { current, firstMs, nowMs }) : [];
    return { name, values: values.map(shareOf), current: shareOf(current), period };
  });
}

/**
 * Returns the load over time by member, for each snapshot. A map is empty without history, or if the server
 * reports no load.
 */
export function useLoadTrends(
  snapshots: readonly ClusterSnapshot[],
  nowMs: number,
  isWanted: boolean,
): ReadonlyMap<string, LoadTrend>[] {
  const results = useQueries({
    queries: snapshots.map((snapshot) => ({
      queryKey: ['cluster', snapshot.cluster.key, 'load-trends'],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        get<LoadTrends>(`${apiPaths.cluster(snapshot.cluster.key)}/load-trends`, signal),
      refetchInterval: MINUTE_MS,
      enabled: isWanted && hasTrends(snapshot),
    })),
  });
  // The tiles keep their room for the trend while it loads.
  const lines = snapshots.map((snapshot, index) =>
    results[index]?.isEnabled ? linesOf(snapshot, results[index].data, nowMs) : [],
  );
  const top = Math.max(
    MIN_LOAD_SCALE,
    ...lines.flat().flatMap(({ values }) => values.map((each) => each ?? 0)),
  );
  return lines.map((all) => new Map(all.map(({ name, ...line }) => [name, { ...line, top }])));
}
