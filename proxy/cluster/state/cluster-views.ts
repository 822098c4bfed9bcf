/** What is known of every cluster now, in steps: finds what changed between two snapshots, and tells whoever listens. */
import { MAX_CHANGES } from '../../wire/change.ts';
import type { ClusterView, Delta } from '../../wire/delta.ts';
import { deltaOf } from '../../domain/delta.ts';
import { type LifecycleEvent, MAX_EVENTS, type RecordedEvent } from '../../wire/event.ts';
import { type Judged, diff, judge } from '../../domain/diff.ts';
import { type FlapWatch, watchFlaps } from '../../domain/flapping.ts';
import { beganAfter } from '../../domain/reasons/began.ts';
import { findReasons } from '../../domain/reasons/rules.ts';
import type { Began, ClusterSnapshot } from '../../wire/snapshot.ts';

/** Told of each new view, with the step to it. `leads` false: not from the one that was told before, so that the whole view is needed. */
export type Listener = (key: string, view: ClusterView, delta: Delta, leads: boolean) => void;

export type ClusterViews = {
  /** Begins with a first snapshot, and what is remembered of the cluster. */
  add(first: ClusterSnapshot, remembered?: Remembered): void;
  /** Goes on from what is recorded, after others have told of the cluster: what they told last is shown until there is a list of its members. */
  resume(first: ClusterSnapshot, recorded: Remembered): void;
  /** Takes a view that others have made. */
  show(view: ClusterView): void;
  /** Tells whoever listens that a cluster is gone. Its numbers go on where it is added again: nobody may take a new view for an old one. */
  remove(key: string): void;
  /** The latest; of a cluster that is gone, the last. */
  view(key: string): ClusterView;
  /** Of all clusters that there are now. */
  countMembers(): number;
  countClusters(): number;
  /** Takes the newest snapshot of its cluster, and the events that were heard since the one before, oldest first. */
  publish(snapshot: ClusterSnapshot, events?: readonly LifecycleEvent[]): { view: ClusterView; delta: Delta };
  /** Changes that others have recorded have numbers up to this one: ours go on from there. */
  numberFrom(lastChangeId: number): void;
  /** The clock was set, and these are the right times for what the last snapshot says. */
  redate(snapshot: ClusterSnapshot): void;
  /** `onRemoved`: told of each cluster that was removed. Returns the way to stop listening. */
  listen(listener: Listener, onRemoved?: (key: string) => void): () => void;
};

/** What is remembered from before: lists newest first, and the last judgement. */
export type Remembered = Pick<ClusterView, 'changes' | 'events'> & { judged: Judged | null };

const NOTHING: Remembered = { changes: [], events: [], judged: null };

type Known = {
  view: ClusterView;
  /** Is shown in its place for now. */
  shown?: ClusterView | undefined;
  began: Began;
  flaps: FlapWatch;
  judged: Judged | null;
};

/** The numbers of changes go on from `lastChangeId`, those of events from the highest that is remembered. */
export function createClusterViews(lastChangeId = 0): ClusterViews {
  const clusters = new Map<string, Known>();
  const listeners = new Map<Listener, (key: string) => void>();
  /** By cluster, how many members were last published. */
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

/** `added`: oldest first. The very same list where there is nothing to add. */
const newestFirst = <T>(added: readonly T[], list: T[], most: number): T[] =>
  added.length === 0 ? list : [...added.toReversed(), ...list].slice(0, most);

/** Whether a list, newest first, is the one before with more in front. */
function follows<T extends { id: number; atMs: number }>(before: readonly T[], list: readonly T[]): boolean {
  const [last] = before;
  return last === undefined || list.some(({ id, atMs }) => id === last.id && atMs === last.atMs);
}
