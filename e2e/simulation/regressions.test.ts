import { expect, test } from 'vitest';
import { findRegressions } from './regressions.ts';

test('accepts known kinds up to the allowed rate', () => {
  expect(findRegressions([['a'], [], [], []], ['a'], 25)).toEqual([]);
  expect(findRegressions([['a'], ['a'], [], []], ['a'], 25)).toEqual([
    '50.0% of the runs failed, more than 25%.',
  ]);
});

test('rejects a kind that is not known at any rate', () => {
  expect(findRegressions([['a', 'b'], []], ['a'], 100)).toEqual(['No known failure has b.']);
});
