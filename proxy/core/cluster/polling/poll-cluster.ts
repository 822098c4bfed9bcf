/** Connects the components that poll one cluster and publish its snapshots. */

import type { MonitoringConfig } from '#core/config/config.ts';
import { requestorLabel } from '#core/domain/activity/operator.ts';
import { createRequestorFinder } from '#core/domain/instances/event-requestors.ts';
import type { ObservedSnapshot } from '#core/domain/instances/instance-evidence.ts';
import { indexOperations } from '#core/domain/instances/instance-requests.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import type { HistoryReader } from '#core/history/history.ts';
import type { Authority } from '#core/lxd/authority.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import type { CostlyRequests } from '#core/lxd/costly-requests.ts';
import type { Endpoints } from '#core/lxd/endpoints.ts';
import { IDENTITIES_EXTENSION } from '#core/lxd/read/grant.ts';
import { fetchStartError } from '#core/lxd/read/start-log.ts';
import { fetchClients, fetchUserName } from '#core/lxd/read/user-name.ts';
import type { UserKeys } from '#core/lxd/user-keys.ts';
import { requestCheck } from '#core/outbound/check.ts';
import type { Clock } from '#core/util/clock.ts';
import { err } from '#core/util/result.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Recording } from '#core/wire/history-point.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { CephState } from '../ceph/collections.ts';
import { readCeph } from '../ceph/managers.ts';
import { createConclusion } from '../conclude.ts';
import { createInspectionPoll } from '../inspection/inspection-poll.ts';
import { createAddressSensor } from '../sensors/address-sensor.ts';
import { createBackupSensor } from '../sensors/backup-sensor.ts';
import { createCephSensor } from '../sensors/ceph-sensor.ts';
import { createCheckSensor } from '../sensors/check-sensor.ts';
import { createClientSensor } from '../sensors/client-sensor.ts';
import { createClockSensor } from '../sensors/clock-sensor.ts';
import { createOperationSensor } from '../sensors/operation-sensor.ts';
import { createPauseSensor } from '../sensors/pause-sensor.ts';
import { createPollSensor } from '../sensors/poll-sensor.ts';
import { createPoolSensor } from '../sensors/pool-sensor.ts';
import { createReplicatorSensor } from '../sensors/replicator-sensor.ts';
import { type Sensors, isTurnedOff, readSensors } from '../sensors/sensor.ts';
import { createSnapshotSensor } from '../sensors/snapshot-overdue.ts';
import { createUsageSensors } from '../sensors/usage.ts';
import { createCurrentSnapshot } from '../state/current-snapshot.ts';
import { createLiveRises } from '../state/live-rises.ts';
import { createMaintenanceTracker } from '../state/maintenance-tracker.ts';
import { createMemberConditions } from '../state/member-conditions.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { withMonitoring, withOfflineThreshold } from '../state/monitoring.ts';
import { createOperations } from '../state/operations.ts';
import type { PolledClusterInfo } from '../state/snapshot.ts';
import { detectAccessChange } from './access-change.ts';
import { createAvailabilityPoll } from './availability-poll.ts';
import type { RotatedCertificate } from './certificate-rotation.ts';
import { createClientNames } from './client-names.ts';
import { startClusterPolls, withDeniedLists } from './cluster-polls.ts';
import { checkDatabaseAccess } from './database-checks.ts';
import { startEventDispatcher } from './event-dispatcher.ts';
import { sentAtMsOf } from './event-time.ts';
import { warnOfInvalidIgnores } from './ignore-warnings.ts';
import { createInstanceMonitor } from './instance-monitor.ts';
import { createMemberListPoll } from './member-list-poll.ts';
import { createMemberMonitor } from './member-monitor.ts';
import { createMemberPolls, withUnsupportedPolls } from './member-polls.ts';
import { createPollFailures } from './poll-failures.ts';
import { createPollScheduler } from './poll-scheduler.ts';
import { startReplicatorPoll } from './replicator-poll.ts';
import { PUBLISH_DELAY_MS, type SnapshotPublisher, createSnapshotPublisher } from './snapshot-publisher.ts';
import { type Spacing, createSpacing } from './spacing.ts';
import { watchTrust } from './trust-watch.ts';
import { withUsagePoll } from './usage-poll.ts';
import { createUserNames } from './user-names.ts';

const LOOKUP_MS = 5000;

export type ClusterPollingDeps = {
  cluster: PolledClusterInfo;
  /** The initial snapshot. */
  first: ClusterSnapshot;
  /** Whether the process that recorded `first` ended without shutting down. */
  wasKilled?: boolean;
  /** Both clients must apply the limits of `costly`. */
  client: LxdClient;
  costly: CostlyRequests;
  /** Returns the client of the metrics certificate, or null if none is configured. */
  metricsClient?: () => LxdClient | null;
  endpoints: Endpoints;
  /** Expiry times of the configured certificates, in Unix ms. Null if unknown. */
  validity(): ClusterSnapshot['certificates'];
  /** Publishes a snapshot with the events received since the previous call, oldest first. */
  publish(snapshot: ObservedSnapshot, events: readonly LifecycleEvent[]): void;
  /** Returns the last published snapshot, with the parts that polling does not provide. */
  published?: () => ClusterSnapshot;
  recording(): Recording;
  readRises?: HistoryReader['rises'];
  /** Actions that were started from Rollcall. */
  runs?: () => readonly ActionRun[];
  /** Adds the user whose action caused the event. */
  withOperator?: (event: LifecycleEvent) => LifecycleEvent;
  monitoring?: () => MonitoringConfig | undefined;
  userKeys?: () => UserKeys;
  withOwnHost?: (snapshot: ClusterSnapshot) => ClusterSnapshot;
  /** Who dismissed an instance problem, a failed backup or a disruption, by its ID. */
  dismissed?: () => ReadonlyMap<string, string | null>;
  details: MemberDetails;
  /** Receives each message from the event WebSocket before it is validated. */
  onFrame(frame: unknown): void;
  onCeph?: (state: CephState) => void;
  warn?: (message: string) => void;
  /** Called on every attempt in which a server's certificate does not match the pin. */
  onMismatch(origin: string, message: string): void;
  /** The configured CA that may issue a replacement cluster certificate. */
  authority?: () => Authority | null;
  /** Called with a new cluster certificate that the caller should persist and pin. */
  onSuccessor?: (next: RotatedCertificate) => void;
  /** Staggers new connections across all clusters. Omit it if there is only one cluster. */
  spacing?: Spacing;
  /** Counts the members of all polled clusters. */
  countMembers?: () => number;
  countClusters?: () => number;
  clock: Clock;
  random(): number;
};

export type ClusterPolling = {
  /** Retries immediately. Call it after the client certificate or pin has changed. */
  reconnect(): void;
  publish(): void;
  /** Publishes the events that would be lost by a stop. */
  flush(): void;
  stop(): void;
};

export function pollCluster(deps: ClusterPollingDeps): ClusterPolling {
  const { cluster, client, costly, endpoints, details, clock, random, spacing = createSpacing(clock) } = deps;
  const now = clock.nowMs;
  const rises = deps.readRises && createLiveRises({ details, read: deps.readRises });
  const controller = new AbortController();
  const { signal } = controller;
  const current = createCurrentSnapshot(deps.first);
  const snapshot = current.get;
  const failures = createPollFailures(now);
  const shared = { client, costly, failures, endpoints, details, current, snapshot, clock, random, signal };
  const clientNames = createClientNames(async () => {
    const [origin] = candidates();
    const hasIdentities = extensions()?.has(IDENTITIES_EXTENSION) === true;
    if (origin === undefined) return null;
    const request = fetchClients(client, origin, hasIdentities, { deadlineMs: LOOKUP_MS, signal });
    const clients = await failures.watch('clients', '', request);
    return clients.ok ? clients.value : null;
  });
  const userNames = createUserNames({
    async fetch(id) {
      const [origin] = candidates();
      if (origin === undefined) return err({ kind: 'refused', message: 'no member responds' });
      const hasIdentities = extensions()?.has(IDENTITIES_EXTENSION) === true;
      return fetchUserName(client, origin, { id, hasIdentities }, { deadlineMs: LOOKUP_MS, signal });
    },
    listedName: clientNames.userName,
    onNamed(id, name) {
      operations.name(id, name);
      instanceMonitor.states.nameActor(requestorLabel(id), name);
    },
    clock,
  });
  const operations = createOperations(
    (name) => snapshot().members.some(({ server_name }) => server_name === name),
    userNames.nameOf,
    details.repeatedOperations,
    () => listPoll.extensions()?.has('operation_requestor') === true,
  );
  const withRequestor = createRequestorFinder();
  const withUser = (event: LifecycleEvent): LifecycleEvent =>
    userNames.withName(deps.withOperator?.(event) ?? event);

  const instanceMonitor = createInstanceMonitor({
    ...deps,
    operations,
    polls: () => clusterPolls,
    async readStartError(instance) {
      const [origin] = candidates();
      return origin ? fetchStartError(client, origin, instance, { deadlineMs: LOOKUP_MS, signal }) : null;
    },
    publishWithin: (ms) => publisher.publishWithin(ms),
    signal,
  });

  const withOwnState = (polled: ClusterSnapshot): ClusterSnapshot => {
    const configured = deps.validity();
    const serverNotAfterMs = client.serverNotAfterMs() ?? configured.serverNotAfterMs;
    return {
      ...polled,
      certificates: { ...configured, serverNotAfterMs },
      trust: trustWatch.trust(),
      observedAtMs: now(),
      operations: operations.list(now()),
      recording: deps.recording(),
    };
  };

  const checkAccess = detectAccessChange(() => {
    trustWatch.refreshGrant();
    for (const origin of candidates()) events.disconnectFrom(origin);
  });
  const checkIgnores = warnOfInvalidIgnores((message) => deps.warn?.(message));

  const conditions = createMemberConditions(deps.first.members, details);
  const availabilityPoll = createAvailabilityPoll({
    ...shared,
    poolNames: () => clusterPolls.poolNames(),
    onResult(url, result, endsWait) {
      if (conditions.update(url, result, now()) || endsWait) publisher.publishWithin(PUBLISH_DELAY_MS.urgent);
    },
  });

  const maintenance = createMaintenanceTracker({
    members: deps.first.members,
    refreshMembers: () => scheduler.refreshSoon(),
    refreshInstances: (when) =>
      when === 'now' ? clusterPolls.refreshInstancesNow() : clusterPolls.refreshUnknown(),
  });

  const publisher: SnapshotPublisher = createSnapshotPublisher({
    ...shared,
    observe: [
      withOwnState,
      checkDatabaseAccess({ ...shared, onChange: () => publisher.publishWithin(PUBLISH_DELAY_MS.urgent) }),
      instanceMonitor.markUnknown,
      (polled) => deps.withOwnHost?.(polled) ?? polled,
      (polled) => clusterPolls.markOutdated(polled),
      (polled) => withMonitoring(polled, deps.monitoring?.()),
      (polled) => withOfflineThreshold(polled, details.placementSettings(), deps.monitoring?.()),
      (polled) => withUnsupportedPolls(polled, monitor.extensionsOf, now()),
      (polled) => withDeniedLists(polled, listPoll.extensions(), now()),
      details.mergeInto,
    ],
    conclude: createConclusion({
      first: deps.first,
      wasKilled: deps.wasKilled ?? false,
      maintenance,
      runs: () => deps.runs?.() ?? [],
      instances: details.instances,
      instancesRequestedAtMs: () => clusterPolls.instancesRequestedAtMs(),
      states: instanceMonitor.states,
      serverOf: details.serverOf,
      watch: () => deps.monitoring?.()?.watch,
      dismissed: () => deps.dismissed?.() ?? new Map(),
      lastOomKillAtMs: details.usage.lastOomKillAtMs,
      conditions: conditions.apply,
      readings: [
        availabilityPoll.markUnchecked,
        (observed, received) => {
          // The polled snapshot still has the problems from when polling started.
          const { problems = [] } = deps.published?.() ?? observed;
          inspectionPoll.onPublish({ ...observed, problems }, received);
          return {
            ...observed,
            vanishedOperations: operations.vanished(now()),
            ...(rises && { risesOf: rises(observed.members, now()) }),
            readings: readSensors(sensors, { ...observed, problems }, deps.monitoring?.(), details.instances),
          };
        },
      ],
    }),
    attribute: maintenance.attribute,
    withName: (event) => clientNames.withName(userNames.withName(event)),
    withAuthor: (event) => withUser(withRequestor(event, indexOperations(operations.all()))),
    awaitsName: (event) => userNames.isPending(event) || clientNames.isPending(event),
    sentAtMs(event, receivedAtMs) {
      const member = snapshot().members.find(({ server_name }) => server_name === event.location);
      return sentAtMsOf(event, receivedAtMs, member && monitor.clockOf(member.url));
    },
    pingEvents: (onPong) => events.ping(onPong),
    onPublish(published, received, comparisons) {
      deps.publish(published, [...received, ...comparisons]);
      availabilityPoll.onPublish(published, received);
      clusterPolls.onPublish(published);
      checkAccess(published);
      events.onInstances(details.instances.list());
      checkIgnores(details.instances.list());
    },
  });

  const scheduler = createPollScheduler({
    ...shared,
    cluster,
    spacing,
    // If every request hangs, history must still record that the data has become stale.
    onTick: publisher.publishIfIdle,
    pollMemberList: () => listPoll.run(),
    onPolled: (before) => monitor.onListPolled(before),
    probeAll: () => monitor.probeAll(),
  });

  const listPoll = createMemberListPoll({
    ...shared,
    update: publisher.update,
    userKeys: deps.userKeys,
    probeResponseAt: (origin) => monitor.probeResponseAt(origin),
    onResponse: scheduler.onResponse,
    onWaiting: () => monitor.probeAll(),
    onLeft: (origin) => events.disconnectFrom(origin),
    onMismatch(origin, message) {
      deps.onMismatch(origin, message);
      trustWatch.onMismatch();
    },
  });
  const { candidates, extensions } = listPoll;

  const clusterPolls = startClusterPolls({
    ...shared,
    update: (step, canWait = false) =>
      publisher.update(step, canWait ? PUBLISH_DELAY_MS.routine : PUBLISH_DELAY_MS.probe),
    spacing,
    operations,
    isWatched: (instance) => isWatched(instance, deps.monitoring?.()?.watch),
    userKeys: deps.userKeys,
    candidates,
    extensions,
  });

  const detailPolls = createMemberPolls({
    ...shared,
    onPollState(name, step) {
      current.setPollState(name, step);
      publisher.publishWithin(PUBLISH_DELAY_MS.routine);
    },
    probeIntervalMs: cluster.probeIntervalMs,
    countMembers: deps.countMembers ?? (() => snapshot().members.length),
    extensionsOf: (url) => monitor.extensionsOf(url),
    poolNames: clusterPolls.poolNames,
    onPoolError: clusterPolls.refreshPools,
  });

  const memberPolls = withUsagePoll(detailPolls, {
    ...shared,
    metricsClient: deps.metricsClient ?? (() => null),
    onOomKill(event, ref) {
      const instance = details.instances.lastReading(ref);
      if (!isTurnedOff('oom-kills', deps.monitoring?.(), instance)) publisher.addEvent(event);
    },
    probeIntervalMs: cluster.probeIntervalMs,
    countMembers: deps.countMembers ?? (() => snapshot().members.length),
    extensionsOf: (url) => monitor.extensionsOf(url),
  });

  const trustWatch = watchTrust({
    ...shared,
    onChange: () => publisher.publishWithin(PUBLISH_DELAY_MS.urgent),
    candidates,
    extensions,
    countClusters: deps.countClusters ?? (() => 1),
    authority: deps.authority ?? (() => null),
    onSuccessor: deps.onSuccessor,
  });

  const replicatorPoll = startReplicatorPoll({ ...shared, candidates, extensions });

  const components = { ...shared, publisher, scheduler, listPoll, clusterPolls, memberPolls, trustWatch };
  const events = startEventDispatcher({
    ...components,
    operations,
    onFrame: deps.onFrame,
    onOpen() {
      clientNames.reload();
      replicatorPoll.reload();
    },
    onLifecycleEvent(event) {
      userNames.onEvent(event);
      clientNames.onEvent(event);
      replicatorPoll.onEvent(event);
      instanceMonitor.onEvent(withUser(event));
    },
  });
  const monitor = createMemberMonitor({
    ...components,
    spacing,
    onProbeFailure: events.disconnectFrom,
    onRecovery() {
      clusterPolls.reload();
      events.retryNow();
    },
  });

  const inspectionPoll = createInspectionPoll({ ...shared, candidates, monitoring: deps.monitoring });
  const sensors: Sensors = {
    'snapshot-overdue': createSnapshotSensor(inspectionPoll),
    'address-lost': createAddressSensor(inspectionPoll, details.instances),
    'backup-failed': createBackupSensor({
      operations: operations.all,
      instances: details.instances,
      dismissed: () => deps.dismissed?.() ?? new Map(),
    }),
    'instance-paused': createPauseSensor(details.instances),
    'replicator-failing': createReplicatorSensor(details.replicators),
    'client-expiring': createClientSensor(clientNames),
    'check-failing': createCheckSensor({
      request: (check) => requestCheck(check, signal),
      published: deps.published ?? snapshot,
      now,
    }),
    'operation-stuck': createOperationSensor(),
    'clock-skew': createClockSensor(monitor.clockOf),
    ...createUsageSensors(details),
    'pool-unreadable': createPoolSensor(details),
    'ceph-health': createCephSensor({
      read: (config) => readCeph(config, signal),
      onState: (state) => {
        if (!signal.aborted) deps.onCeph?.(state);
      },
      instances: details.instances.list,
      published: deps.published ?? snapshot,
      now,
    }),
    'not-monitored': createPollSensor(failures, details),
  };

  publisher.publish();
  scheduler.start();

  return {
    publish: publisher.publish,
    flush: publisher.flush,
    reconnect() {
      trustWatch.reset();
      scheduler.retryNow();
    },
    stop() {
      controller.abort();
      scheduler.stop();
      publisher.stop();
    },
  };
}
