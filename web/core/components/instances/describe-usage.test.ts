import { expect, it } from 'vitest';
import { instance } from '~domain/testing/snapshots.ts';
import type { InstanceUsage } from '~wire/instance-usage.ts';
import type { Instance } from '~wire/instance.ts';
import type { SeriesName } from '~wire/usage-series.ts';
import { describeUsage } from './describe-usage.ts';

const MIB = 2 ** 20;
const READING = {
  project: 'default',
  name: 'a',
  member: 'node-1',
  observedAtMs: 0,
  cpuCores: null,
  memoryBytes: null,
  memoryTotalBytes: null,
};
const HALF = { cpuAllowance: '50ms/100ms' };
const SMALL = { limits: { memory: '512MiB' } };
const VM = { ...SMALL, type: 'virtual-machine' };

it.each<[SeriesName, Partial<Instance>, Partial<InstanceUsage>, string | undefined]>([
  ['cpuCores', HALF, {}, undefined],
  ['cpuCores', HALF, { cpuCores: 0.49 }, '49% of 50%, at its limit'],
  ['cpuCores', HALF, { cpuCores: 0.46 }, '46% of 50%, at its limit'],
  ['cpuCores', HALF, { cpuCores: 0.44 }, '44% of 50%'],
  ['cpuCores', HALF, { cpuCores: 0.6 }, '60% of 50%, at its limit'],
  ['processes', { limits: { processes: '50' } }, { processes: 90 }, '90 of 50, at its limit'],
  ['cpuCores', HALF, { cpuCores: 1.5 }, '150% of 50%'],
  ['cpuCores', { cpuAllowance: '50%' }, { cpuCores: 0.49 }, '49%'],
  ['memoryBytes', {}, { memoryBytes: 500 * MIB, memoryTotalBytes: 512 * MIB }, '500 MiB'],
  ['memoryBytes', SMALL, { memoryBytes: 500 * MIB }, '500 MiB of 512 MiB, at its limit'],
  [
    'memoryBytes',
    { limits: { memory: '512MiB', softMemory: true } },
    { memoryBytes: 500 * MIB },
    '500 MiB of 512 MiB, a soft limit',
  ],
  ['memoryBytes', VM, { memoryBytes: 500 * MIB, memoryTotalBytes: 512 * MIB }, '500 MiB of 512 MiB'],
  [
    'memoryBytes',
    VM,
    { memoryBytes: 440 * MIB, memoryTotalBytes: 450 * MIB, processes: 20 },
    '440 MiB of 512 MiB, at its limit',
  ],
  ['processes', { limits: { processes: '500' } }, { processes: 499 }, '499 of 500, at its limit'],
  ['processes', {}, { processes: 499 }, '499'],
  ['swapBytes', SMALL, { swapBytes: 0 }, '0 B'],
])('%s with %j and %j reads as %j', (name, config, usage, expected) => {
  const text = describeUsage(name, instance('a', 'node-1', { hasAllLimits: true, ...config }), {
    ...READING,
    ...usage,
  });
  expect(text?.replaceAll('\u00a0', ' ')).toBe(expected);
});
