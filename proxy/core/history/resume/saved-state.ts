import { setTimeout as pause } from 'node:timers/promises';
import type { TimedVerdict } from '#core/domain/activity/diff.ts';
import { MAX_CHANGES, MAX_EVENTS } from '#core/domain/activity/limits.ts';
import { asUnobserved } from '#core/domain/problems/record.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { RecordedEvent } from '#core/wire/event.ts';
import { NO_METRICS } from '#core/wire/member-metrics.ts';
import type { ClusterSnapshot, Probe } from '#core/wire/snapshot.ts';
import { VERDICT_LANE } from '../facts.ts';
import { type DecodedFacts, decodeFacts } from '../read/decode.ts';
import { readJoinedEvents } from '../read/joined-events.ts';
import { readingsOf } from '../read/readings.ts';
import { snapshotAt } from '../read/rehydrate.ts';
import { catchStoreErrors } from '../read/store-reads.ts';
import type { HistoryStore, Sample } from '../store.ts';
import { VerdictLane } from '../stored/lanes.ts';
import { type UnreadableRow, readRow } from '../stored/read.ts';
import { type ResumeState, readResumeState } from './resume-state.ts';

/** A slow disk must not delay the live dashboard. */
const READ_TIMEOUT_MS = 3000;

export type SavedClusterState = {
  resumeState: ResumeState;
  /** Newest first. */
  changes: RecordedChange[];
  events: RecordedEvent[];
  samples: Sample[];
  unreadable: UnreadableRow[];
};

const MAX_SAMPLE_AGE_MS = 20 * MINUTE_MS;
/** Members that failed at about the same time share one read of samples. */
const FAILURE_STEP_MS = 5 * MINUTE_MS;

/** Resolves to undefined on timeout. */
export async function withReadTimeout<T>(reading: Promise<T | undefined>): Promise<T | undefined> {
  const controller = new AbortController();
  const timeout = pause(READ_TIMEOUT_MS, undefined, { signal: controller.signal }).catch(() => undefined);
  try {
    return await Promise.race([reading, timeout]);
  } finally {
    controller.abort();
  }
}

export const loadSavedState = (
  store: HistoryStore,
  cluster: string,
): Promise<SavedClusterState | undefined> => withReadTimeout(readSavedState(store, cluster));

/** Like `loadSavedState`, but without a timeout. `fallback` supplies the lists that cannot be read. */
export async function readSavedState(
  store: HistoryStore,
  cluster: string,
  fallback: Pick<SavedClusterState, 'changes' | 'events'> = { changes: [], events: [] },
): Promise<SavedClusterState | undefined> {
  const allTime = { cluster, fromMs: 0, toMs: Number.MAX_SAFE_INTEGER };
  const [resumeState, changes, events] = await Promise.all([
    readResumeState(store, cluster),
    store.changes({ ...allTime, limit: MAX_CHANGES }),
    catchStoreErrors(() => readJoinedEvents(store, { ...allTime, kinds: ['lifecycle'], limit: MAX_EVENTS })),
  ]);
  if (!resumeState.ok) return undefined;
  const decoded = decodeFacts(resumeState.value?.facts ?? []);
  return {
    samples: await readLastSamples(store, cluster, decoded, resumeState.value?.last.atMs ?? 0),
    resumeState: resumeState.value,
    changes: changes.ok ? sortByIdDescending(changes.value.items) : fallback.changes,
    events: events.ok
      ? sortByIdDescending(
          events.value.items.flatMap((each) =>
            each.kind === 'lifecycle' ? [{ ...each.event, id: each.id }] : [],
          ),
        )
      : fallback.events,
    unreadable: [
      ...decoded.unreadable,
      ...(changes.ok ? changes.value.unreadable : []),
      ...(events.ok ? events.value.unreadable : []),
    ],
  };
}

/** Returns the samples at `lastMs`, after those from when a member that has failed was last read. */
async function readLastSamples(
  store: HistoryStore,
  cluster: string,
  { hosts, pools }: DecodedFacts,
  lastMs: number,
): Promise<Sample[]> {
  const parts = [
    ...Array.from(hosts.values(), ({ resources }) => resources),
    ...Array.from(pools.values(), ({ part }) => part),
  ];
  const earlier = parts
    .flatMap(({ observed }) => (typeof observed === 'number' ? observed : []))
    .map((atMs) => Math.min(lastMs, Math.ceil(atMs / FAILURE_STEP_MS) * FAILURE_STEP_MS));
  const times = [...new Set([...earlier, lastMs])].toSorted((a, b) => a - b);
  const results = await Promise.all(times.map((atMs) => store.samplesAt(cluster, atMs, MAX_SAMPLE_AGE_MS)));
  return results.flatMap((samples) => (samples.ok ? samples.value : []));
}

/**
 * Sort by ID, because the view detects new entries by ID while the store sorts by time. The two orders differ
 * after the clock was set back, and old entries would then be published and written again.
 */
const sortByIdDescending = <T extends { id: number }>(items: readonly T[]): T[] =>
  items.toSorted((a, b) => b.id - a.id);

/**
 * Returns the ID after which new changes are numbered. If the store is unavailable, returns the current time,
 * which is higher than any earlier ID.
 */
export async function lastChangeId(store: HistoryStore, nowMs: number): Promise<number> {
  const last = await withReadTimeout(store.lastChangeId());
  return last?.ok === true ? last.value : nowMs;
}

/**
 * Fills the empty snapshot `first` with the last state stored before the restart. Every section is marked as
 * pending and keeps its last observation time, so it cannot be mistaken for live data. `samples` supplies the
 * baseline latencies for detecting slow members.
 */
export function restoreSnapshot(
  first: ClusterSnapshot,
  resumeState: ResumeState,
  samples: readonly Sample[] = [],
): ClusterSnapshot {
  if (resumeState === null) return first;
  const decoded = decodeFacts(resumeState.facts);
  if (decoded.frame === undefined) return first;
  const { atMs, firstMs } = resumeState.last;
  const recording = { ...first.recording, firstMs };
  const fallback = snapshotAt(decoded.frame, decoded, readingsOf(samples), [], recording, {
    atMs,
    seenMs: atMs,
  });
  const { key, name, demo } = first.cluster;
  const pending = <T extends ClusterSnapshot['parts']['server']>(part: T): T => ({
    ...part,
    status: 'pending',
    failure: null,
    failingSinceMs: null,
  });
  // A host without a battery boots with its clock behind. A stored result must not pass for one of this process.
  const beforeStart = (probe: Probe): Probe => ({
    ...probe,
    observedAtMs: probe.observedAtMs && Math.min(probe.observedAtMs, first.watchedSinceMs - 1),
  });
  return {
    ...first,
    cluster: { ...fallback.cluster, key, name, demo },
    observedAtMs: atMs,
    groups: fallback.groups,
    leadership: fallback.leadership,
    ...(fallback.upgrade && { upgrade: fallback.upgrade }),
    ...(fallback.problems && { problems: fallback.problems.map((problem) => asUnobserved(problem, atMs)) }),
    parts: {
      server: pending(fallback.parts.server),
      cluster: pending(fallback.parts.cluster),
      members: pending(fallback.parts.members),
      groups: pending(fallback.parts.groups),
    },
    recording,
    members: fallback.members.map((member) => ({
      ...member,
      probe: beforeStart(member.probe),
      vitals: NO_METRICS,
    })),
    warnings: fallback.warnings,
    ...(fallback.instanceProblems && { instanceProblems: fallback.instanceProblems }),
  };
}

export function lastVerdict(resumeState: ResumeState): TimedVerdict | null {
  const fact = resumeState?.facts.find(({ kind, name }) => kind === 'lane' && name === VERDICT_LANE);
  const verdict = fact === undefined ? undefined : readRow(VerdictLane, fact, []);
  if (resumeState === null || verdict === undefined) return null;
  return { atMs: resumeState.last.atMs, level: verdict.level, sentence: '' };
}
