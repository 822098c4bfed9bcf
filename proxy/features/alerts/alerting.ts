/**
 * Connects the parts of alerting to the clock and the store. Of the proxies that share a database, one
 * evaluates and sends, and the others serve the stored state.
 */

import { setTimeout as pause } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import { type NamedCluster, namesOf } from '#core/cluster/cluster-names.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { AlertChannel, AlertSettings } from '#core/config/config.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { unmatchedFilters } from '#core/domain/unmatched-names.ts';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore, StoreResult } from '#core/history/store.ts';
import { ok } from '#core/util/result.ts';
import type { Account } from '#core/wire/account.ts';
import type { AlertsResponse, AlertTestResponse, ChannelState, Silence } from '#core/wire/alerts.ts';
import type { Acknowledgment, Incident, LiveIncident } from '#core/wire/incident.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { createAcknowledgments } from './acknowledgments.ts';
import { createAlivePing } from './alive-ping.ts';
import { createChannelStatuses } from './channel-status.ts';
import { createDeliveryLog } from './delivery-log.ts';
import { createDispatcher } from './dispatcher.ts';
import { type IncidentQueries, createIncidentQueries } from './incident-queries.ts';
import { createLostRunCheck } from './lost-runs.ts';
import { testChannels } from './messages.ts';
import { validityOf } from './model/announcements.ts';
import { summaryOf } from './model/engine.ts';
import { handledOf } from './model/handled.ts';
import { findOutOfService } from './model/out-of-service.ts';
import { withSilence } from './model/routing.ts';
import { type NewSilence, activeSilences, silenceId, silencesAt } from './model/silences.ts';
import { accountOfState } from './model/tracked-account.ts';
import { waitsFor } from './model/waits-for.ts';
import { attemptsOf } from './recipients.ts';
import { createRecordBuffer } from './record-buffer.ts';
import { deleted, loadRecords, silenceRecord } from './records.ts';
import { followRenames } from './renamed-subjects.ts';
import { type ResenderDeps, createResender } from './resender.ts';
import type { Send } from './send.ts';
import { type TrackerDeps, createTracker } from './tracker.ts';

/** A method that returns a `StoreResult` has no effect unless its change was stored. */
export type Alerting = {
  state(): AlertsResponse;
  incidents: IncidentQueries;
  /** Returns undefined unless the incident is open. */
  accountOf(incident: string): Account | undefined;
  silence(draft: NewSilence, by: string | null): StoreResult<Silence>;
  unsilence(silence: Silence): StoreResult<void>;
  acknowledge(incident: string, acknowledgment: Acknowledgment): StoreResult<void>;
  test(channels: readonly AlertChannel[]): Promise<AlertTestResponse>;
  /** Reloads the stored state, which other proxies may have changed. */
  refresh(): StoreResult<void>;
  isActive(): boolean;
  /** Starts or stops evaluating and sending. */
  setActive(isActive: boolean): Promise<void>;
  /** Stops immediately, and resolves when the buffered writes are stored or the store has timed out. */
  stop(): Promise<void>;
};

type WatchedCluster = NamedCluster & Pick<Cluster, 'showIncident'>;

export type AlertingDeps = Pick<TrackerDeps, 'clockJumpMs' | 'timeZone' | 'logDecisions' | 'recentEdits'> & {
  settings: AlertSettings;
  clusters: { all(): readonly WatchedCluster[] };
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  /** The base URL for links in messages. If null, messages have no link. */
  publicUrl: string | null;
  send: Send;
  resend: ResenderDeps['resend'];
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>;
  now(): number;
  checkIntervalMs?: number;
  /** The delay before the first retry of a failed delivery. */
  retryDelayMs?: number;
};

/** Messages are stored before they are sent, but a store that hangs delays alerting only by this long. */
const STORE_WAIT_MS = 2000;
export const withTimeout = (work: Promise<unknown>): Promise<unknown> =>
  Promise.race([work, pause(STORE_WAIT_MS, undefined, { ref: false })]);

/** Loads the stored state. Nothing is evaluated or sent until `setActive(true)`. */
export async function startAlerting(deps: AlertingDeps): Promise<Alerting> {
  const { settings, clusters, store, send, log, now, checkIntervalMs = 1000, retryDelayMs = 1000 } = deps;
  const { channels } = settings;
  let silences: Silence[] = [];
  let [isActive, wantsActive, hasStopped] = [false, false, false];
  let [hasLoaded, isStale] = [false, false];
  let lastLoad: Promise<unknown> = Promise.resolve();
  let nextLoad: StoreResult<void> | null = null;

  const parse = createRecordParser(log);
  const buffer = createRecordBuffer(deps);
  // A write before the first load would overwrite the stored state instead of merging with it.
  const flush = async (): Promise<void> => (hasLoaded ? buffer.flush() : undefined);
  const statuses = createChannelStatuses(buffer, now);
  const deliveries = createDeliveryLog(buffer, now);
  const acknowledgments = createAcknowledgments(buffer, parse);
  const tracker = createTracker({
    ...deps,
    buffer,
    notify: (queued) => dispatcher.notify(queued),
    onDuplicate: deliveries.redirect,
  });
  const parts = { ...deps, channels, buffer, statuses };
  const resender = createResender({ ...parts, isOpen: tracker.isOpen });
  const save = (): Promise<unknown> => withTimeout(flush());
  const dispatcher = createDispatcher({
    ...parts,
    deliveries,
    resender,
    save,
    retryDelayMs,
    validityOf: (message) =>
      validityOf(
        message,
        (cluster) =>
          clusters
            .all()
            .find(({ key }) => key === cluster)
            ?.view().snapshot.maintenanceRun,
      ),
  });
  const checkLostRuns = createLostRunCheck({ ...parts, notify: dispatcher.notify });
  const pingAlive = createAlivePing(settings.aliveUrl, log, now);

  const snapshots = (): Map<string, ClusterSnapshot> =>
    new Map(clusters.all().map(({ key, view }) => [key, view().snapshot]));
  const currentSilences = (): Silence[] => silencesAt(silences, now());
  const openIncidents = (): Incident[] =>
    tracker
      .openIncidents()
      .map((incident) => withSilence(acknowledgments.overlay(incident), silences, now()));
  const liveOf = (incident: Incident): LiveIncident => {
    const tracked = tracker.stateOf(incident.id)?.problems ?? [];
    return {
      ...summaryOf(incident),
      waitsFor: waitsFor(tracked, settings.afterMs),
      ...handledOf(incident, tracked),
    };
  };
  const publish = (): void => {
    // A proxy that neither evaluates nor reads the store cannot know whether an incident is still open.
    const open = isStale && !isActive ? [] : openIncidents();
    const byCluster = new Map(open.map((incident) => [incident.cluster, incident]));
    for (const cluster of clusters.all()) {
      const incident = byCluster.get(cluster.key);
      const outOfService = findOutOfService(cluster.view().snapshot, silences, incident, now());
      const scopes = activeSilences(silences, cluster.key, now()).map(({ member, instance }) => ({
        member,
        ...(instance && { instance }),
      }));
      cluster.showIncident(incident === undefined ? null : liveOf(incident), {
        ...(outOfService && { parked: outOfService }),
        ...(scopes.length > 0 && { silences: scopes }),
      });
    }
  };
  const applyAcknowledgments = (): void => {
    if (isActive) acknowledgments.apply((each) => tracker.acknowledge(each, snapshots(), silences));
  };
  const applyRenames = (): void => {
    const renames = isActive ? statuses.applyRenames(channels) : new Map<string, string>();
    if (renames.size === 0) return;
    tracker.rename(renames);
    resender.rename(renames);
  };
  const renamedSilences = followRenames(now());
  const moveSilences = (): void => {
    const moved = clusters.all().flatMap((cluster) => renamedSilences(cluster, silences));
    if (!isActive || moved.length === 0) return;
    buffer.put(moved.map(silenceRecord));
    silences = silences.map((silence) => moved.find(({ id }) => id === silence.id) ?? silence);
  };
  const stateOf = (channel: AlertChannel): ChannelState => {
    const state = dispatcher.stateOf(channel);
    const warning = unmatchedFilters(channel, clusters.all().map(namesOf)).join('; ');
    return warning === '' ? state : { ...state, warning, problem: state.problem ?? warning };
  };
  const load = async (): StoreResult<void> => {
    nextLoad = null;
    const loaded = await loadRecords(store, buffer, parse);
    if (hasStopped) return ok(undefined);
    if (!loaded.ok && !isStale)
      log.error(
        { reason: loaded.error.message },
        'failed to load stored alerts: retrying until they are readable',
      );
    isStale = !loaded.ok;
    if (!loaded.ok) return loaded;
    hasLoaded = true;
    silences = loaded.value.silences;
    tracker.load(loaded.value);
    acknowledgments.load(loaded.value.acknowledgments);
    statuses.load(loaded.value.statuses);
    resender.load(loaded.value.firing);
    applyRenames();
    dispatcher.load(loaded.value.messages);
    publish();
    return ok(undefined);
  };
  /** Loads run one at a time, so that an older result cannot replace a newer one. */
  const refresh = (): StoreResult<void> => {
    nextLoad ??= lastLoad.then(load);
    lastLoad = nextLoad;
    return nextLoad;
  };
  const ensureLoaded = async (): StoreResult<void> => (hasLoaded ? ok(undefined) : refresh());
  const check = (): void => {
    if (isStale) void refresh();
    moveSilences();
    applyAcknowledgments();
    if (isActive) {
      tracker.evaluate(snapshots(), silences);
      dispatcher.resendOpenAlerts();
      void checkLostRuns(clusters.all().map(({ key }) => key));
      if (!channels.some(dispatcher.isBlocked)) pingAlive();
    }
    publish();
    void flush();
  };

  await refresh();
  const timer = setInterval(check, checkIntervalMs);

  return {
    state: () => ({
      channels: channels.map(stateOf),
      alerts: tracker.alerts(),
      silences: currentSilences(),
    }),
    incidents: createIncidentQueries({ buffer, parse, openIncidents }),
    accountOf(incident) {
      const state = tracker.stateOf(incident);
      const snapshot = state && snapshots().get(state.cluster);
      return state && accountOfState(state, snapshot ? situationOf(snapshot, now()) : null);
    },
    async silence(draft, by) {
      const loaded = await ensureLoaded();
      const silence = { ...draft, id: silenceId(draft, by), by };
      const written = loaded.ok ? await buffer.commit([silenceRecord(silence)]) : loaded;
      if (!written.ok) return written;
      silences = [...currentSilences().filter(({ id }) => id !== silence.id), silence];
      return ok(silence);
    },
    async unsilence(silence) {
      const written = await buffer.commit([deleted(silenceRecord(silence))]);
      if (written.ok) silences = silences.filter(({ id }) => id !== silence.id);
      return written;
    },
    async acknowledge(incident, acknowledgment) {
      const loaded = await ensureLoaded();
      const written = loaded.ok ? await acknowledgments.add(incident, acknowledgment) : loaded;
      if (!written.ok) return written;
      applyAcknowledgments();
      publish();
      void flush();
      return written;
    },
    test: (selected) =>
      testChannels(selected, send, now(), (channel, sent) =>
        statuses.record(channel, attemptsOf(channel, sent)),
      ),
    refresh,
    isActive: () => isActive,
    async setActive(next) {
      wantsActive = next;
      if (!next) dispatcher.setSending((isActive = false));
      // Continue from the previous proxy's last write. Without the database, the last load applies.
      await withTimeout(refresh());
      isActive = wantsActive && !hasStopped;
      applyRenames();
      dispatcher.setSending(isActive);
    },
    async stop() {
      hasStopped = true;
      clearInterval(timer);
      dispatcher.setSending((isActive = false));
      await save();
    },
  };
}
