import { expect, it } from 'vitest';
import { trendLine } from './trend-ranges.ts';

const STEPS = { fromMs: 0, stepMs: 10 };

it('starts a trend at the beginning of the history', () => {
  expect(trendLine(STEPS, [null, null, 1, 2], { current: 3, firstMs: 25, nowMs: 41 })).toEqual([1, 2, 3]);
});

it('draws the current value until the first step is complete', () => {
  expect(trendLine(STEPS, [null, null], { current: 3, firstMs: 21, nowMs: 22 })).toEqual([3, 3]);
});

it('leaves a gap for the steps that a failed refresh has missed', () => {
  expect(trendLine(STEPS, [1, 2, 3], { current: 4, firstMs: 0, nowMs: 60 })).toEqual([3, null, null, 4]);
});
