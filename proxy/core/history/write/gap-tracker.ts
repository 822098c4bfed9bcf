/**
 * Detects data gaps: periods in which the recorder could not have observed a change. It is the recorder's only
 * source of `watch` records.
 */

import { MAX_MISSED_POLLS, isFresh, staleAfterMs } from '#core/domain/freshness.ts';
import type { DataGapCause } from '#core/wire/history-point.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Fact } from '../store.ts';
import type { WatchFact } from '../stored/cluster.ts';

export type GapTracker = {
  /**
   * Processes the next snapshot. Returns the history records for data gaps that started or ended up to its
   * time.
   */
  observe(snapshot: ClusterSnapshot): Fact[];
  startGap(lastObservedMs: number, cause: DataGapCause): Fact[];
};

const watchFact = (fromMs: number, value: WatchFact): Fact => ({ kind: 'watch', name: '', fromMs, value });

/** Only the latest records are remembered. The last one matters most, because no other record ends it. */
const MAX_RECORD_TIMES = 1000;

/** `storedTimes` are the starts of the `watch` records that lie after the end of the history, in order. */
export function createGapTracker(storedTimes: readonly number[] = []): GapTracker {
  let recordTimes = storedTimes;
  let state: WatchFact | null = null;
  let stateSinceMs = Number.NEGATIVE_INFINITY;
  let seenMs: number | null = null;
  /** The last observation, which an earlier process may have made. */
  let endMs = Number.NEGATIVE_INFINITY;
  let wokeMs = Number.NEGATIVE_INFINITY;
  /** When the first poll since startup completed, successfully or not. */
  let firstPollMs: number | null = null;

  /**
   * Records the start or end of a gap. The records stay in time order, regardless of which check produced
   * them.
   */
  const transition = (fromMs: number, next: WatchFact): Fact[] => {
    if (state !== null && JSON.stringify(state) === JSON.stringify(next)) return [];
    state = next;
    stateSinceMs = Math.max(fromMs, stateSinceMs + 1);
    recordTimes = [...new Set(recordTimes).add(stateSinceMs)]
      .toSorted((a, b) => a - b)
      .slice(-MAX_RECORD_TIMES);
    return [watchFact(stateSinceMs, next)];
  };
  /** The gap starts 1 ms later, so that the last observation stays outside it. */
  const gapAfter = (lastObservedMs: number, cause: DataGapCause): Fact[] =>
    transition(lastObservedMs + 1, { state: 'blind', cause });
  const detectSetBack = (nowMs: number): Fact[] => {
    if (nowMs >= endMs) return [];
    // Without an end, the later history would also cover a time at which Rollcall is stopped.
    const facts = seenMs === null ? [] : gapAfter(seenMs, 'asleep');
    [state, firstPollMs] = [null, null];
    [stateSinceMs, wokeMs] = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
    return facts;
  };
  /**
   * A record from a clock that was ahead would replace the current state once its time has come, so it is
   * overwritten then. The records that the clock skips stay, because nothing else is known about their time.
   */
  const overwritePassed = (nowMs: number): Fact[] => {
    const afterMs = Math.max(seenMs ?? nowMs, wokeMs, stateSinceMs);
    const passed = recordTimes.filter((atMs) => atMs > afterMs && atMs <= nowMs);
    stateSinceMs = passed.at(-1) ?? stateSinceMs;
    return passed.flatMap((atMs) => (state === null ? [] : watchFact(atMs, state)));
  };
  const detectSleep = ({ observedAtMs, rollCallIntervalMs }: ClusterSnapshot): Fact[] => {
    const longestMs = 2 * MAX_MISSED_POLLS * rollCallIntervalMs;
    if (seenMs === null || observedAtMs - seenMs <= longestMs) return [];
    wokeMs = observedAtMs;
    return gapAfter(seenMs, 'asleep');
  };
  const checkFreshness = (snapshot: ClusterSnapshot): Fact[] => {
    const { observedAtMs: nowMs, watchedSinceMs } = snapshot;
    const list = snapshot.parts.members;
    if (list.status === 'pending') return [];
    firstPollMs ??= nowMs;
    if (isFresh(list, snapshot, nowMs)) {
      // End the gap at this snapshot's time, which all its history records share. An earlier end would make
      // the data from before the gap look valid until now.
      return transition(nowMs, { state: 'watching' });
    }
    if (state?.state === 'watching') {
      return gapAfter(list.observedAtMs ?? nowMs, 'unanswered');
    }
    // Wait before starting a gap, because the first poll after a system suspend may still be in progress.
    // Data from before the first poll is valid only until the previous shutdown.
    const waited = nowMs - Math.max(watchedSinceMs, wokeMs) > staleAfterMs(snapshot);
    return waited ? transition(Math.max(firstPollMs, wokeMs), { state: 'blind', cause: 'unanswered' }) : [];
  };

  return {
    observe(snapshot) {
      const { observedAtMs: nowMs } = snapshot;
      const facts = [
        ...detectSetBack(nowMs),
        ...detectSleep(snapshot),
        ...overwritePassed(nowMs),
        ...checkFreshness(snapshot),
      ];
      [seenMs, endMs] = [nowMs, nowMs];
      return facts;
    },
    startGap(lastObservedMs, cause) {
      endMs = lastObservedMs;
      // The gap already explains the time until the next observation.
      [seenMs, firstPollMs] = [null, null];
      return gapAfter(lastObservedMs, cause);
    },
  };
}
