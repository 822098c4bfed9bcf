import { expect, test } from 'vitest';
import { parseOptions } from './options.ts';

test('includes both ends of a range of seeds', () => {
  expect(parseOptions(['--seeds', '3..5'])).toMatchObject({ value: { seeds: [3, 4, 5] } });
});

test.each([
  '--brief',
  '--seed x',
  '--seeds 5..3',
  '--seed 1 --seeds 1..2',
  '--seed 1 --jobs 0',
  '--seed 1 --profile other',
  '--seed 1 --real other',
  '--seeds 1..2 --real lxd',
  '--seed 1 --unknown',
])('rejects %s', (line) => {
  expect(parseOptions(line.split(' ')).ok).toBe(false);
});
