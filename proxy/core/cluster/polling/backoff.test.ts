import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pollDelayMs, alignDelay, probeDelayMs } from './backoff.ts';

const MIDDLE = 0.5;
const intervalMs = fc.integer({ min: 100, max: 120_000 });
const silentCalls = fc.nat({ max: 100_000 });
const random = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });

describe('the backoff delay', () => {
  it.each([
    [0, 2000],
    [1, 4000],
    [2, 8000],
    [3, 10_000],
    [1000, 10_000],
  ])('after %i failed polls at 2 s is %i ms', (silent, pauseMs) => {
    expect(pollDelayMs(2000, silent, MIDDLE)).toBe(pauseMs);
  });

  it('equals the interval, within jitter, while any member responds', async () => {
    await fc.assert(
      fc.property(intervalMs, random, (interval, chance) => {
        expect(Math.abs(pollDelayMs(interval, 0, chance) - interval)).toBeLessThanOrEqual(0.0501 * interval);
      }),
    );
  });

  it('never decreases during an outage, and is capped', async () => {
    await fc.assert(
      fc.property(intervalMs, silentCalls, (interval, silent) => {
        const [pause, next] = [silent, silent + 1].map((calls) => pollDelayMs(interval, calls, MIDDLE));
        expect(next).toBeGreaterThanOrEqual(pause ?? Infinity);
        expect(next).toBeLessThanOrEqual(Math.max(10_000, interval));
      }),
    );
  });

  it('differs between pollers that started together', () => {
    expect(pollDelayMs(2000, 0, 0.1)).not.toBe(pollDelayMs(2000, 0, 0.9));
  });
});

it('aligns delays that would end at nearly the same time', () => {
  const ends = [10_003, 10_040, 10_070].map((nowMs) => nowMs + alignDelay(2000, 2000, nowMs));
  expect(ends).toEqual([12_000, 12_000, 12_100]);
});

it('standalone probes never precede a poll with the same interval', async () => {
  await fc.assert(
    fc.property(intervalMs, random, fc.nat(), (interval, chance, nowMs) => {
      expect(alignDelay(pollDelayMs(interval, 0, chance), interval, nowMs)).toBeLessThan(
        probeDelayMs(interval, 0),
      );
    }),
  );
});
