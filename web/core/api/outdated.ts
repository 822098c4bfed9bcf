/** Decides which queries a new cluster view invalidates. */

import type { QueryClient, QueryKey } from '@tanstack/react-query';
import { staleAfterMs } from '~domain/freshness.ts';
import { reportedStatusOf, probeStatusOf } from '~domain/members/member-status.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { InstancesResponse } from '~wire/detail.ts';
import type { ClusterSnapshot, Member, SlowPolls } from '~wire/snapshot.ts';

/** The resolution of the finest metrics series. */
const SERIES_STEP_MS = 10_000;

/** The stream does not announce usage readings, which each member delivers once a minute. */
const USAGE_STEP_MS = 20_000;

const stepOf = ({ snapshot }: ClusterView, stepMs = SERIES_STEP_MS): number =>
  Math.floor(snapshot.observedAtMs / stepMs);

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
  const instancesChanged =
    previousPolls.instances.observedAtMs !== nextPolls.instances.observedAtMs ||
    statusChanged('instances') ||
    membersWithUnknownInstances(before) !== membersWithUnknownInstances(after) ||
    problemsOf(before) !== problemsOf(after);
  const isNewStep = stepOf(before) !== stepOf(after);
  if (instancesChanged) invalidate('instances');
  else invalidateOlderInstances(queryClient, after.snapshot);
  if (instancesChanged || isNewStep || before.events[0]?.id !== after.events[0]?.id) invalidate('instance');
  if (isNewStep) {
    invalidate('series');
    repeatFailedUpdates(queryClient, key);
  }
  const hasNewUsage = stepOf(before, USAGE_STEP_MS) !== stepOf(after, USAGE_STEP_MS);
  const membersChanged = statusHistoryGrew(before, after);
  if (hasNewUsage) invalidate('usage');
  if (membersChanged) invalidate('statusHistory');
  // The scenario of a member that has left no longer exists.
  for (const { server_name } of after.snapshot.members) previousMembers.delete(server_name);
  if (instancesChanged || membersChanged || hasNewUsage || stateChanged || resourcesChanged)
    invalidateKey(queryClient, ['cluster', key, 'resilience'], (last) => !previousMembers.has(last));
  if (maintenanceStepOf(before) !== maintenanceStepOf(after)) invalidate('maintenance');
}

const maintenanceStepOf = ({ snapshot: { maintenanceRun: run } }: ClusterView): string =>
  [run?.id, run?.member, run?.step, run?.pause?.kind, run?.hold?.reason, run?.host].join();

/**
 * Comparing two views misses a change between the list's response and the first view, and does not repeat a
 * failed request. The next change can be minutes away.
 */
function invalidateOlderInstances(
  queryClient: QueryClient,
  { cluster, rings: slowPolls }: ClusterSnapshot,
): void {
  const lists = queryClient.getQueriesData<Partial<InstancesResponse>>({
    queryKey: ['cluster', cluster.key, 'instances'],
    fetchStatus: 'idle',
  });
  for (const [queryKey, list] of lists) {
    if ((list?.part?.observedAtMs ?? Infinity) < (slowPolls.instances.observedAtMs ?? 0))
      void queryClient.invalidateQueries({ queryKey, exact: true });
  }
}

/** After a failed update, a page would keep its old data until the next change, such as an outage without its end. */
function repeatFailedUpdates(queryClient: QueryClient, cluster: string): void {
  void queryClient.refetchQueries({
    queryKey: ['cluster', cluster],
    type: 'active',
    fetchStatus: 'idle',
    predicate: ({ state }) => state.status === 'error' && state.data !== undefined,
  });
}

/** The requests after which their query is invalidated again. */
const outdatedRequests = new WeakSet<Promise<unknown>>();

/**
 * An in-flight response may predate the invalidation, so the query is invalidated again when it arrives. The
 * request is not restarted, because a large response would never arrive while the cluster keeps changing.
 */
function invalidateKey(
  queryClient: QueryClient,
  queryKey: QueryKey,
  exists?: (last: string) => boolean,
): void {
  const predicate = (query: { queryKey: QueryKey }): boolean =>
    exists?.(String(query.queryKey.at(-1))) ?? true;
  const inFlight = queryClient.getQueryCache().findAll({ queryKey, predicate, fetchStatus: 'fetching' });
  void queryClient.invalidateQueries({ queryKey, predicate }, { cancelRefetch: false });
  for (const { promise, queryKey: key } of inFlight) {
    if (promise === undefined || outdatedRequests.has(promise)) continue;
    outdatedRequests.add(promise);
    const again = (): void => void queryClient.invalidateQueries({ queryKey: key, exact: true });
    promise.then(again, () => {});
  }
}

/** Changes when a member's instances become unknown or known again, which needs no new instance list. */
const membersWithUnknownInstances = ({ snapshot }: ClusterView): string =>
  snapshot.members
    .flatMap(({ server_name, vitals }) => ((vitals.instances?.unknown ?? 0) > 0 ? server_name : []))
    .join();

const problemsOf = ({ snapshot }: ClusterView): string =>
  (snapshot.instanceProblems ?? []).map(({ project, name, kind }) => `${project}/${name} ${kind}`).join();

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
  return `${reportedStatusOf(member, snapshot, atMs).stale} ${state} ${slow} ${member.upgrade}`;
};
