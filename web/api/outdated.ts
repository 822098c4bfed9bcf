/** Decides which queries a new cluster view invalidates. */
import type { QueryClient, QueryKey } from '@tanstack/react-query';
import type { ClusterView } from '~wire/delta.ts';
import { staleAfterMs } from '~domain/freshness.ts';
import type { ClusterSnapshot, Member, SlowPolls } from '~wire/snapshot.ts';
import { reportedStatusOf, probeStatusOf } from '~domain/member-status.ts';

/** The resolution of the finest metrics series. */
const SERIES_STEP_MS = 10_000;

const stepOf = ({ snapshot }: ClusterView): number => Math.floor(snapshot.observedAtMs / SERIES_STEP_MS);

/** Invalidates the queries whose data changed between the two views. */
export function markOutdated(queryClient: QueryClient, before: ClusterView, after: ClusterView): void {
  const { key } = after.snapshot.cluster;
  const invalidate = (topic: string, ...rest: string[]): void =>
    invalidateKey(queryClient, ['cluster', key, topic, ...rest]);
  const [previousPolls, nextPolls] = [before.snapshot.rings, after.snapshot.rings];
  // If a poll is denied or unsupported, its data has no timestamp that could change, so compare the poll
  // status too.
  const statusChanged = (name: keyof SlowPolls): boolean =>
    previousPolls[name].status !== nextPolls[name].status;
  const [stateChanged, resourcesChanged] = [
    statusChanged('state') || statusChanged('pools'),
    statusChanged('resources'),
  ];
  const previousMembers = new Map(before.snapshot.members.map((member) => [member.server_name, member]));
  for (const { server_name, vitals, probe } of after.snapshot.members) {
    const previousMember = previousMembers.get(server_name);
    const was = previousMember?.vitals;
    const read = was?.stateAtMs !== vitals.stateAtMs || was.poolsAtMs !== vitals.poolsAtMs;
    const upgraded = probe.version !== null && previousMember?.probe.version !== probe.version;
    if (read || stateChanged || upgraded) invalidate('detail', server_name);
    if (was?.resourcesAtMs !== vitals.resourcesAtMs || resourcesChanged) invalidate('hardware', server_name);
  }
  if (
    previousPolls.instances.observedAtMs !== nextPolls.instances.observedAtMs ||
    statusChanged('instances')
  ) {
    invalidate('instances');
  }
  if (stepOf(before) !== stepOf(after)) invalidate('series');
  if (statusHistoryGrew(before, after)) invalidate('trails');
}

/**
 * An in-flight response may predate the invalidation. React Query restarts a refetch but not an initial
 * fetch, so invalidate again after an initial fetch completes.
 */
function invalidateKey(queryClient: QueryClient, queryKey: QueryKey): void {
  const first = queryClient
    .getQueryCache()
    .findAll({ queryKey, fetchStatus: 'fetching', predicate: ({ state }) => state.data === undefined });
  void queryClient.invalidateQueries({ queryKey });
  for (const query of first) {
    const again = (): void => void queryClient.invalidateQueries({ queryKey: query.queryKey, exact: true });
    query.promise?.then(again, () => {});
  }
}

/**
 * Whether the status history has a new interval. That happens after a recorded change, and when a source
 * becomes stale or fresh, which is not recorded as a change. After a gap in the stream, assume that it has.
 */
function statusHistoryGrew(before: ClusterView, after: ClusterView): boolean {
  if (before.changes[0]?.id !== after.changes[0]?.id) return true;
  const [was, is] = [before.snapshot, after.snapshot];
  if (was.watchedSinceMs !== is.watchedSinceMs) return true;
  if (is.observedAtMs - was.observedAtMs > staleAfterMs(is)) return true;
  return is.members.some((member, index) => {
    const previousMember = was.members[index];
    return previousMember === undefined || sourceStates(previousMember, was) !== sourceStates(member, is);
  });
}

/**
 * Encodes the member's reported status and probe result as a string, so that two snapshots can be compared.
 */
const sourceStates = (member: Member, snapshot: ClusterSnapshot): string => {
  const atMs = snapshot.observedAtMs;
  const { state, slow } = probeStatusOf(member.probe, snapshot, atMs);
  return `${reportedStatusOf(member, snapshot, atMs).stale} ${state} ${slow}`;
};
