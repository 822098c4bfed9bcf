import { expect, it } from 'vitest';
import type { Instance } from '#core/wire/instance.ts';
import { cpuLimitOf, memoryLimitOf, processLimitOf } from './instance-limits.ts';

const CONTAINER = { type: 'container', hasAllLimits: true } as const;
const VM = { type: 'virtual-machine' };

it.each<[Partial<Instance>, number | null]>([
  [{}, null],
  [{ limits: { cpu: '2' } }, 2],
  [{ limits: { cpu: '2-2' } }, 1],
  [{ limits: { cpu: '8,0-3' } }, 5],
  [{ limits: { cpu: '0-3,2-5,1' } }, 6],
  [{ limits: { cpu: '0' } }, null],
  [{ limits: { cpu: 'many' } }, null],
  [{ cpuAllowance: '25ms/100ms' }, 0.25],
  [{ cpuAllowance: '25ms/0ms' }, null],
  [{ cpuAllowance: '50%' }, null],
  [{ cpuAllowance: '50%', limits: { cpu: '2' } }, 2],
  [{ cpuAllowance: '150ms/100ms', limits: { cpu: '2' } }, 1.5],
  [{ cpuAllowance: '300ms/100ms', limits: { cpu: '2' } }, 2],
  [{ ...VM, cpuAllowance: '25ms/100ms', limits: { cpu: '2' } }, 2],
  [{ ...VM, hasAllLimits: true }, 1],
  [{ ...VM, limits: { cpu: 'sockets=2,cores=3,threads=2' } }, 12],
])('the CPU limit of %j is %j', (config, cores) => {
  expect(cpuLimitOf({ ...CONTAINER, ...config })).toBe(cores);
});

it('a record without the allowance has a known CPU limit only for a VM', () => {
  const limits = { cpu: '2' };
  expect([cpuLimitOf({ type: 'container', limits }), cpuLimitOf({ ...VM, limits })]).toEqual([null, 2]);
});

it('only a container has a process limit', () => {
  const limits = { processes: '500' };
  expect([{ ...CONTAINER, limits }, CONTAINER, { ...VM, limits }].map(processLimitOf)).toEqual([
    500,
    null,
    null,
  ]);
});

it('only a VM with a known configuration has the default memory', () => {
  const all = [{ ...VM, hasAllLimits: true } as const, { type: VM.type }, CONTAINER];
  expect(all.map((each) => memoryLimitOf(each, null))).toEqual([2 ** 30, null, null]);
});
