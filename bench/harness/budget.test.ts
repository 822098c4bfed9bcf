import { expect, test } from 'vitest';
import { compared, withinRatio } from './budget.ts';

test.each([
  ['a rise of a steady cost', [100, 101, 99], [110, 111, 109], false],
  ['the same rise of a noisy cost', [100, 110, 90], [110, 120, 100], true],
  ['a large rise of a very noisy cost', [100, 130, 70], [132, 162, 102], false],
  ['a cost that has fallen', [100, 101, 99], [50, 51, 49], true],
  ['a single round, which shows no noise', [100], [100], false],
])('judges %s', (_title, baseline, current, met) => {
  expect(compared('memory', 'MiB', (version) => ({ baseline, current })[version]).met).toBe(met);
});

test.each([
  ['far below', 0.8, { met: true, isClear: true }],
  ['just below', 1.04, { met: true, isClear: false }],
  ['just above', 1.06, { met: false, isClear: false }],
  ['far above', 1.4, { met: false, isClear: true }],
])('judges a noisy cost %s a cap of its own', (_title, ratio, expected) => {
  const baseline = [100, 105, 95];
  const current = baseline.map((each) => each * ratio);
  expect(compared('CPU', '%', (version) => ({ baseline, current })[version], 1.05)).toMatchObject(expected);
});

test.each([
  [1.9, true],
  [2.1, false],
])('judges %d times a steady cost that may double', (ratio, met) => {
  const baseline = [100, 101, 99];
  const current = baseline.map((each) => each * ratio);
  expect(withinRatio('time', 'ms', (version) => ({ baseline, current })[version], 2).met).toBe(met);
});
