import { expect, test } from 'vitest';
import { parseOptions } from './options.ts';

test('includes both ends of a range of seeds', () => {
  expect(parseOptions(['--seeds', '3..5'])).toMatchObject({ value: { seeds: [3, 4, 5] } });
});

test.each([
  ['--allow 17', 0, 0],
  ['--allow 17 --gateway 18 --harmful 3', 18, 3],
])('reads the limits of a batch from %s', (flags, failedGatewayRuns, harmfulRuns) => {
  expect(parseOptions(`--seed 1 ${flags}`.split(' '))).toMatchObject({
    value: { allow: { failedPercent: 17, failedGatewayRuns, harmfulRuns } },
  });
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
  '--seed 1 --allow 101',
  '--seed 1 --gateway 1',
  '--seed 1 --allow 10 --gateway 1.5',
  '--seed 1 --harmful 1',
  '--seed 1 --allow 10 --harmful x',
])('rejects %s', (line) => {
  expect(parseOptions(line.split(' ')).ok).toBe(false);
});
