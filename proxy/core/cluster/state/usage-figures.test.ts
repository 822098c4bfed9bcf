import { expect, test } from 'vitest';
import { MINUTE, NOW_MS, instance } from '#core/domain/testing/snapshots.ts';
import { ok } from '#core/util/result.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { mergeUnsizedPools } from './instance-sizes.ts';
import { createInstanceUsage } from './instance-usage.ts';

const GIB = 2 ** 30;
const ROOT = { type: 'ext4', size: 100 * GIB, free: 60 * GIB, avail: 60 * GIB };
const SIZED = { size: { bytes: 3 * GIB, observedAtMs: NOW_MS } };

function setUp(driver = 'dir', inspection: Inspection = {}, own: Partial<MonitoredInstance> = {}) {
  const placement = { rootPool: 'local', devices: [{ name: 'eth0', type: 'nic' }] };
  let listed = [{ ...instance('db', 'node-1'), lastUsedAtMs: 1, placement, ...own }];
  const usage = createInstanceUsage(
    () => listed,
    () => [{ name: 'local', driver, description: '', status: 'Created' }],
    () => inspection,
  );
  const list = (minute: number) => usage.list(NOW_MS + minute * MINUTE, 'node-1');
  const read = (minute: number, bytes: number, more: object = {}) => {
    const series = {
      sentBytesPerSecond: new Map([['eth0', bytes]]),
      writtenBytesPerSecond: new Map([['sda', bytes]]),
      swapBytes: new Map([['', 7]]),
      processes: new Map([['', 12]]),
    };
    const core = { cpuSeconds: 0, memoryTotalBytes: 9, memoryAvailableBytes: 6, oomKills: 0 };
    const counters = { project: 'default', name: 'db', ...core, rootDisk: ROOT, series, ...more };
    usage.update(
      'node-1',
      ok(listed[0]?.status === 'Running' ? [counters] : []),
      MINUTE,
      NOW_MS + minute * MINUTE,
    );
    return list(minute).value?.[0];
  };
  const change = (fields: Partial<MonitoredInstance>) =>
    (listed = listed.map((each) => Object.assign({}, each, fields)));
  return { read, list, change };
}

test('computes rates from two readings, and omits what the server does not report', () => {
  const { read } = setUp();
  expect(read(0, 6000)).not.toHaveProperty('sentBytesPerSecond');
  const second = read(1, 12_000);
  expect(second).toMatchObject({
    sentBytesPerSecond: 100,
    writtenBytesPerSecond: 100,
    swapBytes: 7,
    processes: 12,
  });
  expect(second).not.toHaveProperty('receivedBytesPerSecond');
});

test('has no rate across a reset, a restart or a data gap', () => {
  const { read, change } = setUp();
  read(0, 6000);
  expect(read(1, 60)?.sentBytesPerSecond).toBeUndefined();
  change({ lastUsedAtMs: 2 });
  expect(read(2, 6060)?.sentBytesPerSecond).toBeUndefined();
  expect(read(3, 12_060)?.sentBytesPerSecond).toBe(100);
  expect(read(30, 1e9)?.sentBytesPerSecond).toBeUndefined();
});

test('has no disk I/O for a container on ZFS', () => {
  const { read } = setUp('zfs');
  const rootDisk = { ...ROOT, type: 'zfs' };
  read(0, 0, { rootDisk });
  const second = read(1, 6000, { rootDisk });
  expect(second).toMatchObject({ isOnZfs: true, sentBytesPerSecond: 100 });
  expect(second).not.toHaveProperty('writtenBytesPerSecond');
});

test.each([
  [{ isVm: true }, 12],
  [{ isVm: true, isHostSide: true }, undefined],
] as const)('has no swap for a VM, and processes only from its agent: %j', (more, processes) => {
  const reading = setUp().read(0, 0, more);
  expect([reading?.swapBytes, reading?.processes]).toEqual([undefined, processes]);
});

test.each<[string, Inspection, Partial<MonitoredInstance>, number | undefined, string | undefined]>([
  ['dir', {}, {}, undefined, 'local'],
  ['dir', {}, { limits: { disk: '10GiB' } }, undefined, 'local'],
  ['dir', SIZED, { limits: { disk: '100GiB' } }, 3 * GIB, undefined],
  ['btrfs', SIZED, {}, 3 * GIB, 'local'],
  ['lvm', SIZED, {}, 40 * GIB, undefined],
  ['lvm', SIZED, { type: 'virtual-machine' }, 3 * GIB, undefined],
])("tells the instance's size from its pool's on %s (%#)", (driver, inspection, own, sizeBytes, pool) => {
  const reading = setUp(driver, inspection, own).read(0, 0);
  expect([reading?.sizeBytes, reading?.disks?.[0]?.pool]).toEqual([sizeBytes, pool]);
});

test('lists the size of a stopped instance apart, until it starts', () => {
  const { read, list, change } = setUp('btrfs', SIZED, { status: 'Stopped' });
  read(0, 0);
  expect(list(0)).toMatchObject({ value: [], stopped: [{ name: 'db', sizeBytes: 3 * GIB, cpuCores: null }] });
  change({ status: 'Running' });
  expect(list(0).stopped).toBeUndefined();
});

test.each([
  [{}, undefined],
  [SIZED, undefined],
  [{ size: { bytes: null, observedAtMs: NOW_MS } }, [{ name: 'local', driver: 'dir' }]],
])('names a pool without sizes only once an instance has been read (%#)', (inspection, unsizedPools) => {
  const { read, list } = setUp('dir', inspection);
  read(0, 0);
  expect(list(0).unsizedPools).toEqual(unsizedPools);
});

test('names the members of a pool without sizes, unless it has none on any member', () => {
  const [local, spare] = [
    { name: 'local', driver: 'dir' },
    { name: 'spare', driver: 'btrfs' },
  ];
  const merged = mergeUnsizedPools([
    ['node-1', { unsizedPools: [spare] }],
    ['node-2', { unsizedPools: [local, spare] }],
  ]);
  expect(merged).toEqual([spare, { ...local, members: ['node-2'] }]);
});

test('names a pool without sizes that has only VMs', () => {
  const { read, list } = setUp(
    'dir',
    { size: { bytes: null, observedAtMs: NOW_MS } },
    { type: 'virtual-machine' },
  );
  read(0, 0);
  expect(list(0).unsizedPools).toEqual([{ name: 'local', driver: 'dir' }]);
});

test('has the size from the state on ZFS, unless the files have grown by more', () => {
  const { read } = setUp('zfs', SIZED);
  const withFiles = (minute: number, gib: number) =>
    read(minute, 0, { rootDisk: { ...ROOT, free: ROOT.size - gib * GIB } })?.sizeBytes;
  expect([withFiles(0, 40), withFiles(1, 42), withFiles(2, 90)]).toEqual([3 * GIB, 3 * GIB, 50 * GIB]);
});

test('counts the I/O to a btrfs pool once, also without its file system in the metrics', () => {
  const { read } = setUp('btrfs');
  const written = (minute: number, bytes: number) => {
    const series = { writtenBytesPerSecond: new Map(['sda', 'sdb'].map((disk) => [disk, bytes])) };
    return read(minute, 0, { series, rootDisk: undefined })?.writtenBytesPerSecond;
  };
  expect([written(0, 0), written(1, 6000)]).toEqual([undefined, 100]);
});
