import { expect, test } from 'vitest';
import { DAY_0, MIB, MINUTE, usageSample } from '../testing/batches.ts';
import { instanceSeriesOf, usageResponseOf } from './past-usage.ts';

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

test('a chart has the peak and the lowest limit of each step', () => {
  const points = [
    {
      ...point(0, 5, 1),
      memoryPeak: { bytes: 850 * MIB, atMs: DAY_0 },
      memoryLimits: [{ fromMs: DAY_0, toMs: DAY_0 + 1, bytes: 1024 * MIB }],
    },
    { ...point(10, 1, 1), memoryLimits: [{ fromMs: DAY_0, toMs: DAY_0 + 1, bytes: 512 * MIB }] },
  ];
  const { memoryBytes, memoryMaxBytes, memoryLimitBytes } = instanceSeriesOf(
    'week',
    DAY_0 + 10 * MINUTE,
    points,
  );
  expect([memoryBytes, memoryMaxBytes, memoryLimitBytes].map((column) => column.at(-1))).toEqual([
    100 * MIB,
    850 * MIB,
    512 * MIB,
  ]);
});

test('a step has no peak if a part of it has only a mean', () => {
  const series = instanceSeriesOf('week', DAY_0 + 10 * MINUTE, [point(0, 5, 1), point(10, 1, 1)]);
  expect([series.memoryBytes.at(-1), series.memoryMaxBytes.at(-1)]).toEqual([100 * MIB, null]);
});

test('past usage says whether it is a mean', () => {
  const meanOverMs = (minutes: number) => usageResponseOf([point(0, minutes, 1)]).value?.[0]?.meanOverMs;
  expect([meanOverMs(1), meanOverMs(5)]).toEqual([undefined, 5 * MINUTE]);
});

test('a chart of sizes says what they count, also after the instance has left btrfs', () => {
  const [onBtrfs, moved] = [
    { ...point(0, 1, 1), sizeBytes: MIB, sizeMeasure: 7 },
    { ...point(1, 1, 1), sizeBytes: MIB },
  ];
  expect(instanceSeriesOf('hour', DAY_0 + MINUTE, [onBtrfs, moved]).sizeMeasure).toBe(7);
  expect(instanceSeriesOf('hour', DAY_0 + MINUTE, [moved])).not.toHaveProperty('sizeMeasure');
});
