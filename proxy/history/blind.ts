/** Detects data gaps: periods in which the recorder could not have observed a change. */
import { MISSED_BEATS, isFresh, staleAfterMs } from '../domain/freshness.ts';
import type { BlindCause } from '../wire/moment.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import type { Fact } from './store.ts';
import type { WatchFact } from './stored/cluster.ts';

export type Watch = {
  /** Processes the next snapshot. Returns the `watch` facts that start at or before its time. */
  see(snapshot: ClusterSnapshot): Fact[];
  wasBlind(sightMs: number, cause: BlindCause): Fact[];
};

const factOf = (fromMs: number, value: WatchFact): Fact => ({ kind: 'watch', name: '', fromMs, value });

export function createWatch(): Watch {
  let state: WatchFact | null = null;
  let begunMs = Number.NEGATIVE_INFINITY;
  let seenMs: number | null = null;
  let wokeMs = Number.NEGATIVE_INFINITY;
  /** When the first poll of this run completed, successfully or not. */
  let heardMs: number | null = null;

  /** Keeps facts in time order, regardless of which check produced them. */
  const turn = (fromMs: number, next: WatchFact): Fact[] => {
    if (state !== null && JSON.stringify(state) === JSON.stringify(next)) return [];
    state = next;
    begunMs = Math.max(fromMs, begunMs + 1);
    return [factOf(begunMs, next)];
  };
  /** The gap starts 1 ms later, so that the last observation stays outside it. */
  const after = (sightMs: number, cause: BlindCause): Fact[] => turn(sightMs + 1, { state: 'blind', cause });
  const slept = ({ observedAtMs, rollCallIntervalMs }: ClusterSnapshot): Fact[] => {
    const longestMs = 2 * MISSED_BEATS * rollCallIntervalMs;
    if (seenMs === null || observedAtMs - seenMs <= longestMs) return [];
    wokeMs = observedAtMs;
    return after(seenMs, 'asleep');
  };
  const looked = (snapshot: ClusterSnapshot): Fact[] => {
    const { observedAtMs: nowMs, watchedSinceMs } = snapshot;
    const list = snapshot.parts.members;
    if (list.status === 'pending') return [];
    heardMs ??= nowMs;
    if (isFresh(list, snapshot, nowMs)) {
      // End the gap at this view's time, which all its facts share. An earlier end would make the data from
      // before the gap look valid until now.
      return turn(nowMs, { state: 'watching' });
    }
    if (state?.state === 'watching') {
      return after(list.observedAtMs ?? nowMs, 'unanswered');
    }
    // The first poll after waking up may still be in progress. Data from before this run's first poll is
    // valid only until the end of the previous run.
    const waited = nowMs - Math.max(watchedSinceMs, wokeMs) > staleAfterMs(snapshot);
    return waited ? turn(Math.max(heardMs, wokeMs), { state: 'blind', cause: 'unanswered' }) : [];
  };

  return {
    see(snapshot) {
      // The clock was set back. Reset the state, because its timestamps are now in the future.
      if (seenMs !== null && snapshot.observedAtMs < seenMs) {
        [state, heardMs] = [null, null];
        [begunMs, wokeMs] = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
      }
      const facts = [...slept(snapshot), ...looked(snapshot)];
      seenMs = snapshot.observedAtMs;
      return facts;
    },
    wasBlind: after,
  };
}
