import { expect, it } from 'vitest';
import { instance } from '~domain/testing/snapshots.ts';
import type { Instance } from '~wire/instance.ts';
import { describeCpuLimit } from './cpu-limit.ts';

it.each<[Partial<Instance>, RegExp]>([
  [{}, /^$/],
  [{ limits: { cpu: '0-3' } }, /^0-3$/],
  [{ cpuAllowance: '50%' }, /^50% A soft share/],
  [{ cpuAllowance: '25ms/100ms' }, /^25ms\/100ms At most 25% of one CPU/],
  [{ cpuAllowance: '150ms/100ms', limits: { cpu: '2' } }, /^2, allowance 150ms\/100ms At most 150%/],
  [{ cpuAllowance: '300ms/100ms', limits: { cpu: '2' } }, /At most 200%/],
  [{ cpuAllowance: '25ms/0ms' }, /^25ms\/0ms$/],
  [{ cpuAllowance: '50%', limits: { cpu: '2' }, type: 'virtual-machine' }, /^2$/],
])('describes the CPU limit of %j', (config, expected) => {
  expect(
    Object.values(describeCpuLimit(instance('a', 'node-1', { hasAllLimits: true, ...config }))).join(' '),
  ).toMatch(expected);
});

it('does not rule out an allowance in a record of 1.7', () => {
  expect(describeCpuLimit(instance('a', 'node-1')).note).toContain('allowance');
});
