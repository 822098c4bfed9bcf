import { expect, test } from 'vitest';
import { NOW_MS, answering, silent } from '../../domain/testing/snapshots.ts';
import type { Probe } from '../../wire/snapshot.ts';
import { createLatencyTracker } from './latency-tracker.ts';

/** Adds one latency every 2 s and returns the slow flag after each. */
function slowAfter(latencies: readonly (number | null)[]): boolean[] {
  const pace = createLatencyTracker();
  return latencies.map((latencyMs, index) => {
    const probe: Probe = latencyMs === null ? silent() : { ...answering(), latencyMs };
    pace.add({ ...probe, observedAtMs: NOW_MS + index * 2000 });
    return pace.slow() !== undefined;
  });
}

test('a member is slow against its own usual time, once that is no chance', () => {
  expect(slowAfter([3, 3, 1500, 3, 1500, 1500, 1500, 1500, 3])).toEqual([
    ...Array.from({ length: 6 }, () => false),
    true,
    true,
    false,
  ]);
});

test('a slow first answer is not what is usual', () => {
  expect(slowAfter([200, 3, 3, 3, 3, 3, 3, 3, 3, 900, 900, 900]).at(-1)).toBe(true);
});

test('one that is always slow is not', () => {
  expect(slowAfter([1400, 1500, 1600, 1500]).includes(true)).toBe(false);
});

test('one that does not answer is something else', () => {
  expect(slowAfter([3, 1500, 1500, 1500, null])).toEqual([false, false, false, true, false]);
});

test('what was slow for a day is usual', () => {
  const day = Array.from({ length: 43_200 }, () => 1500);
  expect(slowAfter([3, ...day]).at(-1)).toBe(false);
});

test('it says since when, and what was usual', () => {
  const pace = createLatencyTracker();
  for (const [index, latencyMs] of [3, 900, 900, 900, 950].entries())
    pace.add({ ...answering(), latencyMs, observedAtMs: NOW_MS + index });
  expect(pace.slow()).toEqual({ usualMs: 3, sinceMs: NOW_MS + 3 });
});

test('one that was slow when Rollcall was restarted is slow still', () => {
  const pace = createLatencyTracker(3);
  for (const index of [0, 1, 2]) pace.add({ ...answering(), latencyMs: 1500, observedAtMs: NOW_MS + index });
  expect(pace.slow()).toEqual({ usualMs: expect.closeTo(3, 0), sinceMs: NOW_MS + 2 });
});
