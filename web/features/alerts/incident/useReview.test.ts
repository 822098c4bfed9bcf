import { expect, it } from 'vitest';
import { HOUR_MS } from '~domain/time.ts';
import { refetchIntervalOf } from './useReview.ts';

const RESOLVED_MS = HOUR_MS;
const LATER_MS = 2 * HOUR_MS;
const INCIDENT = { endedAtMs: 9, history: [{ atMs: RESOLVED_MS, kind: 'resolved' as const, text: '' }] };

it.each([
  ['promptly reloads a review that lacks a recent recovery', 5, null, RESOLVED_MS, 2000],
  ['keeps reloading a review whose store stays behind', 5, null, LATER_MS, 15_000],
  ['waits for late evidence after the resolution, however early the end is', 5, 10, RESOLVED_MS, 15_000],
  ['stops reloading a complete review', 5, 10, LATER_MS, false],
  ['does not wait for a history that has expired', null, null, LATER_MS, false],
])('%s', (_title, duringAtMs, afterAtMs, nowMs, interval) => {
  const data = { moments: { beforeAtMs: null, duringAtMs, afterAtMs } };
  expect(refetchIntervalOf(INCIDENT, { data, error: null }, nowMs)).toBe(interval);
});

it.each([
  [RESOLVED_MS, 2000],
  [LATER_MS, 15_000],
])('retries a failed review at %d ms after %d ms', (nowMs, interval) => {
  expect(refetchIntervalOf(INCIDENT, { data: undefined, error: new Error('timeout') }, nowMs)).toBe(interval);
});
