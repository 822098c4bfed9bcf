/** Connects a cluster's current state, history, API client and polling. */

import { isDeepStrictEqual } from 'node:util';
import type { FastifyBaseLogger } from 'fastify';
import type { ClusterConfig } from '../config/config.ts';
import { withPin } from '../config/stored-pin.ts';
import { withOperator } from '../domain/activity/operator.ts';
import { withoutDismissed } from '../domain/instances/instance-problems.ts';
import type { WatchChoice } from '../domain/instances/watch-choices.ts';
import { endedRunOf } from '../domain/maintenance/maintenance-history.ts';
import { withHost } from '../domain/maintenance/maintenance-run.ts';
import { DAY_MS } from '../domain/time.ts';
import { wasKilled } from '../history/resume/resume-state.ts';
import { savedInstances } from '../history/resume/saved-instances.ts';
import { savedMembers } from '../history/resume/saved-members.ts';
import {
  type SavedClusterState,
  withReadTimeout,
  restoreSnapshot,
  lastVerdict,
  readSavedState,
  loadSavedState,
} from '../history/resume/saved-state.ts';
import type { HistoryStore } from '../history/store.ts';
import { createLxdClient } from '../lxd/client.ts';
import { createCostlyRequests } from '../lxd/costly-requests.ts';
import { NO_ADDRESSES, createEndpoints } from '../lxd/endpoints.ts';
import { createUserKeys } from '../lxd/user-keys.ts';
import { systemClock } from '../util/clock.ts';
import { withMovedTimes } from '../util/moved-times.ts';
import type { NetworkIdentity } from '../util/network-identity.ts';
import type { ActionRun } from '../wire/action.ts';
import type { ClusterView } from '../wire/delta.ts';
import type { LifecycleEvent } from '../wire/event.ts';
import type { LiveIncident } from '../wire/incident.ts';
import type { EndedMaintenanceRun, MaintenanceSummary } from '../wire/maintenance-summary.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import { createActionClient, createClusterCalls } from './calls.ts';
import type { CephState } from './ceph/collections.ts';
import type { ManagedCluster } from './cluster.ts';
import { withCompleteLists } from './complete-lists.ts';
import type { EndpointCache } from './endpoint-cache.ts';
import { createEventFrames } from './event-frames.ts';
import { createMetricsClient } from './metrics-client.ts';
import type { PinStore } from './pin-store.ts';
import type { RotatedCertificate } from './polling/certificate-rotation.ts';
import { canStallLists } from './polling/list-schedules.ts';
import { type ClusterPolling, pollCluster } from './polling/poll-cluster.ts';
import type { Spacing } from './polling/spacing.ts';
import { recordCluster } from './recording.ts';
import type { ClusterViews } from './state/cluster-views.ts';
import { createMemberDetails } from './state/member-details.ts';
import { withWatchChoices } from './state/monitoring.ts';
import { createOwnHostLocator } from './state/own-host.ts';
import { afterJump, shiftTimestamps } from './state/shift-timestamps.ts';
import { firstSnapshot } from './state/snapshot.ts';

export type ClusterDeps = {
  views: ClusterViews;
  spacing: Spacing;
  store: HistoryStore;
  /** The ID under which this proxy process writes history. */
  run: string;
  /** When a configuration reload interrupted the recording, if it did. */
  reloadedAtMs?: number | undefined;
  /** Stores discovered addresses. Null for a simulated cluster, whose addresses change with every run. */
  addresses: EndpointCache | null;
  /**
   * Stores the fingerprint of a renewed cluster certificate. Without this store, the renewed certificate is
   * reported again after a restart.
   */
  pins?: PinStore;
  networkIdentity?: (() => NetworkIdentity) | undefined;
  rollCallIntervalMs: number;
  probeIntervalMs: number;
  log: FastifyBaseLogger;
  now(): number;
  random(): number;
};

/** Creates the cluster with its last stored state. `onLoaded` is called just before it takes its key in the views. */
export async function openCluster(
  configured: ClusterConfig,
  deps: ClusterDeps,
  onLoaded?: () => void,
): Promise<ManagedCluster> {
  const { views, store, run, addresses, rollCallIntervalMs, probeIntervalMs, log, now } = deps;
  const { key, name } = configured;
  const watched = { key, name, demo: addresses === null, rollCallIntervalMs, probeIntervalMs };
  const savedAddresses = (await addresses?.load(key)) ?? NO_ADDRESSES;
  let recalled = await loadSavedState(store, key);
  onLoaded?.();
  const holding = recalled?.resumeState ?? null;
  const first = restoreSnapshot(firstSnapshot(watched, now()), holding, recalled?.samples);
  const clock = { ...systemClock, nowMs: now };
  const costly = createCostlyRequests({ clock, mayStall: () => canStallLists(view().snapshot, now()) });
  const client = costly.limit(createLxdClient(configured));
  const endpoints = createEndpoints(configured.endpoints, {
    saved: savedAddresses,
    members: new Map(Object.entries(configured.members ?? {})),
    onChange: (known) => void addresses?.save(key, known),
  });
  const members = createMemberDetails();
  members.instances.restore(savedInstances(holding));
  members.restore(savedMembers(recalled));
  const dismissed = new Map<string, string | null>();
  const events = createEventFrames();
  const view = (): ClusterView => views.view(key);
  const baseline = (): ClusterSnapshot => views.baseline(key);
  const routing = { endpoints, members: () => view().snapshot.members };
  const actor = createActionClient(configured, costly, routing);
  const metrics = createMetricsClient(configured, costly);
  let actions: ActionRun[] = [];
  let incident: LiveIncident | null = null;
  let silenced: Pick<ClusterSnapshot, 'parked' | 'silences'> = {};
  let maintenanceRun: MaintenanceSummary | null = null;
  let endedRun: EndedMaintenanceRun | null = null;
  views.add(first, recalled && { ...recalled, judged: lastVerdict(holding) });
  const recording = recordCluster({
    store,
    watched,
    members,
    configuredHealing: () => config.monitoring?.healing,
    operations: () => view().snapshot.operations,
    numberFrom: views.numberFrom,
    onReadable: (since) => void resumePolling(since, true),
    reloadedAtMs: deps.reloadedAtMs,
    isGenerated: configured.from === 'demo',
    log,
    now,
  });
  let config = configured;
  let watchChoices: readonly WatchChoice[] = [];
  let monitoring = config.monitoring;
  let userKeys = createUserKeys(config.clientKeyPem, monitoring?.visibleUserKeys);
  const setConfig = (next: ClusterConfig): void => {
    config = next;
    monitoring = withWatchChoices(next.monitoring, watchChoices);
    userKeys = createUserKeys(next.clientKeyPem, monitoring?.visibleUserKeys);
  };
  const ownHost = createOwnHostLocator({
    runsOn: () => config.monitoring?.runsOn,
    networkIdentity: deps.networkIdentity,
    instances: members.instances.lastKnown,
    warn: (message) => log.warn({ cluster: key }, message),
  });
  let ceph: CephState | null = null;
  let polling: ClusterPolling | undefined;
  /** True while another proxy polls the cluster and shares its state. */
  let isFollower = false;
  /** Incremented whenever polling stops, so that a pending takeover can detect that it is obsolete. */
  let generation = 0;
  /** True if a published change may not be in history yet. */
  let hasUnsavedChanges = false;

  const use = (next: ClusterConfig): void => {
    setConfig(next);
    client.use(next);
    actor.use(next);
    metrics.use(next);
    polling?.reconnect();
  };
  const adoptCertificate = async ({ fingerprint, by }: RotatedCertificate): Promise<void> => {
    const before = config;
    const next = withPin(before, fingerprint);
    const logged = { cluster: key, before: before.serverFingerprint, after: fingerprint, by };
    log.warn(logged, 'pinned the new cluster certificate');
    const savedPin = { insteadOf: next.settingsFingerprint ?? fingerprint, fingerprint };
    await deps.pins?.save(key, savedPin).catch((error: unknown) => {
      log.error(
        { err: error, cluster: key },
        'could not save the new cluster certificate: accept it again after the next restart',
      );
    });
    // A configuration that was reloaded in the meantime takes precedence.
    if (config === before) use(next);
  };
  /** A cluster that stays unreachable across a restart keeps its size, which ranks its outage. */
  const savedRunning = (): Pick<ClusterSnapshot, 'lastRunning'> => {
    const saved = members.instances.list() === null ? members.instances.lastKnown() : [];
    const running = saved.filter(({ status, lastKnown }) => (lastKnown?.status ?? status) === 'Running');
    return running.length > 0 ? { lastRunning: running.length } : {};
  };
  /** Adds the parts of a snapshot that do not come from polling. */
  const annotate = ({
    actions: _actions,
    incident: _incident,
    parked: _outOfService,
    silences: _silences,
    maintenanceRun: _maintenanceRun,
    endedMaintenanceRun: _endedRun,
    lastRunning: _lastRunning,
    ...rest
  }: ClusterSnapshot): ClusterSnapshot => ({
    ...rest,
    ...savedRunning(),
    ...(actions.length > 0 && { actions }),
    ...(incident !== null && { incident }),
    ...silenced,
    ...(maintenanceRun !== null && { maintenanceRun: withHost(maintenanceRun, rest) }),
    ...(endedRun !== null && now() - endedRun.endedAtMs < DAY_MS && { endedMaintenanceRun: endedRun }),
  });
  const attribute = (event: LifecycleEvent): LifecycleEvent =>
    withOperator(event, actions, actor.fingerprint());
  const publish = (snapshot: ClusterSnapshot, newEvents: readonly LifecycleEvent[] = []): void => {
    const { view: next, delta } = views.publish(annotate(snapshot), newEvents.map(attribute));
    hasUnsavedChanges ||= delta.changes.length > 0 || delta.events.length > 0;
    recording.add(next, delta);
  };
  const show = (next: ClusterView): void =>
    views.show({ ...next, snapshot: annotate(withoutDismissed(next.snapshot, dismissed)) });
  const publishAnnotations = (): void => {
    if (isFollower) show(view());
    // Otherwise the first snapshot from polling includes them.
    else if (polling !== undefined && baseline().parts.members.status !== 'pending') publish(baseline());
  };
  const stopPolling = (): void => {
    polling?.stop();
    polling = undefined;
    generation += 1;
  };
  const poll = (from: ClusterSnapshot, saved?: SavedClusterState): void => {
    polling = pollCluster({
      cluster: watched,
      first: from,
      wasKilled: wasKilled(saved?.resumeState ?? null),
      readRises: recording.history.rises,
      recording: () => recording.state() ?? view().snapshot.recording,
      client,
      costly,
      endpoints,
      validity: () => ({
        clientNotAfterMs: config.clientCertNotAfterMs,
        serverNotAfterMs: config.serverCertNotAfterMs,
        ...(config.metrics && { metricsNotAfterMs: config.metrics.clientCertNotAfterMs }),
      }),
      metricsClient: metrics.current,
      details: members,
      runs: () => actions,
      withOperator: attribute,
      dismissed: () => dismissed,
      monitoring: () => monitoring,
      userKeys: () => userKeys,
      withOwnHost: ownHost.apply,
      publish,
      published: baseline,
      onFrame: events.publish,
      onCeph: (state) => void (ceph = state),
      warn: (message) => log.warn({ cluster: key }, message),
      onMismatch: logMismatch(key, log),
      authority: () => config.authority ?? null,
      onSuccessor: (next) => void adoptCertificate(next),
      spacing: deps.spacing,
      countMembers: views.countMembers,
      countClusters: views.countClusters,
      clock,
      random: deps.random,
    });
  };
  /** Loads the last stored state, and ensures that new changes get higher IDs than the stored ones. */
  const readRecorded = async (): Promise<SavedClusterState | undefined> => {
    const [latest, lastId] = await Promise.all([readSavedState(store, key, view()), store.lastChangeId()]);
    if (!lastId.ok) return undefined;
    views.numberFrom(lastId.value);
    return latest;
  };
  /** Restarts polling and recording. Resumes from the stored state if it can be read. */
  const resumePolling = async (next: string, canRead: boolean): Promise<void> => {
    stopPolling();
    void recording.stop();
    const startGeneration = generation;
    const reading = canRead ? readRecorded() : Promise.resolve(undefined);
    let latest = await withReadTimeout(reading);
    if (startGeneration !== generation) return;
    if (canRead && latest === undefined) {
      // Poll while a slow store loads, so that users are not blocked. Changes in that interval are detected
      // again and recorded afterwards.
      poll(view().snapshot);
      latest = await reading;
      if (startGeneration !== generation) return;
      stopPolling();
    }
    let from = view().snapshot;
    if (latest !== undefined) {
      from = restoreSnapshot(firstSnapshot(watched, now()), latest.resumeState, latest.samples);
      members.instances.restore(savedInstances(latest.resumeState));
      members.restore(savedMembers(latest));
      views.resume(from, { ...latest, judged: lastVerdict(latest.resumeState) });
    }
    recording.start(next, latest);
    poll(from, latest);
  };

  return {
    key,
    labels: () => config.labels,
    monitoring: () => monitoring,
    userKeys: () => userKeys,
    view,
    members,
    ceph: () => ceph,
    findOwnHost: ownHost.find,
    history: recording.history,
    events,
    get: createClusterCalls({ ...routing, client }).get,
    actor() {
      const calls = actor.calls();
      return calls && withCompleteLists(calls, members);
    },
    showActions(runs) {
      actions = [...runs];
      if (isFollower) show(view());
      else publish(baseline());
    },
    showIncident(next, nextSilenced = {}) {
      if (isDeepStrictEqual([incident, silenced], [next, nextSilenced])) return;
      incident = next;
      silenced = nextSilenced;
      publishAnnotations();
    },
    showMaintenance(next) {
      if (isDeepStrictEqual(maintenanceRun, next)) return;
      maintenanceRun = next;
      publishAnnotations();
    },
    showMaintenanceEnd(outcome) {
      const next = endedRunOf(outcome);
      if (next === null || next.id === endedRun?.id || next.endedAtMs < (endedRun?.endedAtMs ?? 0)) return;
      endedRun = next;
      if (maintenanceRun?.id === next.id) maintenanceRun = null;
      publishAnnotations();
    },
    dismissProblems(dismissals) {
      if (dismissals.every(({ problem }) => dismissed.has(problem))) return;
      for (const { problem, by } of dismissals) dismissed.set(problem, by);
      if (isFollower) show(view());
      // Otherwise the first snapshot after polling starts applies the dismissal.
      else polling?.publish();
    },
    setWatchChoices(choices) {
      if (isDeepStrictEqual(choices, watchChoices)) return;
      watchChoices = choices;
      monitoring = withWatchChoices(config.monitoring, choices);
      polling?.publish();
    },
    requests: client.requests,
    config: () => config,
    start() {
      recording.start(run, recalled);
      poll(view().snapshot, recalled);
      recalled = undefined;
    },
    takeOver(next, canRead) {
      isFollower = false;
      return resumePolling(next, canRead);
    },
    follow() {
      isFollower = true;
      stopPolling();
      void recording.stop();
    },
    pollWithoutRecording() {
      isFollower = false;
      stopPolling();
      poll(view().snapshot);
    },
    *share() {
      yield { kind: 'events', value: events.recent() };
      yield* members.share();
      if (ceph !== null) yield { kind: 'ceph', value: ceph };
      yield { kind: 'view', value: view() };
    },
    applyShared(part) {
      if (part.kind === 'events') events.relay(part.value);
      else if (part.kind === 'ceph') ceph = part.value;
      else if (part.kind !== 'view') members.applyShared(part);
      else {
        show(part.value);
        const { snapshot } = view();
        members.record(snapshot);
        endpoints.learn(snapshot.members.map(({ url }) => url));
      }
    },
    async recorded() {
      if (!hasUnsavedChanges) return;
      hasUnsavedChanges = false;
      await recording.settled();
    },
    onClockJump(byMs) {
      if (polling === undefined) return;
      polling.stop();
      members.onClockJump(byMs);
      ceph = null;
      // Restart polling, because its timers were scheduled by the old clock.
      const moved = shiftTimestamps(baseline(), byMs, now());
      const move = afterJump(baseline().watchedSinceMs, byMs, now());
      members.instances.setRecords(withMovedTimes(members.instances.records(), move));
      views.redate(moved);
      poll(moved);
    },
    use,
    setOptions({ labels, monitoring: options }) {
      const { labels: _labels, monitoring: _monitoring, ...rest } = config;
      setConfig({ ...rest, ...(labels && { labels }), ...(options && { monitoring: options }) });
    },
    stopRecording() {
      polling?.flush();
      return recording.stop();
    },
    async stop() {
      polling?.flush();
      stopPolling();
      await recording.stop();
    },
    async close() {
      await Promise.all([client.close(), actor.close(), metrics.close()]);
    },
    async remove() {
      stopPolling();
      views.remove(key);
      events.end();
      await Promise.all([recording.stop(), client.close(), actor.close(), metrics.close()]);
    },
  };
}

/** Logs a pin mismatch once per server and certificate. */
function logMismatch(cluster: string, log: FastifyBaseLogger): (origin: string, message: string) => void {
  const logged = new Set<string>();
  return (origin, message) => {
    if (logged.has(`${origin} ${message}`)) return;
    logged.add(`${origin} ${message}`);
    log.error(
      { cluster, origin, reason: message },
      'certificate does not match the pin: Rollcall sends no requests to this server',
    );
  };
}
