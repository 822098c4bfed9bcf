import { expect, it } from 'vitest';
import { runRounds } from './rounds.ts';

it.each([
  ['runs the requested rounds if the results are clear earlier', 1, 3],
  ['adds rounds until every result is clear', 5, 5],
  ['stops at four times the requested rounds', Infinity, 12],
])('%s', async (_title, clearFrom, expected) => {
  let count = 0;
  const measureRound = async () => {
    count += 1;
    return [true, count >= clearFrom].map((isClear) => ({
      metric: '',
      budget: '',
      measured: '',
      met: true,
      isClear,
    }));
  };
  await runRounds(3, () => {}, measureRound);
  expect(count).toBe(expected);
});
