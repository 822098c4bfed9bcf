/** Decides which queries a new cluster view invalidates. */

import type { QueryClient, QueryKey } from '@tanstack/react-query';
import { staleAfterMs } from '~domain/freshness.ts';
import { reportedStatusOf, probeStatusOf } from '~domain/members/member-status.ts';
import { jsonEqual } from '~domain/members/same-listing.ts';
import type { ClusterView } from '~wire/delta.ts';
import type { InstancesResponse } from '~wire/detail.ts';
import type { ClusterSnapshot, Member, SlowPolls } from '~wire/snapshot.ts';
import { ProxyFailure } from './client.ts';
import { isPaced, maxListAgeMs } from './pacing.ts';

/** The resolution of the finest metrics series. */
const SERIES_STEP_MS = 10_000;

/** The stream does not announce usage readings, which each member delivers once a minute. */
const USAGE_STEP_MS = 20_000;

/** The steps of a paced member's charts and usage, and of paced predictions. Previews of actions are never paced. */
const PACED_STEP_MS = 30_000;
const PREDICTION_STEP_MS = 60_000;

const stepOf = ({ snapshot }: ClusterView, stepMs: number): number =>
  Math.floor(snapshot.observedAtMs / stepMs);

/** A paced query has its member, if any, right after the topic. */
const memberOf = ([, , , member]: QueryKey): string | null => (typeof member === 'string' ? member : null);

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
  const [previousReadMs, readMs] = [previousPolls.instances.observedAtMs, nextPolls.instances.observedAtMs];
  const hasInstanceNews =
    statusChanged('instances') ||
    // The ages that pace a list mean nothing after the clock was set back.
    (readMs ?? 0) < (previousReadMs ?? 0) ||
    membersWithUnknownInstances(before) !== membersWithUnknownInstances(after) ||
    problemsOf(before) !== problemsOf(after);
  const instancesChanged = hasInstanceNews || previousReadMs !== readMs;
  const membersChanged = statusHistoryGrew(before, after);
  const passed = (stepMs: number): boolean => stepOf(before, stepMs) !== stepOf(after, stepMs);
  const isNewStep = passed(SERIES_STEP_MS);
  const hasNewUsage = passed(USAGE_STEP_MS);
  const predictionChanged =
    instancesChanged || membersChanged || hasNewUsage || stateChanged || resourcesChanged;
  const previousMembers = new Map(before.snapshot.members.map((member) => [member.server_name, member]));
  const recounted = new Set<string | null>();
  for (const { server_name, vitals, probe, host } of after.snapshot.members) {
    const previousMember = previousMembers.get(server_name);
    const was = previousMember?.vitals;
    const read = was?.stateAtMs !== vitals.stateAtMs || was.poolsAtMs !== vitals.poolsAtMs;
    const upgraded = probe.version !== null && previousMember?.probe.version !== probe.version;
    if (read || stateChanged || upgraded) invalidate('detail', server_name);
    if (upgraded || previousMember?.probe.state !== probe.state || !jsonEqual(previousMember.host, host))
      invalidate('server', server_name);
    if (was?.resourcesAtMs !== vitals.resourcesAtMs || resourcesChanged) invalidate('hardware', server_name);
    if (!jsonEqual(was?.instances, vitals.instances)) recounted.add(server_name);
  }
  // The routes of a member that has left no longer exist.
  for (const { server_name } of after.snapshot.members) previousMembers.delete(server_name);
  const hasLeft = (member: string): boolean => previousMembers.has(member);
  /** For a query whose member is paced, `isDue` decides instead of `hasChanged`. */
  const invalidatePaced = (
    topic: string,
    hasChanged: boolean,
    isDue: (member: string | null) => boolean,
  ): void =>
    invalidateKey(queryClient, ['cluster', key, topic], (queryKey) => {
      const member = memberOf(queryKey);
      if (member !== null && hasLeft(member)) return false;
      return isPaced(after.snapshot, member) ? isDue(member) : hasChanged;
    });
  const hasNews = (member: string | null): boolean =>
    hasInstanceNews || membersChanged || recounted.has(member);
  invalidatePaced('instances', instancesChanged, hasNews);
  invalidateOlderInstances(queryClient, after);
  if (hasNewUsage) invalidate('instance-series');
  if (instancesChanged || isNewStep || before.events[0]?.id !== after.events[0]?.id) invalidate('instance');
  invalidatePaced('series', isNewStep, () => passed(PACED_STEP_MS));
  invalidatePaced('usage', hasNewUsage, () => passed(PACED_STEP_MS));
  if (isNewStep) repeatFailedUpdates(queryClient, key);
  // An incident changes how the history draws a cluster that does not respond.
  const hasNewSeverity = before.snapshot.incident?.severity !== after.snapshot.incident?.severity;
  if (membersChanged || hasNewSeverity) invalidate('statusHistory');
  const isPredictionDue = (member: string | null): boolean => hasNews(member) || passed(PREDICTION_STEP_MS);
  if (isPaced(after.snapshot, null) ? recounted.size > 0 || isPredictionDue(null) : predictionChanged)
    invalidateKey(
      queryClient,
      ['cluster', key, 'resilience'],
      (queryKey) => !hasLeft(String(queryKey.at(-1))),
    );
  invalidatePaced('outlook', predictionChanged, isPredictionDue);
  if (maintenanceStepOf(before) !== maintenanceStepOf(after)) invalidate('maintenance');
}

const maintenanceStepOf = ({ snapshot: { maintenanceRun: run } }: ClusterView): string =>
  [run?.id, run?.member, run?.step, run?.pause?.kind, run?.hold?.reason, run?.host].join();

/**
 * Comparing two views misses a change between the list's response and the first view, and does not repeat a
 * failed request. The next change can be minutes away. This also delivers the changes that a paced list has waited for.
 */
function invalidateOlderInstances(queryClient: QueryClient, view: ClusterView): void {
  const { cluster, rings: slowPolls, observedAtMs } = view.snapshot;
  const lists = queryClient.getQueriesData<Partial<InstancesResponse>>({
    queryKey: ['cluster', cluster.key, 'instances'],
    fetchStatus: 'idle',
  });
  for (const [queryKey, list] of lists) {
    const listAtMs = list?.part?.observedAtMs ?? Infinity;
    if (listAtMs >= (slowPolls.instances.observedAtMs ?? 0)) continue;
    if (Math.max(0, observedAtMs - listAtMs) >= maxListAgeMs(view, memberOf(queryKey), listAtMs))
      void queryClient.invalidateQueries({ queryKey, exact: true });
  }
}

const wasUnreachable = (error: unknown): boolean =>
  error instanceof ProxyFailure && error.kind === 'unreachable';

/** After a failed update, a page would keep its old data until the next change, such as an outage without its end. */
function repeatFailedUpdates(queryClient: QueryClient, cluster: string): void {
  void queryClient.refetchQueries({
    queryKey: ['cluster', cluster],
    type: 'active',
    fetchStatus: 'idle',
    predicate: ({ state }) =>
      state.status === 'error' && (state.data !== undefined || wasUnreachable(state.error)),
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
  matches?: (queryKey: QueryKey) => boolean,
): void {
  const predicate = (query: { queryKey: QueryKey }): boolean => matches?.(query.queryKey) ?? true;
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
