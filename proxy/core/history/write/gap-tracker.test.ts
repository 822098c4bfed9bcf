import { expect, it } from 'vitest';
import {
  POLL_INTERVAL_MS,
  MINUTE,
  NOW_MS,
  TOO_OLD_MS,
  failed,
  pendingPart,
  snapshotOf,
} from '#core/domain/testing/snapshots.ts';
import { type GapTracker, createGapTracker } from './gap-tracker.ts';

/**
 * Feeds the tracker a view and returns its facts. The second time is when the member list was fetched, or
 * null if it never was.
 */
const factsFor = (
  watch: GapTracker,
  atMs: number,
  listAtMs: number | null | 'pending',
  watchedSinceMs = NOW_MS - MINUTE,
) =>
  watch
    .observe(
      snapshotOf({
        observedAtMs: atMs,
        watchedSinceMs,
        parts: {
          members:
            listAtMs === 'pending'
              ? pendingPart
              : { ...failed('timeout', 0), status: 'failed', observedAtMs: listAtMs },
        },
      }),
    )
    .map(({ fromMs, value }) => [fromMs, value]);

const WATCHING = { state: 'watching' };
const dataGaps = (cause: string) => ({ state: 'blind', cause });

it('starts a data gap at the last member list, but tolerates a late poll', () => {
  const watch = createGapTracker();
  expect(factsFor(watch, NOW_MS, NOW_MS)).toEqual([[NOW_MS, WATCHING]]);
  expect(factsFor(watch, NOW_MS + POLL_INTERVAL_MS, NOW_MS)).toEqual([]);
  expect(factsFor(watch, NOW_MS + TOO_OLD_MS, NOW_MS)).toEqual([[NOW_MS + 1, dataGaps('unanswered')]]);
  const backMs = NOW_MS + 2 * TOO_OLD_MS;
  expect(factsFor(watch, backMs, backMs)).toEqual([[backMs, WATCHING]]);
});

it('ends a data gap at the time of the view, not of its member list', () => {
  const watch = createGapTracker();
  watch.startGap(NOW_MS - MINUTE, 'not-running');
  expect(factsFor(watch, NOW_MS, NOW_MS - 6)).toEqual([[NOW_MS, WATCHING]]);
});

it('records a sleep gap when views are far apart', () => {
  const watch = createGapTracker();
  factsFor(watch, NOW_MS, NOW_MS);
  const backMs = NOW_MS + 60 * MINUTE;
  expect(factsFor(watch, backMs, backMs)).toEqual([
    [NOW_MS + 1, dataGaps('asleep')],
    [backMs, WATCHING],
  ]);
});

it('waits for the first member list before recording the cluster as unresponsive', () => {
  const watch = createGapTracker();
  expect(watch.startGap(NOW_MS - MINUTE, 'not-running')).toHaveLength(1);
  expect(factsFor(watch, NOW_MS, 'pending', NOW_MS)).toEqual([]);
  const heardMs = NOW_MS + POLL_INTERVAL_MS;
  expect(factsFor(watch, heardMs, null, NOW_MS)).toEqual([]);
  expect(factsFor(watch, NOW_MS + TOO_OLD_MS, null, NOW_MS)).toEqual([[heardMs, dataGaps('unanswered')]]);
});

it('applies the startup grace period again after a sleep', () => {
  const watch = createGapTracker();
  factsFor(watch, NOW_MS, NOW_MS);
  const wokeMs = NOW_MS + 60 * MINUTE;
  expect(factsFor(watch, wokeMs, NOW_MS)).toEqual([[NOW_MS + 1, dataGaps('asleep')]]);
  expect(factsFor(watch, wokeMs + POLL_INTERVAL_MS, NOW_MS)).toEqual([]);
  expect(factsFor(watch, wokeMs + 2 * POLL_INTERVAL_MS, NOW_MS)).toEqual([]);
  expect(factsFor(watch, wokeMs + TOO_OLD_MS, NOW_MS)).toEqual([[wokeMs, dataGaps('unanswered')]]);
});

it('starts at the time of the first view, not of its member list', () => {
  expect(factsFor(createGapTracker(), NOW_MS, NOW_MS - POLL_INTERVAL_MS)).toEqual([[NOW_MS, WATCHING]]);
});

it('resumes at the corrected time after the clock was ahead', () => {
  const watch = createGapTracker();
  factsFor(watch, NOW_MS, NOW_MS);
  const aheadMs = NOW_MS + 3 * 24 * 60 * MINUTE;
  factsFor(watch, aheadMs, aheadMs);
  const rightMs = NOW_MS + 5000;
  expect(factsFor(watch, rightMs, rightMs)).toEqual([
    [aheadMs + 1, dataGaps('asleep')],
    [rightMs, WATCHING],
  ]);
});

it('starts a data gap at the corrected time after the clock was ahead', () => {
  const watch = createGapTracker();
  const aheadMs = NOW_MS + 3 * 24 * 60 * MINUTE;
  factsFor(watch, aheadMs, null, aheadMs);
  const rightMs = NOW_MS + 5000;
  expect(factsFor(watch, rightMs, null)).toEqual([
    [aheadMs + 1, dataGaps('asleep')],
    [rightMs, dataGaps('unanswered')],
  ]);
});
