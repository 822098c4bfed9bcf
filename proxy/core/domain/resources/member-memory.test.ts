import { expect, it } from 'vitest';
import { GIB, instance } from '../placement/testing/state.ts';
import { type MemorySources, memberMemoryOf } from './member-memory.ts';

const resources = { total: 64 * GIB, used: 5 * GIB, hugepages_total: 0, hugepages_used: 0, nodes: [] };
const vm = (config = {}, status = 'Running') =>
  instance('vm', { type: 'virtual-machine', status, config: { 'limits.memory': '16GiB', ...config } });
const memoryOf = (sources: Partial<MemorySources>) =>
  memberMemoryOf({ resources, sysinfo: null, instances: () => [vm()], ...sources });

it.each([
  ['adds shared memory', { total: 64, used: 5, shared: 56, free: 1 }, 61],
  ['does not add shared memory that the server includes', { total: 63, used: 21, shared: 16, free: 1 }, 21],
  ['adds shared memory that exceeds the reported usage', { total: 63, used: 5, shared: 56, free: 1 }, 61],
  ['never counts free memory', { total: 64, used: 30, shared: 20, free: 24 }, 40],
  ['never reports less than the server', { total: 64, used: 30, shared: 1, free: 60 }, 30],
])('%s', (_title, { total, used, shared, free }, expected) => {
  const memory = memoryOf({
    resources: { ...resources, total: total * GIB, used: used * GIB },
    sysinfo: { total_ram: 63 * GIB, shared_ram: shared * GIB, free_ram: free * GIB },
  });
  expect(memory).toEqual({ totalBytes: total * GIB, usedBytes: expected * GIB, freeBytes: free * GIB });
});

it('falls back to the limits of running VMs without huge pages', () => {
  const container = { ...vm(), type: 'container' };
  const all = [vm(), vm({}, 'Stopped'), vm({ 'limits.memory.hugepages': 'true' }), container];
  expect(memoryOf({ instances: () => all })).toMatchObject({ usedBytes: 21 * GIB, guestRam: 'estimated' });
});

it('caps the estimate at the usage of the NUMA nodes', () => {
  const nodes = [{ used: 4 * GIB }, { used: 6 * GIB }];
  expect(memoryOf({ resources: { ...resources, nodes } })?.usedBytes).toBe(10 * GIB);
});

it('reports that guest RAM is missing if the instances are unknown too', () => {
  expect(memoryOf({ instances: () => null })).toMatchObject({ usedBytes: 5 * GIB, guestRam: 'missing' });
});
