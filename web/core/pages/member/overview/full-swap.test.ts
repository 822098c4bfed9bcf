import { expect, it } from 'vitest';
import { describeFullSwap } from './full-swap.ts';

it.each([
  [100, 0, 'swap 100% full'],
  [100, 10, 'swap 90% full'],
  [100, 11, null],
  [0, 0, null],
  [100, null, null],
  [null, 0, null],
  [100, -1, null],
])('describes a swap of %s with %s free as %s', (total_swap, free_swap, text) => {
  expect(describeFullSwap({ total_swap, free_swap })).toBe(text);
});
