import { setTimeout as pause } from 'node:timers/promises';
import { MAX_CHANGES, type RecordedChange } from '../wire/change.ts';
import type { Judged } from '../domain/diff.ts';
import { MAX_EVENTS, type RecordedEvent } from '../wire/event.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import { NO_VITALS } from '../wire/vitals.ts';
import { MINUTE_MS } from '../domain/time.ts';
import { heldIn } from './decode.ts';
import { VERDICT_LANE } from './facts.ts';
import { type Holding, readHolding } from './holding.ts';
import { readingsOf } from './readings.ts';
import { snapshotAt } from './rehydrate.ts';
import type { HistoryStore, Sample } from './store.ts';
import { VerdictLane } from './stored/lanes.ts';
import { type Unreadable, readRow } from './stored/read.ts';

/** A slow disk must not delay the live dashboard. */
const READ_WITHIN_MS = 3000;

export type Recalled = {
  holding: Holding;
  /** Newest first. */
  changes: RecordedChange[];
  events: RecordedEvent[];
  samples: Sample[];
  unreadable: Unreadable[];
};

const SAMPLED_WITHIN_MS = 20 * MINUTE_MS;

/** Resolves to undefined on timeout. */
export async function inTime<T>(reading: Promise<T | undefined>): Promise<T | undefined> {
  const giveUp = new AbortController();
  const late = pause(READ_WITHIN_MS, undefined, { signal: giveUp.signal }).catch(() => undefined);
  try {
    return await Promise.race([reading, late]);
  } finally {
    giveUp.abort();
  }
}

export const recall = (store: HistoryStore, cluster: string): Promise<Recalled | undefined> =>
  inTime(readLast(store, cluster));

/** Like `loadSavedState`, but without a timeout. `fallback` supplies the lists that cannot be read. */
export async function readLast(
  store: HistoryStore,
  cluster: string,
  known: Pick<Recalled, 'changes' | 'events'> = { changes: [], events: [] },
): Promise<Recalled | undefined> {
  const ever = { cluster, fromMs: 0, toMs: Number.MAX_SAFE_INTEGER };
  const [holding, changes, events] = await Promise.all([
    readHolding(store, cluster),
    store.changes({ ...ever, limit: MAX_CHANGES }),
    store.occurrences({ ...ever, kinds: ['lifecycle'], limit: MAX_EVENTS }),
  ]);
  if (!holding.ok) return undefined;
  const lastMs = holding.value?.last.atMs ?? 0;
  const samples = await store.samplesAt(cluster, lastMs, SAMPLED_WITHIN_MS);
  return {
    samples: samples.ok ? samples.value : [],
    holding: holding.value,
    changes: changes.ok ? byNumber(changes.value.items) : known.changes,
    events: events.ok
      ? byNumber(
          events.value.items.flatMap((each) =>
            each.kind === 'lifecycle' ? [{ ...each.event, id: each.id }] : [],
          ),
        )
      : known.events,
    unreadable: [
      ...heldIn(holding.value?.facts ?? []).unreadable,
      ...(changes.ok ? changes.value.unreadable : []),
      ...(events.ok ? events.value.unreadable : []),
    ],
  };
}

/**
 * The store sorts by time, but the view detects new entries by ID. The orders differ after the clock was set
 * back, and old entries would then be published and written again.
 */
const byNumber = <T extends { id: number }>(items: readonly T[]): T[] =>
  items.toSorted((a, b) => b.id - a.id);

/**
 * Returns the ID after which new changes are numbered. If the store is unavailable, returns the current time,
 * which is higher than any earlier ID.
 */
export async function lastChangeId(store: HistoryStore, nowMs: number): Promise<number> {
  const last = await inTime(store.lastChangeId());
  return last?.ok === true ? last.value : nowMs;
}

/**
 * Fills the empty snapshot `first` with the state from the end of the previous run. Every part is marked
 * pending and keeps its last observation time, so it cannot be mistaken for live data. `samples` supplies the
 * earlier latencies, as a baseline for detecting slow members.
 */
export function knownSnapshot(
  first: ClusterSnapshot,
  holding: Holding,
  samples: readonly Sample[] = [],
): ClusterSnapshot {
  if (holding === null) return first;
  const held = heldIn(holding.facts);
  if (held.frame === undefined) return first;
  const { atMs, firstMs } = holding.last;
  const recording = { ...first.recording, firstMs };
  const known = snapshotAt(held.frame, held, readingsOf(samples), [], recording, { atMs, seenMs: atMs });
  const { key, name, demo } = first.cluster;
  const pending = <T extends ClusterSnapshot['parts']['server']>(part: T): T => ({
    ...part,
    status: 'pending',
    failure: null,
    failingSinceMs: null,
  });
  return {
    ...first,
    cluster: { ...known.cluster, key, name, demo },
    observedAtMs: atMs,
    groups: known.groups,
    leadership: known.leadership,
    began: known.began,
    parts: {
      server: pending(known.parts.server),
      cluster: pending(known.parts.cluster),
      members: pending(known.parts.members),
      groups: pending(known.parts.groups),
    },
    recording,
    members: known.members.map((member) => ({ ...member, vitals: NO_VITALS })),
    warnings: known.warnings,
  };
}

export function lastJudgement(holding: Holding): Judged | null {
  const fact = holding?.facts.find(({ kind, name }) => kind === 'lane' && name === VERDICT_LANE);
  const verdict = fact === undefined ? undefined : readRow(VerdictLane, fact, []);
  if (holding === null || verdict === undefined) return null;
  return { atMs: holding.last.atMs, level: verdict.level, sentence: '' };
}
