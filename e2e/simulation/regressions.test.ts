import { expect, test } from 'vitest';
import { documentedPercent, findRegressions } from './regressions.ts';

const WRONG_TIME = 'one-outage-one-incident/start-late/member';

test('accepts the lesser classes of harm up to the allowed rate', () => {
  expect(findRegressions([[WRONG_TIME], [], [], []], 25, 0.6)).toEqual([]);
  expect(findRegressions([[WRONG_TIME], [WRONG_TIME], [], []], 25, 0.6)).toEqual([
    '50.0% of the runs failed, more than 25%.',
  ]);
});

test.each([
  'no-false-green/green/member',
  'one-outage-one-incident/no-incident/member',
  'every-notification-arrives/not-notified/quorum',
  'new-invariant/tag',
])('rejects %s clearly above the documented rate', (kind) => {
  const batch = (missed: number): string[][] =>
    Array.from({ length: 200 }, (_, index) => (index < missed ? [WRONG_TIME, kind] : []));
  expect(findRegressions(batch(4), 100, 0.6)).toEqual([]);
  expect(findRegressions(batch(5), 100, 0.6)).toEqual([expect.stringContaining('at most 4')]);
});

test('rejects a run that does not complete at any rate', () => {
  expect(findRegressions([['run-completes'], []], 100, 50)).toEqual(['A run did not complete.']);
});

test('finds the rate in the manual', () => {
  expect(documentedPercent()).toBeGreaterThan(0);
});
