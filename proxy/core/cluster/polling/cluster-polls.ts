/**
 * Polls the cluster-wide lists (instances, operations, warnings and pools) and the placement settings at low
 * frequency, to limit the load on the server.
 */

import { MAX_WARNINGS } from '#core/domain/activity/limits.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import {
  EVENT_LAG_MS,
  PROFILE_RENAMED,
  PROFILE_UPDATED,
  usesProfile,
} from '#core/domain/edits/edit-events.ts';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import { instanceNamesOf, hasSucceeded, mayFreeze } from '#core/domain/instances/instance-requests.ts';
import { withLocation, withLocations } from '#core/domain/members/standalone.ts';
import type { GetOptions, LxdClient } from '#core/lxd/client.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import { hedge } from '#core/lxd/hedge.ts';
import { mayBeCutShort } from '#core/lxd/read/omissions.ts';
import { fetchAllOperations, fetchOperation } from '#core/lxd/read/operations.ts';
import { fetchPlacementSettings } from '#core/lxd/read/placement-settings.ts';
import { fetchAllPools } from '#core/lxd/read/pools.ts';
import type { ReadResult } from '#core/lxd/read/read.ts';
import { fetchWarnings } from '#core/lxd/read/warnings.ts';
import type { UserKeys } from '#core/lxd/user-keys.ts';
import type { Clock } from '#core/util/clock.ts';
import { err, ok } from '#core/util/result.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Warning } from '#core/wire/warning.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { Operations } from '../state/operations.ts';
import { failedAt, succeededAt, missingExtension } from '../state/part.ts';
import { withSlowPollState } from '../state/snapshot.ts';
import { RELOAD_ABOVE, changesInstance, createInstanceFollower } from './instance-follower.ts';
import { createInstanceReads } from './instance-reads.ts';
import {
  type ListName,
  SCHEDULES,
  SILENT_OPERATIONS_MS,
  canStallLists,
  maxIntervalMs,
} from './list-schedules.ts';
import type { PollFailures } from './poll-failures.ts';
import { type SlowPoll, type SlowPollDeps, startSlowPoll } from './slow-poll.ts';
import type { Spacing } from './spacing.ts';
import { followUnlisted, missesServerEvents } from './unlisted-operations.ts';

/** The server needs several seconds to list thousands of instances. */
const DEADLINE_MS = 20_000;
/** The server sends `instance-migrated` before it stores the new location. */
const RECHECK_MOVE_MS = 1000;
/** The instances are marked as outdated if a change has not been read after this time. */
const OUTDATED_AFTER_MS = 3000;
/** No event announces the warning about a failed start, and the first message about the instance should quote it. */
const WARNINGS_DURING_START_MS = 5000;

type SlowPollName = Exclude<ListName, 'placement'>;
const CHANGES_PLACEMENT = /^(?:project|network|placement-group)-(?:created|updated|renamed|deleted)$/;

export type ClusterPollsDeps = {
  client: LxdClient;
  endpoints: Pick<Endpoints, 'originFor'>;
  details: MemberDetails;
  operations: Operations;
  isWatched(instance: Instance): boolean;
  userKeys?: (() => UserKeys) | undefined;
  snapshot(): ClusterSnapshot;
  /** If `canWait` is true, publishing may be deferred until the next poll. */
  update(step: (before: ClusterSnapshot) => ClusterSnapshot, canWait?: boolean): void;
  /** Returns the server origins to query, in order of preference. */
  candidates(): string[];
  /** API extensions of the server that responded last. Null before the first response. */
  extensions(): ReadonlySet<string> | null;
  spacing: Spacing;
  clock: Clock;
  random(): number;
  failures: PollFailures;
  signal: AbortSignal;
};

export type ClusterPolls = {
  /** Refreshes the lists that the event may have made stale. */
  onEvent(event: LifecycleEvent): void;
  /** A restart that fails to start its instance sends no event, so the instance is read when the operation fails. */
  onOperationEnd(operation: Operation): void;
  /**
   * Call when a member's status changes. LXD lists the instances of an Offline member as Error
   * but sends no event.
   */
  refreshInstances(): void;
  /** Call when a reachable member is new or has Unknown instances. The other instances stay current. */
  refreshUnknown(): void;
  /** Ignores the load limit of the list. Call it only after rare changes that affect many instances. */
  refreshInstancesNow(): void;
  /** Returns the snapshot with `rings.instances.outdated` set or removed. */
  markOutdated(snapshot: ClusterSnapshot): ClusterSnapshot;
  /** Fetches one instance, regardless of the load limit of the list. */
  readInstance(instance: InstanceRef): Promise<void>;
  /** Reloads the lists after an interruption, in which events may have been missed. */
  reload(): void;
  /** Call with each snapshot, to detect the outages that stall requests. */
  onPublish(snapshot: ObservedSnapshot): void;
  refreshOperations(): void;
  /** Call at a sign of an evacuation, restore or healing. Lists the operations if no event announces those. */
  findSilentOperations(): void;
  refreshPools(): void;
  /** When the latest instance list was requested. Null before the first response. */
  instancesRequestedAtMs(): number | null;
  /** Omits the pools that are not yet created on every member. */
  poolNames(): readonly string[];
};

export function startClusterPolls(deps: ClusterPollsDeps): ClusterPolls {
  const { client, details, operations, snapshot, update, candidates, extensions, clock, random, signal } =
    deps;
  const now = clock.nowMs;
  let pools: readonly StoragePool[] = [];
  let poolNames: readonly string[] = [];
  let instancesRequestedAtMs: number | null = null;
  /** The times of the first and last change that only a new instance list can show. */
  let missed: { firstMs: number; lastMs: number } | null = null;
  const noteMissed = (): void => {
    missed = { firstMs: missed?.firstMs ?? now(), lastMs: now() };
  };
  const supports = (extension: string): boolean => extensions()?.has(extension) === true;

  /** Tries the next server only after a failure, so that a slow response is never computed twice. */
  const request = <T>(
    fetch: (origin: string, options: GetOptions) => ReadResult<T>,
    deadlineMs = DEADLINE_MS,
    origins = candidates().slice(0, 3),
  ): ReadResult<T> =>
    hedge(origins, (origin) => fetch(origin, { deadlineMs, signal }), {
      // This delay is never reached, so requests are not sent in parallel. A delay equal to the deadline
      // would start one more, useless request.
      hedgeAfterMs: 2 * deadlineMs,
      deadlineMs,
      maxInFlight: 1,
      clock,
      signal,
    });

  const reads = createInstanceReads({ ...deps, instances: details.instances, request });

  const unlisted = followUnlisted({
    known: operations.all,
    saved: details.instances.lastKnown(),
    snapshot,
    fetch: (id) => request((origin, options) => fetchOperation(client, origin, id, options)),
    onRead(operation) {
      operations.update(withLocation(operation, snapshot()), now());
      update((before) => ({ ...before, operations: operations.list(now()) }));
    },
    clock,
    signal,
  });
  const readOperations = async (): ReadResult<Operation[]> => {
    const response = await request((origin, options) =>
      fetchAllOperations(client, origin, supports(LISTS_BY_PROJECT), options),
    );
    if (!response.ok) return response;
    const { value: listed } = response.value;
    return ok({
      ...response.value,
      value: [...listed, ...(await unlisted.complete(listed, mayBeCutShort(response.value)))],
    });
  };

  let stalledAtMs = Number.NEGATIVE_INFINITY;
  let warningsRefreshedAtMs = Number.NEGATIVE_INFINITY;
  const scheduleOf = (name: ListName): Omit<SlowPollDeps, 'run' | 'onInterval'> => ({
    everyMs: () =>
      name === 'operations' &&
      snapshot().rings.operations.status !== 'failed' &&
      missesServerEvents(snapshot())
        ? SILENT_OPERATIONS_MS
        : SCHEDULES[name].everyMs,
    maxMs: () => maxIntervalMs(name, details.instances.size()),
    costShare: SCHEDULES[name].costShare,
    mayHaveStalled: (sinceMs) => stalledAtMs >= sinceMs || canStallLists(snapshot(), now()),
    ready: () => extensions() !== null,
    spacing: deps.spacing,
    clock,
    random,
    signal,
  });

  const start = <T>(
    name: SlowPollName,
    extension: string,
    fetch: () => ReadResult<T>,
    apply: (value: T, requestedAtMs: number) => (before: ClusterSnapshot) => ClusterSnapshot,
  ): SlowPoll =>
    startSlowPoll({
      ...scheduleOf(name),
      async run(isRoutine) {
        const requestedAtMs = now();
        const reading = supports(extension) ? fetch() : Promise.resolve(err(missingExtension(extension)));
        // Instances that cannot be read have a problem of their own.
        const response = await (name === 'instances' ? reading : deps.failures.watch(name, '', reading));
        if (signal.aborted) return null;
        const step = response.ok ? apply(response.value.value, requestedAtMs) : undefined;
        update((before) => {
          const was = before.rings[name];
          const part = response.ok
            ? succeededAt(now(), response.value.leftOut)
            : failedAt(was, response.error, now());
          const noted = withSlowPollState(before, name, { ...part, everyMs: was.everyMs });
          return step === undefined ? noted : step(noted);
        }, isRoutine);
        return response.ok ? response.value.ms : null;
      },
      onInterval: (ms) =>
        update(
          (before) => withSlowPollState(before, name, { ...before.rings[name], everyMs: Math.round(ms) }),
          true,
        ),
    });

  const polls: Record<SlowPollName, SlowPoll> = {
    instances: start('instances', 'instances', reads.all, (list, requestedAtMs) => {
      const { instances, found, gone, isComplete } = list;
      // Events keep an omitted instance current for as long as they would if the list had failed.
      const currentAfterMs = Math.max(now() - GRACE_MS.unread, missed?.lastMs ?? 0);
      details.instances.replace(withLocations(instances, snapshot()), requestedAtMs, {
        found,
        gone,
        currentAfterMs,
      });
      if (!isComplete) polls.instances.retry();
      instancesRequestedAtMs = requestedAtMs;
      if (missed !== null && missed.lastMs > requestedAtMs) polls.instances.refreshSoon();
      else missed = null;
      return (before) => before;
    }),
    operations: start('operations', 'operation_description', readOperations, (list, requestedAtMs) => {
      operations.replace(withLocations(list, snapshot()), requestedAtMs, now());
      unlisted.followSilent();
      return (before) => ({ ...before, operations: operations.list(now()) });
    }),
    warnings: start(
      'warnings',
      'warnings',
      () => request((origin, options) => fetchWarnings(client, origin, options)),
      (list) => (before) => ({
        ...before,
        warnings: unresolvedWarnings(withLocations(list, before), before.warnings),
      }),
    ),
    pools: start(
      'pools',
      'storage',
      () => request((origin, options) => fetchAllPools(client, origin, details.poolNames(), options, pools)),
      (list) => {
        pools = list;
        details.setPools(list);
        poolNames = list
          .filter(({ status }) => status !== 'Pending' && status !== 'Errored')
          .map(({ name }) => name);
        return (before) => before;
      },
    ),
  };

  const placementPoll = startSlowPoll({
    ...scheduleOf('placement'),
    async run() {
      const response = await deps.failures.watch(
        'placement',
        '',
        request((origin, options) =>
          fetchPlacementSettings(client, origin, supports, options, details.placementSettings()),
        ),
      );
      if (signal.aborted) return null;
      details.updatePlacementSettings(response.ok ? ok(response.value.value) : response, now());
      return response.ok && !response.value.leftOut ? response.value.ms : null;
    },
    onInterval: () => undefined,
  });

  const refreshInstances = (): void => {
    noteMissed();
    polls.instances.refreshSoon();
  };
  const refreshInstancesNow = (): void => {
    noteMissed();
    polls.instances.refreshNow();
  };

  const findSilentOperations = (): void => {
    if (missesServerEvents(snapshot())) polls.operations.refreshNow();
  };

  const follower = createInstanceFollower({
    instances: details.instances,
    fetch: reads.one,
    onReloadNeeded(reason) {
      if (reason === 'missed') refreshInstances();
      else if (reason === 'backlog') polls.instances.refreshNow();
      else polls.instances.refreshSoon();
    },
    onUpdated: () =>
      update((before) =>
        before.rings.instances.status === 'ok'
          ? withSlowPollState(before, 'instances', { ...before.rings.instances, observedAtMs: now() })
          : before,
      ),
    clock,
    signal,
  });

  /** A profile can change the options of its instances, including whether they are watched. */
  const readUsersOf = (profile: LifecycleEvent): void => {
    if (signal.aborted) return;
    const users = details.instances.list()?.filter((instance) => usesProfile(instance, profile));
    // The list can be delayed by its load limit.
    if (users === undefined || users.length > RELOAD_ABOVE) polls.instances.refreshSoon();
    else for (const { project, name } of users) follower.refresh({ project, name });
  };

  return {
    poolNames: () => poolNames,
    onEvent(event) {
      const { action } = event;
      if (action.startsWith('storage-pool-')) polls.pools.refreshSoon();
      if (action.startsWith('warning-') || action === 'replicator-run') polls.warnings.refreshSoon();
      if (action === 'config-updated') placementPoll.refreshNow();
      if (action === PROFILE_RENAMED) polls.instances.refreshSoon();
      // A PATCH is saved after its event, and sends none for the instances of other members.
      if (action === PROFILE_UPDATED) clock.setTimeout(() => readUsersOf(event), EVENT_LAG_MS);
      if (CHANGES_PLACEMENT.test(action)) placementPoll.refreshSoon();
      if (MOVES_INSTANCES.test(action)) {
        refreshInstancesNow();
        findSilentOperations();
      }
      if (INTERRUPTS_INSTANCE.test(action) && missesServerEvents(snapshot())) polls.operations.refreshSoon();
      // Events cannot update a list that has not been loaded, and a list in flight may predate the event.
      if (instancesRequestedAtMs === null || snapshot().rings.instances.status === 'refused') {
        if (changesInstance(event)) noteMissed();
        return;
      }
      reads.onEvent(event);
      follower.onEvent(event);
      if (action !== 'instance-migrated') return;
      clock.setTimeout(() => {
        if (!signal.aborted) follower.onEvent(event);
      }, RECHECK_MOVE_MS);
    },
    onOperationEnd(operation) {
      if (hasSucceeded(operation) || !mayFreeze(operation)) return;
      const { project = 'default' } = operation;
      for (const name of instanceNamesOf(operation))
        if (details.instances.lastReading({ project, name }) !== undefined)
          follower.refresh({ project, name });
    },
    refreshOperations: () => polls.operations.refreshSoon(),
    findSilentOperations,
    refreshPools: () => polls.pools.refreshSoon(),
    instancesRequestedAtMs: () => instancesRequestedAtMs,
    readInstance: follower.read,
    refreshInstances,
    refreshInstancesNow,
    refreshUnknown: () => polls.instances.refreshSoon(),
    markOutdated(before) {
      const { outdated = false, ...poll } = before.rings.instances;
      const sinceMs = Math.min(missed?.firstMs ?? Infinity, follower.behindSinceMs() ?? Infinity);
      const isOutdated = poll.status === 'ok' && now() - sinceMs > OUTDATED_AFTER_MS;
      if (isOutdated === outdated) return before;
      return {
        ...before,
        rings: { ...before.rings, instances: isOutdated ? { ...poll, outdated: true } : poll },
      };
    },
    reload() {
      refreshInstancesNow();
      for (const poll of [polls.operations, polls.warnings, placementPoll]) poll.refreshNow();
      polls.pools.refreshSoon();
    },
    onPublish(published) {
      if (canStallLists(published, now())) stalledAtMs = now();
      if (awaitsStarts(published) && Math.abs(now() - warningsRefreshedAtMs) >= WARNINGS_DURING_START_MS) {
        warningsRefreshedAtMs = now();
        polls.warnings.refreshNow();
      }
    },
  };
}

/** Whether a member is back from an outage, and has not started all of its instances yet. */
const awaitsStarts = ({ members, instanceEvidence }: ObservedSnapshot): boolean =>
  members.some(({ server_name, disruption }) => {
    const workload = instanceEvidence?.workloads?.get(server_name);
    return disruption?.phase === 'starting' && workload !== undefined && workload.end === undefined;
  });

/**
 * With this extension, operations and events are filtered by project, so a certificate without projects gets
 * empty results instead of an error. LXD 5.0 does not filter.
 */
export const LISTS_BY_PROJECT = 'operations_get_query_all_projects';

/**
 * Marks operations and events as denied if the server returns none only because the certificate cannot access
 * any project.
 */
export function withDeniedLists(
  snapshot: ClusterSnapshot,
  extensions: ReadonlySet<string> | null,
  nowMs: number,
): ClusterSnapshot {
  const { status, failure } = snapshot.rings.instances;
  if (status !== 'refused' || failure === null) return snapshot;
  const refused = (before: ClusterSnapshot, name: 'operations' | 'events'): ClusterSnapshot => {
    const poll = before.rings[name];
    if (poll.status !== 'ok') return before;
    return withSlowPollState(before, name, { ...failedAt(poll, failure, nowMs), everyMs: poll.everyMs });
  };
  return extensions?.has(LISTS_BY_PROJECT) === true
    ? refused(refused(snapshot, 'operations'), 'events')
    : snapshot;
}

/** Events that can change the location of many instances at once. */
const MOVES_INSTANCES = /^cluster-member-(?:evacuated|restored|renamed|removed|healed)$/;

/** Events that an evacuation or a scheduled snapshot can cause. */
const INTERRUPTS_INSTANCE = /^instance-(?:shutdown|stopped|migrated|paused)$/;

const SEVERITIES: ReadonlyMap<string, number> = new Map([
  ['high', 3],
  ['moderate', 2],
  ['low', 1],
]);

/**
 * Returns the unresolved warnings, sorted by severity and then by recency. Returns `before` if they are
 * unchanged.
 */
function unresolvedWarnings(list: readonly Warning[], before: Warning[]): Warning[] {
  const now = list
    .filter(({ status }) => status !== 'resolved')
    .toSorted(
      (a, b) =>
        (SEVERITIES.get(b.severity) ?? 0) - (SEVERITIES.get(a.severity) ?? 0) ||
        (b.lastSeenAtMs ?? 0) - (a.lastSeenAtMs ?? 0) ||
        a.uuid.localeCompare(b.uuid),
    )
    .slice(0, MAX_WARNINGS);
  return JSON.stringify(now) === JSON.stringify(before) ? before : now;
}
