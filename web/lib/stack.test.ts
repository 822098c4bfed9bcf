import { expect, it } from 'vitest';
import { stack } from './stack.ts';

it('stacks across a missing value, and leaves a gap only where all are missing', () => {
  expect(
    stack([
      [1, null, null, 0],
      [2, 3, null, null],
    ]),
  ).toEqual([
    [1, 0, null, 0],
    [3, 3, null, 0],
  ]);
});
