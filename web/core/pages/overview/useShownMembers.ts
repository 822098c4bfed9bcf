import { useQuery } from '@tanstack/react-query';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { keyOf } from '#web/core/api/queries.ts';
import { useAt } from '#web/core/url/at.tsx';
import { FILTER } from '#web/core/url/filters.ts';
import { ARRANGEMENT, type Column } from '#web/core/url/overview.ts';
import { useParam } from '#web/core/url/param.ts';
import type { Sort } from '#web/lib/rows.ts';
import { useHeldOrder } from './held-order.ts';
import { filterMembers, namesInstances, sortForGroups, sortMembers } from './member-rows.ts';

type ShownMembers = { members: Member[]; isSearching: boolean };

/** Filters the members as the URL says, and sorts them. While `isHeld`, only a removed member gives up its place. */
export function useShownMembers(
  snapshot: ClusterSnapshot,
  sort: Sort<Column | null>,
  nowMs: number,
  isHeld: boolean,
): ShownMembers {
  const [filter] = useParam(FILTER);
  const [arrangement] = useParam(ARRANGEMENT);
  const at = useAt();
  const { key } = snapshot.cluster;
  // Shares the cache entry of `clusterInstancesQuery`, whose module would delay the first row.
  const { data, isLoading } = useQuery({
    queryKey: keyOf(at, 'cluster', key, 'instances'),
    queryFn: async ({ signal }) =>
      (await import('#web/core/api/member-queries.ts')).fetchClusterInstances(key, at, signal),
    staleTime: Infinity,
    refetchOnMount: true,
    enabled: filter.text !== '' && namesInstances(snapshot),
  });
  const isSearching = filter.text !== '' && isLoading;
  const matches = filterMembers(snapshot, filter, nowMs, data?.value ?? []);
  const sorted =
    arrangement === 'table'
      ? sortMembers(matches, sort, snapshot, nowMs)
      : sortForGroups(matches, snapshot, nowMs);
  // A past snapshot changes only at the user's request, and can arrive later than `at`.
  const names = useHeldOrder(
    sorted.map(({ server_name }) => server_name),
    isHeld && at === 'live',
    [key, at, filter, sort, arrangement, isSearching],
  );
  const byName = new Map(snapshot.members.map((member) => [member.server_name, member]));
  return { members: names.flatMap((name) => byName.get(name) ?? []), isSearching };
}
