import { expect, it } from 'vitest';
import { instance } from '~domain/testing/snapshots.ts';
import type { Instance } from '~wire/instance.ts';
import { describeCpuLimit } from './cpu-limit.ts';

it.each<[Partial<Instance>, RegExp]>([
  [{}, /^ $/],
  [{ limits: { cpu: '0-3' } }, /^400% 100% is one CPU\. Configured as limits.cpu=0-3\.$/],
  [{ cpuAllowance: '50%' }, /^all CPUs Configured as limits.cpu.allowance=50%\. .* soft share/],
  [{ cpuAllowance: '25ms/100ms' }, /^25% .*limits.cpu.allowance=25ms\/100ms/],
  [
    { cpuAllowance: '150ms/100ms', limits: { cpu: '2' } },
    /^150% .*limits.cpu=2 and limits.cpu.allowance=150ms\/100ms/,
  ],
  [{ cpuAllowance: '300ms/100ms', limits: { cpu: '2' } }, /^200% /],
  [{ cpuAllowance: '25ms/0ms' }, /^all CPUs Configured as limits.cpu.allowance=25ms\/0ms\.$/],
  [{ cpuAllowance: '50%', limits: { cpu: '2' }, type: 'virtual-machine' }, /^200% .* limits.cpu=2\.$/],
  [{ type: 'virtual-machine' }, /^100% .*default/],
])('describes the CPU limit of %j', (config, expected) => {
  expect(
    Object.values(describeCpuLimit(instance('a', 'node-1', { hasAllLimits: true, ...config }))).join(' '),
  ).toMatch(expected);
});

it('does not rule out an allowance in a record of 1.7', () => {
  expect(describeCpuLimit(instance('a', 'node-1')).note).toContain('allowance');
});
