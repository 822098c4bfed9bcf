/** Records the views of one cluster in the store and reports the recording status. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { RecordedChange } from '../wire/change.ts';
import type { ClusterView, Delta } from '../wire/delta.ts';
import type { Recording } from '../wire/moment.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import { createWatch } from './blind.ts';
import { type Depth, createRecordWriter } from './new-records.ts';
import { type Holding, readHolding } from './holding.ts';
import { HANGING, createJournal } from './journal.ts';
import { createSampler } from './sampler.ts';
import type { HistoryStore, StoreFailure } from './store.ts';

const TICK_MS = 1000;
const SETTLES_WITHIN_MS = 500;
const SAMPLES_EVERY_MS = 60_000;
/**
 * Member details are checked in rotation: all members within this period, subject to the rate limit below.
 */
const LOOK_WITHIN_S = 10;
const MOST_LOOKS_PER_S = 20;
const READ_AGAIN_MS = 5000;

/** Short, because the read at startup has already failed. */
const HANGS_AFTER_MS = 2000;

export type RecorderDeps = {
  store: Pick<HistoryStore, 'write' | 'last' | 'lastChangeId' | 'at' | 'over' | 'occurrences'>;
  cluster: string;
  run: string;
  depth: Depth;
  /** The state read at startup, or undefined if the read failed. */
  holding: Holding | undefined;
  startedAtMs: number;
  /** True if observations since `startedAtMs` could not be recorded. */
  hasLost?: boolean;
  now(): number;
  /** Receives the highest stored change ID whenever another proxy may have recorded changes. */
  numberFrom(lastChangeId: number): void;
  /**
   * Called when the store becomes readable after failing at startup. The caller should start a new recorder,
   * which detects the changes made in the meantime. If omitted, this recorder continues and those changes are
   * not reported.
   */
  onReadable?(): void;
  onTurn(recording: Recording): void;
};

export type Recorder = {
  hear(view: ClusterView, delta: Delta): void;
  recording(): Recording;
  /** Handles a clock jump. `byMs` is negative if the clock was set back. */
  clockSet(byMs: number): void;
  /** Resolves when all views so far have been written, or after a short timeout. */
  settled(): Promise<void>;
  stop(): Promise<void>;
};

export function createRecorder(deps: RecorderDeps): Recorder {
  const { store, cluster, run, depth, startedAtMs, hasLost = false, now, numberFrom, onTurn } = deps;
  let sampler = createSampler();
  const chronicle = createRecordWriter(depth);
  const watch = createWatch();
  let firstMs: number | null = null;
  /** The start of the history that existed before this run. */
  let earlierMs: number | null = null;
  /**
   * Set in the first run if the clock jumps forward by more than the recorded duration. The clock is then
   * assumed to have been behind from the start, so the earlier timestamps are invalid. `firstMs` is the
   * original start of the history.
   */
  let behind: { byMs: number; firstMs: number } | null = null;
  let failure: StoreFailure | null = null;
  let failingSinceMs: number | null = null;
  let snapshot: ClusterSnapshot | null = null;
  /** False while the state of the store is unknown. Observations cannot be written during that time. */
  let knows = false;
  /**
   * Once true, the store may contain batches of this run, and a new recorder would reuse their sequence
   * numbers.
   */
  let hasKnown = false;
  let stopped = false;
  /**
   * Changes that probes detected before this run's first member list. Their facts wait for that list, so the
   * changes must wait too. Otherwise the next run could detect and report them again.
   */
  let early: RecordedChange[] = [];

  let lastMs = Number.NEGATIVE_INFINITY;
  let latestMs = Number.NEGATIVE_INFINITY;
  let sampledAtMs = startedAtMs;
  /**
   * History is looked up by time, so facts written while the clock was ahead would hide newer ones. All facts
   * are therefore rewritten when the clock is set back, and again when it catches up.
   */
  const followClock = (nowMs: number): void => {
    const isBack = nowMs < lastMs;
    const hasCaughtUp = lastMs < latestMs && nowMs >= latestMs;
    lastMs = nowMs;
    latestMs = Math.max(latestMs, nowMs);
    if (isBack || hasCaughtUp) chronicle.restore([]);
    if (!isBack) return;
    // The old sampler would ignore samples until the clock had caught up.
    sampler = createSampler();
    sampledAtMs = nowMs;
  };

  const recording = (): Recording => ({
    state: failure === null ? 'recording' : 'failing',
    sinceMs: failure === null ? null : failingSinceMs,
    reason: failure?.message ?? null,
    firstMs,
  });
  const recover = (): void => {
    if (failure === null) return;
    failure = null;
    failingSinceMs = null;
    onTurn(recording());
  };
  const fail = (next: StoreFailure): void => {
    // Another proxy is recording, so this is not a failure.
    if (next.kind === 'elsewhere') {
      recover();
      return;
    }
    const was = failure;
    failure = next;
    failingSinceMs ??= snapshot?.observedAtMs ?? now();
    if (was === null) onTurn(recording());
  };
  const journal = createJournal({
    store,
    cluster,
    run,
    onWritten(atMs) {
      firstMs = Math.min(firstMs ?? atMs, atMs);
      recover();
    },
    onFailure: fail,
    onOverflow() {
      knows = false;
    },
  });

  const takeUp = (holding: Holding): void => {
    [knows, hasKnown] = [true, true];
    chronicle.restore(holding?.facts ?? [], holding?.ended);
    firstMs = holding?.last.firstMs ?? null;
    journal.follow(holding?.last.atMs);
    if (holding === null) return;
    const { last } = holding;
    // Only if the clock was ahead. Otherwise no facts need rewriting.
    if (holding.latestMs > startedAtMs) [lastMs, latestMs] = [startedAtMs, holding.latestMs];
    const before = last.atMs < startedAtMs;
    const blind = before ? watch.wasBlind(last.atMs, 'not-running') : [];
    const lostMs = snapshot !== null || hasLost ? Math.max(last.atMs, startedAtMs) : null;
    const lost = lostMs === null ? [] : watch.wasBlind(lostMs, 'not-recorded');
    if (lostMs !== null || before)
      journal.add(snapshot?.observedAtMs ?? lostMs ?? last.atMs, { facts: [...blind, ...lost] });
  };

  let reading = false;
  let hanging: NodeJS.Timeout | undefined;
  let readAtMs = Number.NEGATIVE_INFINITY;
  const readAgain = async (): Promise<void> => {
    if (reading || journal.busy() || now() - readAtMs < READ_AGAIN_MS) return;
    reading = true;
    readAtMs = now();
    hanging = setTimeout(() => fail(HANGING), HANGS_AFTER_MS);
    const holding = await readHolding(store, cluster);
    const lastId = await store.lastChangeId();
    clearTimeout(hanging);
    reading = false;
    if (stopped) return;
    if (!holding.ok) fail(holding.error);
    else if (!lastId.ok) fail(lastId.error);
    else {
      numberFrom(lastId.value);
      if (hasKnown || deps.onReadable === undefined) takeUp(holding.value);
      else {
        recover();
        deps.onReadable();
      }
    }
  };

  let next = 0;
  const lookOn = (): void => {
    if (snapshot === null || snapshot.parts.members.status === 'pending') return;
    const { members } = snapshot;
    const count = Math.min(Math.ceil(members.length / LOOK_WITHIN_S), MOST_LOOKS_PER_S);
    const due = Array.from({ length: count }, (_, index) => members[(next + index) % members.length]);
    next = members.length === 0 ? 0 : (next + count) % members.length;
    const names = due.flatMap((member) => member?.server_name ?? []);
    const facts = chronicle.look(names, snapshot);
    if (facts.length > 0) journal.add(snapshot.observedAtMs, { facts });
  };

  /** The history starts with the first member list, because there is no data to show before it. */
  const hasBegun = (): boolean => firstMs !== null || (snapshot?.parts.members.observedAtMs ?? null) !== null;

  const tick = (): void => {
    if (!knows) {
      void readAgain();
      return;
    }
    lookOn();
    if (now() - sampledAtMs < SAMPLES_EVERY_MS || snapshot === null || !hasBegun()) return;
    sampledAtMs = now();
    journal.add(snapshot.observedAtMs, { samples: sampler.ended(now()) });
  };
  const ticking = setInterval(tick, TICK_MS);

  const beginAt = (atMs: number): void => {
    firstMs = atMs;
    journal.begin(atMs);
  };

  if (deps.holding !== undefined) takeUp(deps.holding);
  earlierMs = firstMs;

  return {
    hear(view, delta) {
      ({ snapshot } = view);
      if (stopped || !knows || !hasBegun()) return;
      const { observedAtMs: nowMs } = snapshot;
      followClock(nowMs);
      const blind = watch.see(snapshot);
      const { facts, occurrences } = chronicle.hear(view, delta);
      const found = [...early, ...delta.changes.toReversed()];
      early = snapshot.parts.members.status === 'pending' ? found : [];
      for (const member of measured(snapshot, delta)) {
        sampler.take(member, nowMs, () => depth.detail(member.server_name));
      }
      const changes = early.length > 0 ? [] : found;
      journal.add(nowMs, { facts: [...blind, ...facts], changes, occurrences });
    },
    recording,
    clockSet(byMs) {
      if (firstMs === null) return;
      if (earlierMs !== null) {
        if (byMs > 0 && firstMs < earlierMs) beginAt(earlierMs);
      } else if (behind !== null) {
        // If this reverts the forward jump, the clock was correct originally.
        if (-byMs <= behind.byMs / 2) return;
        beginAt(behind.firstMs);
        behind = null;
      } else if (byMs > now() - byMs - firstMs) {
        behind = { byMs, firstMs };
        beginAt(now());
      }
    },
    async settled() {
      if (knows) await Promise.race([journal.flush(), sleep(SETTLES_WITHIN_MS, undefined, { ref: false })]);
    },
    async stop() {
      stopped = true;
      clearInterval(ticking);
      clearTimeout(hanging);
      if (knows && snapshot !== null && hasBegun())
        journal.add(snapshot.observedAtMs, { samples: sampler.rest() });
      await journal.flush();
      journal.stop();
    },
  };
}

function measured({ members }: ClusterSnapshot, delta: Delta): ClusterSnapshot['members'] {
  const named = new Set([
    ...Object.keys(delta.pulses),
    ...Object.keys(delta.probes),
    ...Object.keys(delta.vitals),
  ]);
  for (const { server_name } of delta.members) named.add(server_name);
  return members.filter(({ server_name }) => named.has(server_name));
}
