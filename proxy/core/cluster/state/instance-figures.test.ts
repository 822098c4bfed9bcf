import { expect, test } from 'vitest';
import { instanceId } from '#core/domain/instances/instance.ts';
import { NOW_MS, instance, vitals } from '#core/domain/testing/snapshots.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { withCommittedMemory, withInstanceFigures, withRootPools } from './instance-figures.ts';

// What LXD 6.9 reports for a `dir` pool on ext4 once writes fail.
const POOL = { name: 'small', usedBytes: 556_990_464, totalBytes: 601_563_136 };
const ROOT = { type: 'ext4', size: 601_563_136, avail: 532_480, free: 44_572_672 };
const DB: MonitoredInstance = { ...instance('db', 'node-1'), placement: { rootPool: 'small' } };

function figuresOf(
  listed: MonitoredInstance[] | null,
  driver: string,
  rootDisk = ROOT,
  differs: Partial<InstanceCounters> = {},
) {
  const counters = {
    ...DB,
    cpuSeconds: 0,
    memoryTotalBytes: 100,
    memoryAvailableBytes: 60,
    oomKills: 0,
    rootDisk,
    ...differs,
  };
  const reading = {
    atMs: NOW_MS,
    sinceMs: NOW_MS,
    hasAllProjects: true,
    counters: new Map([[instanceId(DB), counters]]),
  };
  const pools = [{ name: 'small', driver, description: '', status: 'Created' }];
  return withInstanceFigures(vitals({ fullestPool: POOL }), reading, listed, pools);
}

test("takes a pool's reserve from a container on it", () => {
  expect(figuresOf([DB], 'dir').fullestPool?.reservedBytes).toBe(44_040_192);
});

test.each([
  ['a container with a quota', DB, { ...ROOT, size: 104_857_600 }],
  ['a container on another pool', { ...DB, placement: { rootPool: 'local' } }, ROOT],
  ['a VM', { ...DB, type: 'virtual-machine' }, ROOT],
])('takes no reserve from %s', (_title, listed, rootDisk) => {
  expect(figuresOf([listed], 'dir', rootDisk).fullestPool).toEqual(POOL);
});

test.each([
  ['Stopped', 40],
  ['Running', undefined],
  ['Unknown', undefined],
])('sums the memory beside an unread instance that is %s as %s', (status, bytes) => {
  expect(figuresOf([DB, { ...DB, name: 'job', status }], 'zfs').memory?.instanceBytes).toBe(bytes);
});

test.each<[string, Partial<InstanceCounters>, number | undefined]>([
  ['a container', {}, 40],
  ["a VM, with its guest's cache", { isVm: true }, 100],
  ['a container whose usage the server cannot read', { memoryAvailableBytes: null }, undefined],
])('sums the memory of %s without the instance list', (_title, differs, bytes) => {
  expect(figuresOf(null, 'zfs', ROOT, differs).memory?.instanceBytes).toBe(bytes);
});

test('leaves out an instance that has stopped since the reading', () => {
  expect(figuresOf([{ ...DB, status: 'Stopped' }], 'zfs').memory?.instanceBytes).toBe(0);
});

const LIMITED = { ...DB, limits: { memory: '1kB' } };

test.each([
  ['limits of running instances', [LIMITED, LIMITED, { ...LIMITED, status: 'Stopped' }], 2000],
  ['no instances', [], 0],
  ['neither a limit nor a reading', [DB], undefined],
  ['an unreachable member', [{ ...LIMITED, status: 'Unknown' }], undefined],
  ['no instance list', null, undefined],
])('the committed memory with %s', (_case, listed, expected) => {
  const measured = vitals({ memory: { totalBytes: 8000, usedBytes: 100, freeBytes: null } });
  expect(withCommittedMemory(measured, undefined, listed).memory?.committedBytes).toBe(expected);
});

test('lists the pools of the root disks, the most used first', () => {
  const onTank = { ...DB, placement: { rootPool: 'tank' } };
  const unread = instance('job', 'node-1');
  expect(withRootPools(vitals({}), [DB, onTank, onTank, unread]).rootPools).toEqual(['tank', 'small']);
  expect(withRootPools(vitals({}), [unread])).not.toHaveProperty('rootPools');
});
