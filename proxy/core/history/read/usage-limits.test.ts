import { expect, test } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import type { Instance } from '#core/wire/instance.ts';
import { DAY_0, MIB, MINUTE, fact, usageSample } from '../testing/batches.ts';
import { instanceSeriesOf } from './past-usage.ts';
import { limitPeriodsOf, withLimits } from './usage-limits.ts';

const limited = (minute: number, limits: NonNullable<Instance['limits']>, rest: Partial<Instance> = {}) =>
  fact(
    'default/web-1',
    DAY_0 + minute * MINUTE,
    JSON.parse(JSON.stringify(instance('web-1', 'node-1', { limits, ...rest }))),
  );

test('a limit keeps its exact time within a step', () => {
  const points = [0, 1, 2, 3, 4].map((minute) => ({
    ...usageSample(DAY_0 + minute * MINUTE),
    stepMs: MINUTE,
  }));
  const facts = [
    limited(1, { cpu: '2' }),
    limited(2.5, { memory: '64MiB' }),
    limited(3, { memory: '10%' }),
    limited(4, { memory: '10%', softMemory: true }),
  ];
  expect(limitPeriodsOf(withLimits(points, facts))).toEqual([
    { fromMs: DAY_0 + 2.5 * MINUTE, toMs: DAY_0 + 3 * MINUTE, bytes: 64 * MIB },
    { fromMs: DAY_0 + 3 * MINUTE, toMs: DAY_0 + 4 * MINUTE, bytes: 1024 * MIB },
  ]);
});

test('each step of a series has its lowest known CPU limit', () => {
  const points = [0, 1, 2, 3].map((minute) => ({ ...usageSample(DAY_0 + minute * MINUTE), stepMs: MINUTE }));
  const facts = [
    limited(0, { cpu: '2' }),
    limited(1, { cpu: '2' }, { hasAllLimits: true }),
    limited(2.5, { cpu: '2' }, { hasAllLimits: true, cpuAllowance: '25ms/100ms' }),
    limited(3, {}, { hasAllLimits: true }),
  ];
  const { cpuLimitCores } = instanceSeriesOf('hour', DAY_0 + 3 * MINUTE, withLimits(points, facts));
  expect(cpuLimitCores.slice(-4)).toEqual([null, 2, 0.25, null]);
});

test('a series has the process limit only while there was one', () => {
  const points = [0, 1].map((minute) => ({
    ...usageSample(DAY_0 + minute * MINUTE),
    stepMs: MINUTE,
    processes: 9,
  }));
  const facts = [limited(0, {}), limited(1, { processes: '10' })];
  const { processLimit } = instanceSeriesOf('hour', DAY_0 + MINUTE, withLimits(points, facts));
  expect(processLimit?.slice(-2)).toEqual([null, 10]);
});
