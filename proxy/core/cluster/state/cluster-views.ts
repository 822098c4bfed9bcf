/**
 * Stores the current view of every cluster, computes the changes between snapshots and notifies listeners.
 */

import { type TimedVerdict, timedVerdictOf } from '#core/domain/activity/diff.ts';
import { MAX_CHANGES } from '#core/domain/activity/limits.ts';
import { deltaOf } from '#core/domain/delta.ts';
import type { ObservedEvent } from '#core/domain/edits/evidence.ts';
import { flappingOf } from '#core/domain/problems/flapping.ts';
import type { ClusterView, Delta } from '#core/wire/delta.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { judge } from '../conclude.ts';
import { type RecentEvents, isRevised, withEvents } from './recent-events.ts';

/**
 * Receives each new view and its delta. If `isContiguous` is false, the delta does not follow the previous
 * view and the listener must use the full view.
 */
export type ViewListener = (key: string, view: ClusterView, delta: Delta, isContiguous: boolean) => void;

export type ClusterViews = {
  add(first: ClusterSnapshot, restored?: RestoredViewState): void;
  /**
   * Resumes from stored history after a takeover. The other proxy's last view is served until the first
   * member list arrives.
   */
  resume(first: ClusterSnapshot, recorded: RestoredViewState): void;
  /** Publishes a view created by another proxy. */
  show(view: ClusterView): void;
  /**
   * Notifies listeners of the removal. Sequence numbers continue if the cluster is added again, so clients
   * cannot mistake a new view for an old one.
   */
  remove(key: string): void;
  /** Returns the latest view, also for a removed cluster. */
  view(key: string): ClusterView;
  /**
   * Returns the snapshot that the next `publish` is compared with. During a takeover, `view` can be older, and
   * publishing it would record changes that never happened.
   */
  baseline(key: string): ClusterSnapshot;
  countMembers(): number;
  countClusters(): number;
  /**
   * Publishes a snapshot with the events received since the previous one, oldest first. The returned
   * delta is for the history, and has these events as they were observed.
   */
  publish(snapshot: ClusterSnapshot, events?: readonly ObservedEvent[]): { view: ClusterView; delta: Delta };
  /** Ensures that new changes get higher IDs than those stored by other proxies. */
  numberFrom(lastChangeId: number): void;
  /** Replaces the stored timestamps with the corrected ones in `snapshot` after the system clock jumped. */
  redate(snapshot: ClusterSnapshot): void;
  /** Returns an unsubscribe function. */
  listen(listener: ViewListener, onRemoved?: (key: string) => void): () => void;
};

/** State loaded from history. The lists are sorted newest first. */
export type RestoredViewState = Pick<ClusterView, 'changes' | 'events'> & { judged: TimedVerdict | null };

const EMPTY_STATE: RestoredViewState = { changes: [], events: [], judged: null };

type ViewEntry = {
  view: ClusterView;
  /**
   * The other proxy's last view, which is served instead of `view` until this proxy has fetched a member
   * list.
   */
  shown?: ClusterView | undefined;
  /** The snapshot from which the problem tracker continues. It differs from the view's after a clock jump. */
  tracked: ClusterSnapshot;
  judged: TimedVerdict | null;
  evidence: RecentEvents['evidence'];
};

/** New changes get IDs above `lastChangeId`. New events get IDs above the highest one loaded from history. */
export function createClusterViews(lastChangeId = 0): ClusterViews {
  const clusters = new Map<string, ViewEntry>();
  const listeners = new Map<ViewListener, (key: string) => void>();
  /** The last published member count per cluster. */
  const sizes = new Map<string, number>();
  let changeId = lastChangeId;
  let eventId = 0;

  const entryOf = (key: string): ViewEntry => {
    const known = clusters.get(key);
    if (known === undefined) throw new Error(`no such cluster: ${key}`);
    return known;
  };

  const begin = (snapshot: ClusterSnapshot, { changes, events, judged }: RestoredViewState): ViewEntry => {
    const seq = (clusters.get(snapshot.cluster.key)?.view.seq ?? -1) + 1;
    const view = { seq, snapshot, changes, events, flapping: [] };
    eventId = Math.max(eventId, events[0]?.id ?? 0);
    return {
      view,
      tracked: snapshot,
      judged: judged ?? timedVerdictOf(snapshot),
      evidence: [],
    };
  };
  const notify = (before: ClusterView, view: ClusterView, delta: Delta, isContiguous: boolean): void => {
    const { key } = view.snapshot.cluster;
    for (const listener of listeners.keys()) listener(key, view, delta, isContiguous);
    // A delta can only add events, so the whole view follows it.
    if (isContiguous && isRevised(before.events, view.events))
      for (const listener of listeners.keys()) listener(key, view, deltaOf(view, view), false);
  };

  return {
    view(key) {
      const { shown, view } = entryOf(key);
      return shown ?? view;
    },
    baseline: (key) => entryOf(key).view.snapshot,
    add(snapshot, restored = EMPTY_STATE) {
      clusters.set(snapshot.cluster.key, begin(snapshot, restored));
    },
    resume(snapshot, recorded) {
      const { key } = snapshot.cluster;
      const { view, shown = view } = entryOf(key);
      clusters.set(key, { ...begin(snapshot, recorded), shown });
    },
    show(incoming) {
      const { key } = incoming.snapshot.cluster;
      const known = entryOf(key);
      const { view: before } = known;
      const view = { ...incoming, seq: before.seq + 1 };
      changeId = Math.max(changeId, view.changes[0]?.id ?? 0);
      eventId = Math.max(eventId, view.events[0]?.id ?? 0);
      clusters.set(key, { ...known, view, shown: undefined, tracked: incoming.snapshot });
      const isContinuation = follows(before.changes, view.changes) && follows(before.events, view.events);
      notify(before, view, deltaOf(before, view), isContinuation && known.shown === undefined);
    },
    countMembers: () => [...sizes.values()].reduce((sum, size) => sum + size, 0),
    countClusters: () => sizes.size,
    remove(key) {
      sizes.delete(key);
      for (const onRemoved of listeners.values()) onRemoved(key);
    },
    publish(incoming, events = []) {
      const { key } = incoming.cluster;
      const { view: before, shown, judged: was, tracked, evidence } = entryOf(key);
      sizes.set(key, incoming.members.length);
      const judged = judge({ snapshot: before.snapshot, tracked, verdict: was }, incoming);
      const { snapshot, verdict: is } = judged;
      const found = judged.changes.map((change) => ({ ...change, id: ++changeId }));
      const newEvents = events.map((event) => ({ ...event, id: ++eventId }));
      const recent = withEvents({ shown: before.events, evidence }, newEvents, snapshot.observedAtMs);
      const changes = newestFirst(found, before.changes, MAX_CHANGES);
      const view: ClusterView = {
        seq: before.seq + 1,
        snapshot,
        changes,
        events: recent.shown,
        flapping: flappingOf(snapshot, changes, snapshot.observedAtMs),
      };
      const isWaiting = shown !== undefined && snapshot.parts.members.status === 'pending';
      clusters.set(key, {
        view,
        shown: isWaiting ? shown : undefined,
        tracked: snapshot,
        judged: is ?? was,
        evidence: recent.evidence,
      });
      const delta = deltaOf(before, view);
      if (!isWaiting) notify(before, view, delta, shown === undefined);
      return { view, delta: { ...delta, events: newEvents.toReversed() } };
    },
    numberFrom(last) {
      changeId = Math.max(changeId, last);
    },
    redate: (tracked) => void clusters.set(tracked.cluster.key, { ...entryOf(tracked.cluster.key), tracked }),
    listen(listener, onRemoved = () => {}) {
      listeners.set(listener, onRemoved);
      return () => listeners.delete(listener);
    },
  };
}

/** Prepends `added`, which is sorted oldest first, to `list`. Returns `list` itself if `added` is empty. */
const newestFirst = <T>(added: readonly T[], list: T[], limit: number): T[] =>
  added.length === 0 ? list : [...added.toReversed(), ...list].slice(0, limit);

/**
 * Returns true if `list` contains the newest entry of `before`, so no entries are missing between them. Both
 * are sorted newest first.
 */
function follows<T extends { id: number; atMs: number }>(before: readonly T[], list: readonly T[]): boolean {
  const [last] = before;
  return last === undefined || list.some(({ id, atMs }) => id === last.id && atMs === last.atMs);
}
