/**
 * Stores the current view of every cluster, computes the changes between snapshots and notifies listeners.
 */
import { MAX_CHANGES } from '../../wire/change.ts';
import type { ClusterView, Delta } from '../../wire/delta.ts';
import { deltaOf } from '../../domain/delta.ts';
import { type LifecycleEvent, MAX_EVENTS, type RecordedEvent } from '../../wire/event.ts';
import { type Judged, diff, judge } from '../../domain/diff.ts';
import { type FlapWatch, watchFlaps } from '../../domain/flapping.ts';
import { beganAfter } from '../../domain/reasons/began.ts';
import { findReasons } from '../../domain/reasons/rules.ts';
import type { Began, ClusterSnapshot } from '../../wire/snapshot.ts';

/**
 * Receives each new view and its delta. If `isContiguous` is false, the delta does not follow the previous
 * view and the listener must use the full view.
 */
export type Listener = (key: string, view: ClusterView, delta: Delta, leads: boolean) => void;

export type ClusterViews = {
  add(first: ClusterSnapshot, remembered?: Remembered): void;
  /**
   * Resumes from stored history after a takeover. The other proxy's last view is served until the first
   * member list arrives.
   */
  resume(first: ClusterSnapshot, recorded: Remembered): void;
  /** Publishes a view created by another proxy. */
  show(view: ClusterView): void;
  /**
   * Notifies listeners of the removal. Sequence numbers continue if the cluster is added again, so clients
   * cannot mistake a new view for an old one.
   */
  remove(key: string): void;
  /** Returns the latest view, also for a removed cluster. */
  view(key: string): ClusterView;
  countMembers(): number;
  countClusters(): number;
  /** Publishes a snapshot with the events received since the previous one, oldest first. */
  publish(snapshot: ClusterSnapshot, events?: readonly LifecycleEvent[]): { view: ClusterView; delta: Delta };
  /** Makes new change IDs continue after those stored by other proxies. */
  numberFrom(lastChangeId: number): void;
  /** Adopts the corrected timestamps of this snapshot after a clock jump. */
  redate(snapshot: ClusterSnapshot): void;
  /** Returns an unsubscribe function. */
  listen(listener: Listener, onRemoved?: (key: string) => void): () => void;
};

/** State loaded from history. The lists are sorted newest first. */
export type Remembered = Pick<ClusterView, 'changes' | 'events'> & { judged: Judged | null };

const NOTHING: Remembered = { changes: [], events: [], judged: null };

type Known = {
  view: ClusterView;
  /** Served instead of `view` during a takeover. */
  shown?: ClusterView | undefined;
  began: Began;
  flaps: FlapWatch;
  judged: Judged | null;
};

/** Change IDs continue after `lastChangeId`, and event IDs after the highest loaded one. */
export function createClusterViews(lastChangeId = 0): ClusterViews {
  const clusters = new Map<string, Known>();
  const listeners = new Map<Listener, (key: string) => void>();
  /** The last published member count per cluster. */
  const sizes = new Map<string, number>();
  let changeId = lastChangeId;
  let eventId = 0;

  const knownOf = (key: string): Known => {
    const known = clusters.get(key);
    if (known === undefined) throw new Error(`no such cluster: ${key}`);
    return known;
  };

  const begin = (snapshot: ClusterSnapshot, { changes, events, judged }: Remembered): Known => {
    const seq = (clusters.get(snapshot.cluster.key)?.view.seq ?? -1) + 1;
    const view = { seq, snapshot, changes, events, flapping: [] };
    eventId = Math.max(eventId, events[0]?.id ?? 0);
    const { began } = snapshot;
    return { view, began, flaps: watchFlaps(changes), judged: judged ?? judge(snapshot) };
  };
  const tell: Listener = (...news) => {
    for (const listener of listeners.keys()) listener(...news);
  };

  return {
    view(key) {
      const { shown, view } = knownOf(key);
      return shown ?? view;
    },
    add(snapshot, remembered = NOTHING) {
      clusters.set(snapshot.cluster.key, begin(snapshot, remembered));
    },
    resume(snapshot, recorded) {
      const { key } = snapshot.cluster;
      const { view, shown = view } = knownOf(key);
      clusters.set(key, { ...begin(snapshot, recorded), shown });
    },
    show(seen) {
      const { key } = seen.snapshot.cluster;
      const known = knownOf(key);
      const { view: before } = known;
      const view = { ...seen, seq: before.seq + 1 };
      changeId = Math.max(changeId, view.changes[0]?.id ?? 0);
      eventId = Math.max(eventId, view.events[0]?.id ?? 0);
      clusters.set(key, { ...known, view, shown: undefined, began: seen.snapshot.began });
      const goesOn = follows(before.changes, view.changes) && follows(before.events, view.events);
      tell(key, view, deltaOf(before, view), goesOn && known.shown === undefined);
    },
    countMembers: () => [...sizes.values()].reduce((sum, size) => sum + size, 0),
    countClusters: () => sizes.size,
    remove(key) {
      sizes.delete(key);
      for (const onRemoved of listeners.values()) onRemoved(key);
    },
    publish(seen, events = []) {
      const { key } = seen.cluster;
      const { view: before, shown, flaps, judged: was, began: known } = knownOf(key);
      sizes.set(key, seen.members.length);
      const reasons = findReasons(seen, seen.observedAtMs);
      const began = beganAfter(before.snapshot, known, seen, reasons);
      const snapshot = { ...seen, began };
      const is = judge(snapshot, reasons);
      const found = diff(before.snapshot, snapshot, was, is).map((change) => ({ ...change, id: ++changeId }));
      const heard = events.map((event): RecordedEvent => ({ ...event, id: ++eventId }));
      flaps.take(found);
      const view: ClusterView = {
        seq: before.seq + 1,
        snapshot,
        changes: newestFirst(found, before.changes, MAX_CHANGES),
        events: newestFirst(heard, before.events, MAX_EVENTS),
        flapping: flaps.flapping(snapshot.observedAtMs),
      };
      const isWaiting = shown !== undefined && snapshot.parts.members.status === 'pending';
      clusters.set(key, { view, shown: isWaiting ? shown : undefined, began, flaps, judged: is ?? was });
      const delta = deltaOf(before, view);
      if (!isWaiting) tell(key, view, delta, shown === undefined);
      return { view, delta };
    },
    numberFrom(last) {
      changeId = Math.max(changeId, last);
    },
    redate: ({ cluster: { key }, began }) => void clusters.set(key, { ...knownOf(key), began }),
    listen(listener, onRemoved = () => {}) {
      listeners.set(listener, onRemoved);
      return () => listeners.delete(listener);
    },
  };
}

/** `added` is sorted oldest first. Returns the same array if `added` is empty. */
const newestFirst = <T>(added: readonly T[], list: T[], most: number): T[] =>
  added.length === 0 ? list : [...added.toReversed(), ...list].slice(0, most);

/** Returns true if `list` continues `before`. Both are sorted newest first. */
function follows<T extends { id: number; atMs: number }>(before: readonly T[], list: readonly T[]): boolean {
  const [last] = before;
  return last === undefined || list.some(({ id, atMs }) => id === last.id && atMs === last.atMs);
}
