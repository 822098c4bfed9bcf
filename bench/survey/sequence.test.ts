import { expect, it } from 'vitest';
import { requestsInSequence } from './sequence.ts';

const sequenceOf = (...times: [number, number][]) =>
  requestsInSequence(times.map(([startMs, endMs]) => ({ startMs, endMs })));

it('counts overlapping requests once', () => {
  expect(sequenceOf([0, 10], [11, 20], [12, 21], [13, 22])).toBe(2);
});

it('finds the chain that runs during one slow request', () => {
  expect(sequenceOf([0, 100], [1, 10], [10, 20], [25, 30])).toBe(3);
});
