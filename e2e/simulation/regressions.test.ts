import { expect, test } from 'vitest';
import { findRegressions } from './regressions.ts';

const WRONG_TIME = 'one-outage-one-incident/start-late/member';

test('accepts the lesser classes of harm up to the allowed rate', () => {
  expect(findRegressions([[WRONG_TIME], [], [], []], 25)).toEqual([]);
  expect(findRegressions([[WRONG_TIME], [WRONG_TIME], [], []], 25)).toEqual([
    '50.0% of the runs failed, more than 25%.',
  ]);
});

test.each([
  'no-false-green/green/member',
  'one-outage-one-incident/no-incident/member',
  'every-notification-arrives/not-notified/quorum',
  'run-completes',
  'new-invariant/tag',
])('rejects %s at any rate', (kind) => {
  expect(findRegressions([[WRONG_TIME, kind], []], 100)).toEqual([expect.stringContaining(kind)]);
});
