import { expect, it } from 'vitest';
import { createClockHold } from './clock-hold.ts';

const END_MS = 9_000_000;

function holding() {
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
  });
  hold.resumeAfter(END_MS);
  return { hold, written };
}

const facts = (length: number) =>
  Array.from({ length }, () => ({ kind: 'lane', name: 'a', fromMs: 1, value: {} }));

it('accepts the clock instead of holding more than 50,000 records', () => {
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
