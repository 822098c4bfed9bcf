import { describe, expect, it } from 'vitest';
import { isFresh, isProbeFresh, isReadingFresh, staleAfterMs } from './freshness.ts';
import { NOW_MS } from './testing/snapshots.ts';

describe('the freshness limit of three poll intervals', () => {
  it.each([
    [2000, 0, true],
    [2000, 6000, true],
    [2000, 6001, false],
    [10_000, 30_000, true],
    [10_000, 30_001, false],
    // A timestamp in the future counts as fresh.
    [2000, -60_000, true],
  ])('with an interval of %i ms, data aged %i ms is fresh: %s', (rollCallIntervalMs, ageMs, fresh) => {
    expect(isFresh({ observedAtMs: NOW_MS - ageMs }, { rollCallIntervalMs }, NOW_MS)).toBe(fresh);
  });

  it('data that was never observed is not fresh', () => {
    expect(isFresh({ observedAtMs: null }, { rollCallIntervalMs: 2000 }, NOW_MS)).toBe(false);
  });

  it('staleAfterMs returns the limit in ms', () => {
    expect(staleAfterMs({ rollCallIntervalMs: 2000 })).toBe(6000);
  });
});

describe('isProbeFresh', () => {
  it.each([
    [2000, 2000, 6000, true],
    [2000, 2000, 6001, false],
    [2000, 10_000, 30_000, true],
    [2000, 10_000, 30_001, false],
    [10_000, 2000, 30_000, true],
    // Probes of a hung member take longer than a short poll interval.
    [500, 500, 6000, true],
    [500, 500, 6001, false],
  ])(
    'with polls every %i ms and probes every %i ms, at age %i ms returns %s',
    (rollCallIntervalMs, probeIntervalMs, ageMs, fresh) => {
      const probe = { observedAtMs: NOW_MS - ageMs };
      expect(isProbeFresh(probe, { rollCallIntervalMs, probeIntervalMs }, NOW_MS)).toBe(fresh);
    },
  );
});

it.each([
  [10_000, NOW_MS - 30_000, true],
  [10_000, NOW_MS - 30_001, false],
  [10_000, null, false],
])('a reading polled every %i ms and taken at %i is fresh: %s', (everyMs, atMs, fresh) => {
  expect(isReadingFresh(atMs, { everyMs }, NOW_MS)).toBe(fresh);
});
