/** Records the views of one cluster in the store and reports the recording status. */

import { setTimeout as sleep } from 'node:timers/promises';
import { UNCONFIRMED_CLOCK } from '#core/domain/problems/kinds/recording.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { ClusterView, Delta } from '#core/wire/delta.ts';
import type { Recording } from '#core/wire/history-point.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { isDamage } from '../remedy.ts';
import { type ResumeState, readResumeState } from '../resume/resume-state.ts';
import { type HistoryStore, type StoreFailure, firstMsOf, shortLivedCutoffOf } from '../store.ts';
import { createClockHold } from './clock-hold.ts';
import { createGapTracker } from './gap-tracker.ts';
import { STORE_TIMEOUT, createJournal } from './journal.ts';
import { type MemberDataSource, createRecordWriter } from './new-records.ts';
import { createSampler } from './sampler.ts';
import { type UsageSource, createUsageSampler } from './usage-sampler.ts';

const TICK_MS = 1000;
const OWN_HOST_HEARTBEAT_MS = 1000;
const FLUSH_TIMEOUT_MS = 500;
const SAMPLE_FLUSH_INTERVAL_MS = 60_000;
/**
 * Members are checked for changed details in rotation. A full rotation takes this many seconds, unless
 * `MAX_DETAIL_CHECKS_PER_S` slows it down.
 */
const DETAIL_CYCLE_S = 10;
const MAX_DETAIL_CHECKS_PER_S = 20;
const READ_RETRY_MS = 5000;

/** The timeout is short because this read retries one that already failed at startup. */
const READ_TIMEOUT_MS = 2000;

export type RecorderDeps = {
  store: Pick<HistoryStore, 'write' | 'last' | 'lastChangeId' | 'at' | 'over' | 'occurrences'>;
  cluster: string;
  run: string;
  memberData: MemberDataSource;
  usage?: UsageSource;
  /** The state read at startup, or undefined if the read failed. */
  resumeState: ResumeState | undefined;
  startedAtMs: number;
  /** True if observations since `startedAtMs` could not be recorded. */
  hasLostData?: boolean;
  /** When a configuration reload interrupted the recording, if it did. */
  reloadedAtMs?: number | undefined;
  /** Whether the history was generated for this start, as in the demo, so that no stop lies between them. */
  isGenerated?: boolean | undefined;
  now(): number;
  /** Returns whether the servers' clocks agree with `now`, or null if they are unknown. */
  serversAgree?(snapshot: ClusterSnapshot): boolean | null;
  /** Receives the highest stored change ID whenever another proxy may have recorded changes. */
  onLastChangeId(lastChangeId: number): void;
  /**
   * Called when the store becomes readable after failing at startup. The caller should start a new recorder,
   * which detects the changes made in the meantime. If omitted, this recorder continues and those changes are
   * not reported.
   */
  onReadable?(): void;
  onStatusChange(recording: Recording): void;
};

export type Recorder = {
  record(view: ClusterView, delta: Delta): void;
  recording(): Recording;
  /** Resolves when all views so far have been written, or after a short timeout. */
  settled(): Promise<void>;
  stop(): Promise<void>;
};

/** Recording writes at least every 10 s, so a gap that starts further from the reload has another cause. */
const RELOAD_WINDOW_MS = 30_000;

const causeOfPause = (lastWriteMs: number, reloadedAtMs: number | undefined): 'reloading' | 'not-running' =>
  reloadedAtMs !== undefined && Math.abs(reloadedAtMs - lastWriteMs) <= RELOAD_WINDOW_MS
    ? 'reloading'
    : 'not-running';

export function createRecorder(deps: RecorderDeps): Recorder {
  const {
    store,
    cluster,
    run,
    memberData,
    startedAtMs,
    hasLostData = false,
    now,
    onLastChangeId,
    onStatusChange,
  } = deps;
  let sampler = createSampler();
  const writer = createRecordWriter(memberData);
  let gaps = createGapTracker();
  const sampleUsage = createUsageSampler(deps.usage);
  let firstMs: number | null = null;
  let cutoff = shortLivedCutoffOf(null);
  let failure: StoreFailure | null = null;
  let failingSinceMs: number | null = null;
  let snapshot: ClusterSnapshot | null = null;
  /** False while the state of the store is unknown. Observations cannot be written during that time. */
  let isSynced = false;
  /**
   * True once the store may contain batches from this recorder. A new recorder would then reuse their
   * sequence numbers.
   */
  let hasSynced = false;
  let stopped = false;
  /** What the last status said about the clock. */
  let reportedHold: 'none' | 'held' | 'paused' = 'none';
  /**
   * Changes that probes detected before the first member list was fetched. They are written together with the
   * member records, which need that list. Otherwise they could be detected and reported again after a
   * restart.
   */
  let deferredChanges: RecordedChange[] = [];

  let lastMs = Number.NEGATIVE_INFINITY;
  let latestMs = Number.NEGATIVE_INFINITY;
  /** The time of the last view. Unlike `lastMs`, it is never taken from the store. */
  let seenMs = Number.NEGATIVE_INFINITY;
  let sampledAtMs = startedAtMs;
  /**
   * History is looked up by time, so records written while the clock was ahead would hide newer ones. All
   * records are therefore rewritten when the clock is set back, and again when it catches up.
   */
  const handleClockChange = (nowMs: number): void => {
    const isBack = nowMs < lastMs;
    const hasCaughtUp = lastMs < latestMs && nowMs >= latestMs;
    if (isBack && Number.isFinite(seenMs)) hold.add(seenMs, { samples: sampler.drainAll() });
    [lastMs, seenMs] = [nowMs, nowMs];
    latestMs = Math.max(latestMs, nowMs);
    if (isBack || hasCaughtUp) writer.rewrite();
    if (!isBack && !hold.returnsAt(nowMs)) return;
    // The old sampler would ignore samples until the clock had caught up, or add them to earlier history.
    sampler = createSampler();
    sampledAtMs = nowMs;
  };

  const recording = (): Recording => {
    if (failure !== null)
      return {
        state: 'failing',
        sinceMs: failingSinceMs,
        reason: failure.message,
        firstMs,
        ...cutoff,
        ...(isDamage(failure) && { isDamaged: true }),
        ...(failure.kind === 'corrupt-index' && { needsReindex: true }),
      };
    const sinceMs = hold.heldSinceMs();
    if (hold.isPaused()) return { state: 'failing', sinceMs, reason: UNCONFIRMED_CLOCK, firstMs, ...cutoff };
    return sinceMs === null
      ? { state: 'recording', sinceMs, reason: null, firstMs, ...cutoff }
      : {
          state: 'failing',
          sinceMs,
          reason: "Rollcall's clock is behind the end of the history",
          firstMs,
          ...cutoff,
          isHeld: true,
        };
  };
  const recover = (): void => {
    if (failure === null) return;
    failure = null;
    failingSinceMs = null;
    onStatusChange(recording());
  };
  const fail = (next: StoreFailure): void => {
    // Another proxy is recording, so this is not a failure.
    if (next.kind === 'elsewhere') {
      recover();
      return;
    }
    const previous = failure;
    failure = next;
    failingSinceMs ??= snapshot?.observedAtMs ?? now();
    const isNewDamage = isDamage(next) && next.kind !== previous?.kind;
    if (previous === null || isNewDamage) onStatusChange(recording());
  };
  const journal = createJournal({
    store,
    cluster,
    run,
    // The last write is the only evidence of when Rollcall's own host lost power.
    heartbeatMs: () => (snapshot?.cluster.ownHost === undefined ? undefined : OWN_HOST_HEARTBEAT_MS),
    onWritten(batch) {
      firstMs = Math.min(firstMs ?? Infinity, firstMsOf(batch));
      recover();
    },
    onFailure: fail,
    onOverflow() {
      isSynced = false;
    },
  });

  const hold = createClockHold({
    journal,
    now,
    watchedSinceMs: () => snapshot?.watchedSinceMs ?? startedAtMs,
    onOverwrite(atMs) {
      firstMs = Math.min(firstMs ?? atMs, atMs);
    },
    serversAgree: () => (snapshot && deps.serversAgree?.(snapshot)) ?? null,
    onPause: (atMs) => ({ facts: gaps.startGap(atMs, 'not-recorded') }),
  });
  const reportHold = (): void => {
    const state = hold.isPaused() ? 'paused' : hold.heldSinceMs() === null ? 'none' : 'held';
    if (state === reportedHold) return;
    reportedHold = state;
    onStatusChange(recording());
  };

  const resume = (resumeState: ResumeState): void => {
    [isSynced, hasSynced] = [true, true];
    writer.restore(resumeState?.facts ?? [], resumeState?.ended);
    gaps = createGapTracker(resumeState?.laterTimes);
    firstMs = resumeState?.last.firstMs ?? null;
    cutoff = shortLivedCutoffOf(resumeState?.last ?? null);
    journal.resumeAfter(resumeState?.last.atMs);
    if (resumeState === null) return;
    const { last } = resumeState;
    // If the store has timestamps in the future, the clock was set back and the history records must be
    // rewritten.
    const storedUntilMs = resumeState.laterTimes.at(-1) ?? last.atMs;
    if (storedUntilMs > startedAtMs) [lastMs, latestMs] = [startedAtMs, storedUntilMs];
    const before = last.atMs <= startedAtMs && deps.isGenerated !== true;
    const cause = causeOfPause(last.atMs, deps.reloadedAtMs);
    if (last.atMs > now()) {
      // If this clock is accepted, the stored records do not apply yet.
      writer.rewrite();
      journal.add(last.atMs, { facts: gaps.startGap(last.atMs, cause) });
      hold.resumeAfter(last.atMs + 1);
      return;
    }
    hold.resumeAfter(last.atMs);
    const gapFacts = before ? gaps.startGap(last.atMs, cause) : [];
    const lostMs = snapshot !== null || hasLostData ? Math.max(last.atMs, startedAtMs) : null;
    const lost = lostMs === null ? [] : gaps.startGap(lostMs, 'not-recorded');
    if (lostMs !== null || before)
      journal.add(snapshot?.observedAtMs ?? lostMs ?? last.atMs, { facts: [...gapFacts, ...lost] });
  };

  let reading = false;
  let readTimer: NodeJS.Timeout | undefined;
  let readAtMs = Number.NEGATIVE_INFINITY;
  const retryRead = async (): Promise<void> => {
    if (reading || journal.isWriting() || now() - readAtMs < READ_RETRY_MS) return;
    reading = true;
    readAtMs = now();
    readTimer = setTimeout(() => fail(STORE_TIMEOUT), READ_TIMEOUT_MS);
    const resumeState = await readResumeState(store, cluster);
    const lastId = await store.lastChangeId();
    clearTimeout(readTimer);
    reading = false;
    if (stopped) return;
    if (!resumeState.ok) fail(resumeState.error);
    else if (!lastId.ok) fail(lastId.error);
    else {
      onLastChangeId(lastId.value);
      if (hasSynced || deps.onReadable === undefined) resume(resumeState.value);
      else {
        recover();
        deps.onReadable();
      }
    }
  };

  let next = 0;
  const checkNextMembers = (): void => {
    if (snapshot === null || snapshot.parts.members.status === 'pending') return;
    const { members } = snapshot;
    const count = Math.min(Math.ceil(members.length / DETAIL_CYCLE_S), MAX_DETAIL_CHECKS_PER_S);
    const due = Array.from({ length: count }, (_, index) => members[(next + index) % members.length]);
    next = members.length === 0 ? 0 : (next + count) % members.length;
    const names = due.flatMap((member) => member?.server_name ?? []);
    const facts = writer.recordDetails(names, snapshot);
    if (facts.length > 0) hold.add(snapshot.observedAtMs, { facts });
  };

  /** The history starts with the first member list, because there is no data to show before it. */
  const hasStarted = (): boolean =>
    firstMs !== null || (snapshot?.parts.members.observedAtMs ?? null) !== null;

  /** Retention and the size limit move the start of the history, possibly from another process. */
  const refreshStart = async (): Promise<void> => {
    const last = await store.last(cluster);
    if (last.ok && last.value !== null)
      [firstMs, cutoff] = [last.value.firstMs, shortLivedCutoffOf(last.value)];
  };

  const tick = (): void => {
    if (!isSynced) {
      void retryRead();
      return;
    }
    if (hold.isPaused()) return;
    checkNextMembers();
    // Usage is stamped with the current time, which may have been set back since the last view.
    if (snapshot !== null && hasStarted() && now() >= seenMs) {
      const usage = sampleUsage(now());
      if (usage.length > 0) hold.add(snapshot.observedAtMs, { usage });
    }
    if (now() - sampledAtMs < SAMPLE_FLUSH_INTERVAL_MS || snapshot === null || !hasStarted()) return;
    sampledAtMs = now();
    if (recording().state === 'recording') void refreshStart();
    hold.add(snapshot.observedAtMs, { samples: sampler.ended(now()) });
  };
  const ticking = setInterval(tick, TICK_MS);

  if (deps.resumeState !== undefined) resume(deps.resumeState);

  return {
    record(view, delta) {
      ({ snapshot } = view);
      if (stopped || !isSynced || !hasStarted()) return;
      const { observedAtMs: nowMs } = snapshot;
      handleClockChange(nowMs);
      // The writer has missed the deltas of the pause.
      if (hold.endPauseIfDue(nowMs)) writer.rewrite();
      if (hold.isPaused()) {
        reportHold();
        return;
      }
      const gapFacts = gaps.observe(snapshot);
      const { facts, occurrences } = writer.recordView(view, delta);
      const detected = [...deferredChanges, ...delta.changes.toReversed()];
      deferredChanges = snapshot.parts.members.status === 'pending' ? detected : [];
      for (const member of membersWithNewSamples(snapshot, delta)) {
        sampler.add(member, nowMs, () => memberData.detail(member.server_name));
      }
      const changes = deferredChanges.length > 0 ? [] : detected;
      hold.add(nowMs, { facts: [...gapFacts, ...facts], changes, occurrences });
      reportHold();
    },
    recording,
    async settled() {
      if (isSynced) await Promise.race([journal.flush(), sleep(FLUSH_TIMEOUT_MS, undefined, { ref: false })]);
    },
    async stop() {
      stopped = true;
      clearInterval(ticking);
      clearTimeout(readTimer);
      if (isSynced && snapshot !== null && hasStarted()) {
        const {
          observedAtMs: fromMs,
          cluster: { ownHost },
        } = snapshot;
        const facts = ownHost === undefined ? [] : [{ kind: 'shutdown', name: '', fromMs, value: {} }];
        hold.add(fromMs, { facts, occurrences: writer.drainCounts(fromMs), samples: sampler.drainAll() });
      }
      if (isSynced) hold.release();
      await journal.flush();
      journal.stop();
    },
  };
}

function membersWithNewSamples({ members }: ClusterSnapshot, delta: Delta): ClusterSnapshot['members'] {
  const named = new Set([
    ...Object.keys(delta.pulses),
    ...Object.keys(delta.probes),
    ...Object.keys(delta.vitals),
  ]);
  for (const { server_name } of delta.members) named.add(server_name);
  return members.filter(({ server_name }) => named.has(server_name));
}
