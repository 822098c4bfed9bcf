import { expect, test } from 'vitest';
import { meanOf, standardErrorOf } from './statistics.ts';

test('computes the mean and its standard error', () => {
  expect(meanOf([2, 4, 6, 8])).toBe(5);
  expect(standardErrorOf([2, 4, 6, 8])).toBeCloseTo(1.291, 3);
});
