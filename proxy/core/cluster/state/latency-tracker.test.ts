import { expect, test } from 'vitest';
import { NOW_MS, answering, silent } from '#core/domain/testing/snapshots.ts';
import type { Probe } from '#core/wire/snapshot.ts';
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

test('marks a member slow when consistently above its baseline', () => {
  expect(slowAfter([3, 3, 1500, 3, 1500, 1500, 1500, 1500, 3])).toEqual([
    ...Array.from({ length: 6 }, () => false),
    true,
    true,
    false,
  ]);
});

test('does not use a slow first response as the baseline', () => {
  expect(slowAfter([200, 3, 3, 3, 3, 3, 3, 3, 3, 900, 900, 900]).at(-1)).toBe(true);
});

test('does not flag a member that is always slow', () => {
  expect(slowAfter([1400, 1500, 1600, 1500]).includes(true)).toBe(false);
});

test('does not mark an unresponsive member slow', () => {
  expect(slowAfter([3, 1500, 1500, 1500, null])).toEqual([false, false, false, true, false]);
});

test('adopts a day of slowness as the baseline', () => {
  const day = Array.from({ length: 43_200 }, () => 1500);
  expect(slowAfter([3, ...day]).at(-1)).toBe(false);
});

test('reports the start time and the baseline', () => {
  const pace = createLatencyTracker();
  for (const [index, latencyMs] of [3, 900, 900, 900, 950].entries())
    pace.add({ ...answering(), latencyMs, observedAtMs: NOW_MS + index });
  expect(pace.slow()).toEqual({ usualMs: 3, sinceMs: NOW_MS + 3 });
});

test('marks a member slow against a restored baseline', () => {
  const pace = createLatencyTracker(3);
  for (const index of [0, 1, 2]) pace.add({ ...answering(), latencyMs: 1500, observedAtMs: NOW_MS + index });
  expect(pace.slow()).toEqual({ usualMs: expect.closeTo(3, 0), sinceMs: NOW_MS + 2 });
});
