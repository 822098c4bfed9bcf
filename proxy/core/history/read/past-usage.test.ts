import { expect, test } from 'vitest';
import { DAY_0, MINUTE, usageSample } from '../testing/batches.ts';
import { instanceSeriesOf } from './past-usage.ts';

const point = (minute: number, minutes: number, cpuCores: number) => ({
  ...usageSample(DAY_0 + minute * MINUTE, { cpuCores }),
  stepMs: minutes * MINUTE,
});

test('a chart leaves minutes without a reading empty', () => {
  const series = instanceSeriesOf('hour', DAY_0 + 2 * MINUTE, [point(0, 1, 1), point(2, 1, 3)]);
  expect(series.cpuCores).toHaveLength(60);
  expect(series.cpuCores.slice(-3)).toEqual([1, null, 3]);
});

test('a chart uses the coarsest stored step and weights its means by time', () => {
  const points = [point(0, 5, 1), point(10, 1, 7)];
  expect(instanceSeriesOf('hour', DAY_0 + 10 * MINUTE, points).stepMs).toBe(5 * MINUTE);
  expect(instanceSeriesOf('week', DAY_0 + 10 * MINUTE, points).cpuCores.at(-1)).toBe(2);
});
