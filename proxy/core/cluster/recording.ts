/** Writes one cluster's history to the store and provides read access to it. */

import type { FastifyBaseLogger } from 'fastify';
import type { HistoryReader } from '../history/history.ts';
import { createHistoryReader } from '../history/read/reader.ts';
import type { SavedClusterState } from '../history/resume/saved-state.ts';
import type { HistoryStore } from '../history/store.ts';
import type { UnreadableRow } from '../history/stored/read.ts';
import { type Recorder, createRecorder } from '../history/write/recorder.ts';
import type { ClusterView, Delta } from '../wire/delta.ts';
import type { Recording } from '../wire/history-point.ts';
import type { Operation } from '../wire/operation.ts';
import { agreesWithOwnClock } from './sensors/clock-sensor.ts';
import type { MemberDetails } from './state/member-details.ts';
import { type PolledClusterInfo, firstSnapshot } from './state/snapshot.ts';

export type RecordingDeps = {
  store: HistoryStore;
  watched: PolledClusterInfo;
  members: MemberDetails;
  /** Returns the `healing` option of the cluster's configuration. */
  configuredHealing?(): boolean | undefined;
  /** Returns the operations that are currently running. */
  operations(): readonly Operation[];
  /** Receives the highest stored change ID when another proxy may have written changes. */
  numberFrom(lastChangeId: number): void;
  /**
   * Called when a store that was unreadable at startup becomes readable. Recording must then restart from the
   * stored state.
   */
  onReadable(run: string): void;
  reloadedAtMs?: number | undefined;
  isGenerated?: boolean;
  log: FastifyBaseLogger;
  now(): number;
};

export type ClusterRecording = {
  history: HistoryReader;
  /**
   * Starts recording from the stored state, if it could be loaded. May be called again with the same `run`.
   */
  start(run: string, recalled: SavedClusterState | undefined): void;
  add(view: ClusterView, delta: Delta): void;
  /** Null while recording is stopped. */
  state(): Recording | null;
  /**
   * Resolves when all added views have been written to history, or after a short timeout so that a waiting
   * request is not blocked.
   */
  settled(): Promise<void>;
  /** Flushes pending writes and stops recording until the next `start`. */
  stop(): Promise<void>;
};

/**
 * Data older than this is assumed to be in the store already, so reading it does not wait for pending writes.
 */
const WRITTEN_AFTER_MS = 10_000;

export function recordCluster(deps: RecordingDeps): ClusterRecording {
  const { store, watched, members, log, now } = deps;
  const cluster = watched.key;
  const onUnreadable = logUnreadable(cluster, log);
  let recorder: Recorder | null = null;
  let lastRun = '';
  let startedAtMs = 0;
  const past = createHistoryReader({
    store,
    cluster,
    empty: (atMs) => firstSnapshot(watched, atMs),
    runningOperations: deps.operations,
    onUnreadable,
    now,
  });
  /** Wait for pending writes, because the browser requests history as soon as it receives a change. */
  const flushUpTo = async (toMs: number): Promise<HistoryReader> => {
    if (toMs > now() - WRITTEN_AFTER_MS) await recorder?.settled();
    return past;
  };
  return {
    history: {
      view: async (atMs) => (await flushUpTo(atMs)).view(atMs),
      detail: async (member, atMs) => (await flushUpTo(atMs)).detail(member, atMs),
      hardware: async (member, atMs) => (await flushUpTo(atMs)).hardware(member, atMs),
      instances: async (member, atMs) => (await flushUpTo(atMs)).instances(member, atMs),
      allInstances: async (atMs) => (await flushUpTo(atMs)).allInstances(atMs),
      instance: async (instance, range, atMs) => (await flushUpTo(atMs)).instance(instance, range, atMs),
      spans: async (query) => (await flushUpTo(query.toMs)).spans(query),
      placement: async (atMs) => (await flushUpTo(atMs)).placement(atMs),
      hasInstance: past.hasInstance,
      statusHistory: async (fromMs, toMs, ...rest) =>
        (await flushUpTo(toMs)).statusHistory(fromMs, toMs, ...rest),
      levels: async (fromMs, toMs, signal) => (await flushUpTo(toMs)).levels(fromMs, toMs, signal),
      problems: async (fromMs, toMs, recordedByMs) =>
        (await flushUpTo(recordedByMs)).problems(fromMs, toMs, recordedByMs),
      shownProblems: async (query) => (await flushUpTo(query.toMs)).shownProblems(query),
      transitions: async (fromMs, toMs, ...rest) =>
        (await flushUpTo(toMs)).transitions(fromMs, toMs, ...rest),
      changes: async (query) => (await flushUpTo(query.toMs)).changes(query),
      occurrences: async (query) => (await flushUpTo(query.toMs)).occurrences(query),
      activity: async (query) => (await flushUpTo(query.toMs)).activity(query),
      digestOccurrences: async (query) => (await flushUpTo(query.toMs)).digestOccurrences(query),
      instanceUsage: async (instance, fromMs, toMs) =>
        (await flushUpTo(toMs)).instanceUsage(instance, fromMs, toMs),
      usageOnMember: async (member, fromMs, toMs) =>
        (await flushUpTo(toMs)).usageOnMember(member, fromMs, toMs),
      // These reads do not wait for pending writes, because samples are only recorded once a minute.
      series: past.series,
      usageBreakdown: past.usageBreakdown,
      storageBreakdown: past.storageBreakdown,
      saturation: past.saturation,
      rises: async (query) => (await flushUpTo(query.atMs)).rises(query),
      samples: past.samples,
      sampleSteps: past.sampleSteps,
      trends: past.trends,
      usage: past.usage,
      instanceSeries: past.instanceSeries,
    },
    start(run, recalled) {
      onUnreadable(recalled?.unreadable ?? []);
      const hasLostData = run === lastRun;
      if (!hasLostData) [lastRun, startedAtMs] = [run, now()];
      recorder = createRecorder({
        store,
        cluster,
        run,
        memberData: {
          detail: members.detail,
          hardware: members.hardware,
          allInstances: members.instances.annotated,
          instanceRecords: members.instances.records,
          expectedAddresses: members.instances.expectedAddresses,
          listedVolumes: members.volumes.list,
          repeatedOperations: members.repeatedOperations,
          placement() {
            const [settings, configuredHealing] = [members.placementSettings(), deps.configuredHealing?.()];
            return settings && configuredHealing !== undefined
              ? { ...settings, configuredHealing }
              : settings;
          },
        },
        usage: { ...members.usage, volumes: members.volumes.sizes },
        resumeState: recalled?.resumeState,
        startedAtMs,
        hasLostData,
        reloadedAtMs: deps.reloadedAtMs,
        isGenerated: deps.isGenerated,
        now,
        serversAgree: (snapshot) => agreesWithOwnClock(snapshot, members.clockOf),
        onLastChangeId: deps.numberFrom,
        onReadable: () => deps.onReadable(run),
        onStatusChange: logStateChange(cluster, log),
      });
    },
    add: (view, delta) => recorder?.record(view, delta),
    state: () => recorder?.recording() ?? null,
    settled: async () => recorder?.settled(),
    async stop() {
      const ending = recorder;
      recorder = null;
      await ending?.stop();
    },
  };
}

/** Logs each change of the recording state. */
const logStateChange =
  (cluster: string, log: FastifyBaseLogger) =>
  ({ state, reason, sinceMs }: Recording): void => {
    if (state === 'failing') log.error({ cluster, reason, sinceMs }, 'history is not being recorded');
    else log.info({ cluster }, 'history is being recorded again');
  };

/** Logs unreadable history rows only once. The UI shows how many rows are missing. */
function logUnreadable(cluster: string, log: FastifyBaseLogger): (rows: readonly UnreadableRow[]) => void {
  let hasLogged = false;
  return ([first, ...others]) => {
    if (first === undefined || hasLogged) return;
    hasLogged = true;
    log.warn(
      { cluster, rows: others.length + 1, first },
      'this version of Rollcall cannot read some stored rows, so they are missing from history',
    );
  };
}
