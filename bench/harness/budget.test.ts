import { expect, test } from 'vitest';
import { compared } from './budget.ts';

test.each([
  ['a rise of a steady cost', [100, 101, 99], [110, 111, 109], false],
  ['the same rise of a noisy cost', [100, 110, 90], [110, 120, 100], true],
  ['a cost that has fallen', [100, 101, 99], [50, 51, 49], true],
  ['a single round, which shows no noise', [100], [100], false],
])('judges %s', (_title, baseline, current, met) => {
  expect(compared('memory', 'MiB', (version) => ({ baseline, current })[version]).met).toBe(met);
});
