import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createExpiryClock, watchClockJumps } from './monotonic-clock.ts';

const DAY_MS = 86_400_000;

beforeEach(() => {
  vi.useFakeTimers({ now: 100 * DAY_MS });
});
afterEach(() => {
  vi.useRealTimers();
});

it('reports each forward and backward clock jump once, with its size', () => {
  const leaps: number[] = [];
  let wrongByMs = 0;
  const monotonic = (): number => Date.now() - 99 * DAY_MS;
  const stop = watchClockJumps(
    () => Date.now() + wrongByMs,
    (byMs) => leaps.push(byMs),
    monotonic,
  );
  vi.advanceTimersByTime(5000);
  wrongByMs = 3 * DAY_MS;
  vi.advanceTimersByTime(5000);
  // A small adjustment, as made by time synchronization.
  wrongByMs += 20;
  vi.advanceTimersByTime(5000);
  wrongByMs = 0;
  vi.advanceTimersByTime(5000);
  stop();
  wrongByMs = DAY_MS;
  vi.advanceTimersByTime(5000);
  expect(leaps).toEqual([3 * DAY_MS, -3 * DAY_MS - 20]);
});

it('the expiry clock ignores a forward jump for an hour', () => {
  let monotonic = 0;
  let wrongByMs = 0;
  const right = (): number => 100 * DAY_MS + monotonic;
  const clock = createExpiryClock(
    () => right() + wrongByMs,
    () => monotonic,
  );
  monotonic += 60_000;
  expect(clock()).toBe(right());
  wrongByMs = 3 * DAY_MS;
  expect(clock()).toBe(right());
  monotonic += 59 * 60_000;
  expect(clock()).toBe(right());
  monotonic += 60_000;
  expect(clock()).toBe(right() + 3 * DAY_MS);
  wrongByMs = 0;
  expect(clock()).toBe(right());
});
