import { expect, it } from 'vitest';
import * as z from 'zod';
import { GIB, instance } from '#core/domain/placement/testing/state.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import { type Read, withMemoryUsage } from './read-capacity.ts';

it('prefers the monitored memory of an instance to its state, which counts caches', async () => {
  const instances = ['monitored', 'other'].map((name) => {
    const { memoryUsageBytes: _unknown, ...unsized } = instance(name);
    return unsized;
  });
  const paths: string[] = [];
  const read: Read = async (path, schema) => {
    paths.push(path);
    return z.parse(schema, { memory: { usage: 8 * GIB } });
  };
  const reading: InstanceUsage = {
    project: 'default',
    name: 'monitored',
    member: 'node-3',
    observedAtMs: 0,
    cpuCores: null,
    memoryBytes: GIB,
    memoryTotalBytes: null,
  };
  const action = { kind: 'evacuate', member: 'node-3', mode: 'auto' } as const;
  const sized = await withMemoryUsage(read, action, instances, new Set(instances), () => [reading]);
  expect(sized.map(({ memoryUsageBytes }) => memoryUsageBytes)).toEqual([GIB, 8 * GIB]);
  expect(paths).toEqual([expect.stringContaining('instances/other/state')]);
});
