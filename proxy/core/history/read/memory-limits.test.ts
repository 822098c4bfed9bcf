import { expect, test } from 'vitest';
import { instance } from '../../domain/testing/snapshots.ts';
import type { Instance } from '../../wire/instance.ts';
import { DAY_0, MIB, MINUTE, fact, usageSample } from '../testing/batches.ts';
import { withMemoryLimits } from './memory-limits.ts';

const limited = (minute: number, limits: NonNullable<Instance['limits']>) =>
  fact(
    'default/web-1',
    DAY_0 + minute * MINUTE,
    JSON.parse(JSON.stringify(instance('web-1', 'node-1', { limits }))),
  );

test('each step has the limit at its end, and none without one', () => {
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
  expect(withMemoryLimits(points, facts).map((point) => point.memoryLimitBytes)).toEqual([
    undefined,
    undefined,
    64 * MIB,
    1024 * MIB,
    undefined,
  ]);
});
