/** Records one cluster in the store, and reads back what was recorded of it. */
import type { FastifyBaseLogger } from 'fastify';
import type { Past } from '../history/history.ts';
import { createPast } from '../history/past.ts';
import type { Recalled } from '../history/recall.ts';
import { type Recorder, createRecorder } from '../history/recorder.ts';
import type { HistoryStore } from '../history/store.ts';
import type { Unreadable } from '../history/stored/read.ts';
import type { ClusterView, Delta } from '../wire/delta.ts';
import type { Recording } from '../wire/moment.ts';
import type { Operation } from '../wire/operation.ts';
import type { MemberDetails } from './state/member-details.ts';
import { type Watched, firstSnapshot } from './state/snapshot.ts';

export type RecordingDeps = {
  store: HistoryStore;
  watched: Watched;
  members: MemberDetails;
  /** Operations that are under way now. */
  operations(): readonly Operation[];
  /** Told the highest number that a recorded change has, when others may have recorded some. */
  numberFrom(lastChangeId: number): void;
  /** The store can be read after it could not be at the start: it is to begin again, from what is recorded. */
  onReadable(run: string): void;
  log: FastifyBaseLogger;
  now(): number;
};

export type ClusterRecording = {
  past: Past;
  /** Goes on from what was known of it before, as far as that could be read. `run`: names this time, which may begin again. */
  begin(run: string, recalled: Recalled | undefined): void;
  /** Takes each new view of the cluster, and the step to it. */
  add(view: ClusterView, delta: Delta): void;
  /** How recording goes; null: it has not begun. */
  state(): Recording | null;
  /** Resolves once what was added so far is written, or that takes longer than a reader would wait. */
  settled(): Promise<void>;
  /** The clock was set forward by so much, or back where it is below 0. */
  clockSet(byMs: number): void;
  /** Writes what is left, and records no more until it begins again. */
  stop(): Promise<void>;
};

/** What is older than this has long been written. */
const WRITTEN_AFTER_MS = 10_000;

export function recordCluster(deps: RecordingDeps): ClusterRecording {
  const { store, watched, members, log, now } = deps;
  const cluster = watched.key;
  const onUnreadable = logUnreadable(cluster, log);
  let recorder: Recorder | null = null;
  let lastRun = '';
  let startedAtMs = 0;
  const past = createPast({
    store,
    cluster,
    empty: (atMs) => firstSnapshot(watched, atMs),
    underWay: deps.operations,
    onUnreadable,
    now,
  });
  /** A page asks as soon as it hears of a change, which is sooner than that is written. */
  const upTo = async (toMs: number): Promise<Past> => {
    if (toMs > now() - WRITTEN_AFTER_MS) await recorder?.settled();
    return past;
  };
  return {
    past: {
      view: async (atMs) => (await upTo(atMs)).view(atMs),
      detail: async (member, atMs) => (await upTo(atMs)).detail(member, atMs),
      hardware: async (member, atMs) => (await upTo(atMs)).hardware(member, atMs),
      instances: async (member, atMs) => (await upTo(atMs)).instances(member, atMs),
      allInstances: async (atMs) => (await upTo(atMs)).allInstances(atMs),
      trails: async (fromMs, toMs, nowMs, member) => (await upTo(toMs)).trails(fromMs, toMs, nowMs, member),
      changes: async (query) => (await upTo(query.toMs)).changes(query),
      occurrences: async (query) => (await upTo(query.toMs)).occurrences(query),
      // Samples are recorded once a minute, so a write now would add none.
      series: past.series,
      samples: past.samples,
    },
    begin(run, recalled) {
      onUnreadable(recalled?.unreadable ?? []);
      const hasLost = run === lastRun;
      if (!hasLost) [lastRun, startedAtMs] = [run, now()];
      recorder = createRecorder({
        store,
        cluster,
        run,
        depth: {
          detail: members.detail,
          hardware: members.hardware,
          allInstances: members.instances.all,
        },
        holding: recalled?.holding,
        startedAtMs,
        hasLost,
        now,
        numberFrom: deps.numberFrom,
        onReadable: () => deps.onReadable(run),
        onTurn: logTurn(cluster, log),
      });
    },
    add: (view, delta) => recorder?.hear(view, delta),
    state: () => recorder?.recording() ?? null,
    settled: async () => recorder?.settled(),
    clockSet: (byMs) => recorder?.clockSet(byMs),
    async stop() {
      const ending = recorder;
      recorder = null;
      await ending?.stop();
    },
  };
}

/** One line for each turn. */
const logTurn =
  (cluster: string, log: FastifyBaseLogger) =>
  ({ state, reason, sinceMs }: Recording): void => {
    if (state === 'failing') log.error({ cluster, reason, sinceMs }, 'history is not being recorded');
    else log.info({ cluster }, 'history is being recorded again');
  };

/** One line, with the first that was found: pages say how much is missing in what they show. */
function logUnreadable(cluster: string, log: FastifyBaseLogger): (rows: readonly Unreadable[]) => void {
  let told = false;
  return ([first, ...others]) => {
    if (first === undefined || told) return;
    told = true;
    log.warn(
      { cluster, rows: others.length + 1, first },
      'some of what was recorded cannot be read by this version of Rollcall, and is missing where the past is shown',
    );
  };
}
