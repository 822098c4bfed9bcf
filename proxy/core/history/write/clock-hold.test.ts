import { expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { createClockHold } from './clock-hold.ts';

const END_MS = 9_000_000;

function holding(serversAgree: () => boolean | null = () => true) {
  const written = { facts: 0, samples: 0 };
  const hold = createClockHold({
    journal: {
      add(_atMs, { facts = [], samples = [] }) {
        written.facts += facts.length;
        written.samples += samples.length;
      },
    },
    now: Date.now,
    watchedSinceMs: () => 0,
    onOverwrite() {},
    serversAgree,
    onPause: () => ({}),
  });
  hold.resumeAfter(END_MS);
  return { hold, written };
}

const facts = (length: number) =>
  Array.from({ length }, () => ({ kind: 'lane', name: 'a', fromMs: 1, value: {} }));

it('accepts a confirmed clock instead of holding more than 50,000 records', () => {
  const { hold, written } = holding();
  hold.add(1000, { facts: facts(50_000) });
  expect([hold.heldSinceMs(), written.facts]).toEqual([1000, 0]);
  hold.add(2000, { facts: facts(1) });
  expect([hold.heldSinceMs(), written.facts]).toEqual([null, 50_001]);
});

it('drops the samples beyond that number, and keeps holding', () => {
  const { hold, written } = holding();
  const sample = { member: 'a', metric: 'latency', atMs: 1, count: 1, min: 1, sum: 1, max: 1 } as const;
  const samples = Array.from({ length: 30_000 }, () => sample);
  for (const atMs of [1000, 2000, 3000]) hold.add(atMs, { samples });
  expect(hold.heldSinceMs()).toBe(1000);
  hold.add(4000, { facts: facts(50_001) });
  expect(written.samples).toBe(30_000);
});

it.each([false, null])(
  'pauses at that number of records if the agreement of the servers is %s',
  (isAgreed) => {
    const { hold, written } = holding(() => isAgreed);
    hold.add(1000, { facts: facts(50_001) });
    expect([hold.isPaused(), written.facts]).toEqual([true, 0]);
  },
);

it.each([
  { since: 'stopped responding', isAgreed: null, stepMs: 0, isPaused: false },
  { since: 'come to disagree', isAgreed: false, stepMs: 0, isPaused: true },
  { since: 'not seen the next step of the clock', isAgreed: null, stepMs: -HOUR_MS, isPaused: true },
])(
  'has isPaused $isPaused if servers that confirmed the clock have $since',
  ({ isAgreed, stepMs, isPaused }) => {
    vi.useFakeTimers({ now: END_MS - 2 * HOUR_MS });
    onTestFinished(() => void vi.useRealTimers());
    let agreement: boolean | null = true;
    const { hold, written } = holding(() => agreement);
    hold.add(Date.now(), { facts: facts(1) });
    agreement = isAgreed;
    vi.setSystemTime(Date.now() + stepMs);
    for (let minute = 0; minute < 60; minute += 1) {
      vi.advanceTimersByTime(MINUTE_MS);
      hold.add(Date.now(), {});
    }
    expect([hold.isPaused(), written.facts]).toEqual([isPaused, isPaused ? 0 : 1]);
  },
);
