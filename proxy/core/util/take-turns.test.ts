import { expect, it } from 'vitest';
import { flatMapInTurns } from './take-turns.ts';

it('lets other work run during a long list, and keeps the order', async () => {
  const items = Array.from({ length: 2500 }, (_, index) => index);
  let [mapped, mappedAtTurn] = [0, 0];
  setImmediate(() => (mappedAtTurn = mapped));
  expect(await flatMapInTurns(items, (item) => (++mapped ? [item] : []))).toEqual(items);
  expect(mappedAtTurn).toBe(1000);
});
