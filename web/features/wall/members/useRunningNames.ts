import { useQuery } from '@tanstack/react-query';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { MAX_DETAILED_MEMBERS } from '~domain/trend-ranges.ts';
import type { InstanceStates } from '~wire/instance-states.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { get } from '#web/core/api/client.ts';
import { apiPaths } from '#web/core/url/paths.ts';
import { compareNatural } from '#web/lib/text/natural.ts';

/** With more, a tile could name only a small part of its instances. */
const MAX_PER_MEMBER = 24;

/** Returns the names of the running instances by member, or null if they are not loaded or would not fit. */
export function useRunningNames(
  { cluster, members }: ClusterSnapshot,
  isWanted: boolean,
): ReadonlyMap<string, string[]> | null {
  const counts = members.map(({ vitals }) => vitals.instances?.running ?? 0);
  const enabled =
    isWanted &&
    members.length <= MAX_DETAILED_MEMBERS &&
    counts.some((count) => count > 0) &&
    Math.max(...counts) <= MAX_PER_MEMBER;
  const { data, isError } = useQuery({
    // The stream invalidates every key that starts with that of the instance list.
    queryKey: ['cluster', cluster.key, 'instances', null, 'states'],
    queryFn: ({ signal }) => get<InstanceStates>(`${apiPaths.cluster(cluster.key)}/instance-states`, signal),
    enabled,
  });
  if (!enabled || isError || !data?.value) return null;
  const byMember = Map.groupBy(
    data.value.filter(({ status }) => status === 'Running'),
    ({ location }) => location,
  );
  return new Map(
    [...byMember].map(([member, all]) => [member, all.map(qualifiedName).toSorted(compareNatural)]),
  );
}
