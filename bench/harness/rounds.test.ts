import { expect, it } from 'vitest';
import { interleaveAfterWarmUp } from './rounds.ts';

it('interleaves measurements and discards the first round', async () => {
  const order: string[] = [];
  let clock = 0;
  const contender = (name: 'a' | 'b') => ({
    name,
    measure: async () => {
      order.push(name);
      clock += 1;
      return clock;
    },
  });
  const samples = await interleaveAfterWarmUp([contender('a'), contender('b')], 2, () => {});
  expect(order.join('')).toBe('ababab');
  expect([...samples]).toEqual([
    ['a', [3, 5]],
    ['b', [4, 6]],
  ]);
});
