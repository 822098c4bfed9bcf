import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type ClockSample, checkClock, checkRoundTrip, skewOf } from './clock.ts';
import { reporterFor } from './finding.ts';

const here = reporterFor('prod');

/** Returns the sample from a server whose clock is ahead by `skewMs`. */
const answerAt = (sentAtMs: number, skewMs: number, thereMs: number, backMs: number): ClockSample => ({
  sentAtMs,
  receivedAtMs: sentAtMs + thereMs + backMs,
  dateMs: Math.floor((sentAtMs + thereMs + skewMs) / 1000) * 1000,
});

test('estimates skew within its stated uncertainty for any network delay', async () => {
  const ms = fc.integer({ min: 0, max: 2000 });
  await fc.assert(
    fc.property(
      fc.integer({ min: -1_000_000, max: 1_000_000 }),
      fc.array(fc.tuple(ms, ms, ms), { minLength: 1, maxLength: 8 }),
      (skewMs, answers) => {
        let atMs = 1_800_000_000_000;
        const samples = answers.map(([pauseMs, thereMs, backMs]) => {
          const sample = answerAt(atMs + pauseMs, skewMs, thereMs, backMs);
          atMs = sample.receivedAtMs;
          return sample;
        });
        const skew = skewOf(samples);
        expect(Math.abs((skew?.skewMs ?? NaN) - skewMs)).toBeLessThanOrEqual(skew?.uncertaintyMs ?? 0);
      },
    ),
  );
});

test('reduces uncertainty with samples at different subsecond offsets', () => {
  const samples = [0, 230, 460, 690].map((atMs) => answerAt(1_800_000_000_000 + atMs, 40, 1, 1));
  expect(skewOf(samples.slice(0, 1))?.uncertaintyMs).toBe(501);
  expect(skewOf(samples)?.uncertaintyMs).toBeLessThan(200);
  expect(skewOf([])).toBeNull();
});

test('uses the last sample if samples conflict after a clock change', () => {
  const [before, after] = [answerAt(1_800_000_000_000, 600_000, 1, 1), answerAt(1_800_000_002_000, 0, 1, 1)];
  const skew = skewOf([before, after]);
  expect(Math.abs(skew?.skewMs ?? NaN)).toBeLessThanOrEqual(skew?.uncertaintyMs ?? 0);
});

test.each([
  [0, 'ok', 'clock in sync (±0.5 s)'],
  [3000, 'ok', /^its clock is [23] s ahead of this machine's/],
  [-20_000, 'warning', /^its clock is (19|20) s behind this machine's/],
])('assesses a clock skew of %d ms', (skewMs, finding, what) => {
  expect(checkClock(here, [answerAt(1_800_000_000_000, skewMs, 1, 1)])).toMatchObject({
    finding,
    what: typeof what === 'string' ? what : expect.stringMatching(what),
  });
});

test('reports a note if the server sends no time', () => {
  expect(checkClock(here, [])).toMatchObject({ check: 'clock', finding: 'note' });
});

test('excludes connection setup from the round-trip time', () => {
  expect(checkRoundTrip(here, [90, 2, 3, 4])).toMatchObject({ finding: 'ok', figures: { roundTripMs: 3 } });
  expect(checkRoundTrip(here, [9])).toMatchObject({ figures: { roundTripMs: 9 } });
  expect(checkRoundTrip(here, [9, 800, 900])).toMatchObject({
    finding: 'warning',
    what: 'responds in 900 ms',
  });
  expect(checkRoundTrip(here, [])).toBeNull();
});
