/** Matches the file systems in an instance's metrics with its disk devices. */

import { posix } from 'node:path';
import { type Disk, type Mount, usableBytesOf } from '#core/domain/resources/file-systems.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { DiskDevice, MonitoredInstance } from '#core/wire/placement.ts';

/** Returns undefined for a file system that a VM has mounted itself. A container reports the path as it was typed. */
export function deviceAt({ disks }: MonitoredInstance, path: string): DiskDevice | undefined {
  const resolved = disks && posix.resolve('/', path);
  return disks?.find((each) => each.path === resolved);
}

/**
 * On btrfs, a container's file system reports the space of the whole pool, whatever its quota. Drivers such as
 * LVM give each container a file system of its own, which can be btrfs too.
 */
function hasHiddenQuota(
  { type, limits, placement }: MonitoredInstance,
  rootDisk: Disk,
  pools: readonly StoragePool[] | null,
): boolean {
  if (type !== 'container' || limits?.disk === undefined || rootDisk.type !== 'btrfs') return false;
  const driver = pools?.find(({ name }) => name === placement?.rootPool)?.driver;
  return driver === undefined || driver === 'btrfs' || driver === 'dir';
}

/** Drops the file systems whose figures do not say how much the instance can write. The metrics do not mark them. */
export function withWritableDisks(
  { rootDisk, mounts, ...rest }: InstanceCounters,
  instance: MonitoredInstance,
  pools: readonly StoragePool[] | null,
): InstanceCounters {
  const isWritable = (path: string): boolean => deviceAt(instance, path)?.readonly !== true;
  const repeatsRoot = ({ device }: Mount): boolean =>
    instance.type === 'virtual-machine' && device === rootDisk?.device;
  return {
    ...rest,
    ...(rootDisk && isWritable('/') && !hasHiddenQuota(instance, rootDisk, pools) && { rootDisk }),
    ...(mounts && { mounts: mounts.filter((each) => isWritable(each.path) && !repeatsRoot(each)) }),
  };
}

/** Returns a container's file systems on the pool. Those of a VM describe its guest. */
export function volumesOn(
  pool: string,
  instance: MonitoredInstance,
  counters: InstanceCounters | undefined,
): Disk[] {
  if (instance.type !== 'container' || counters === undefined) return [];
  const { rootDisk, mounts = [] } = counters;
  return [
    ...(rootDisk && instance.placement?.rootPool === pool ? [rootDisk] : []),
    ...mounts.filter(({ path }) => deviceAt(instance, path)?.pool === pool),
  ];
}

export const disksOf = ({ rootDisk, mounts = [] }: InstanceCounters): NonNullable<InstanceUsage['disks']> =>
  [{ ...rootDisk, path: '/' }, ...mounts.toSorted((a, b) => a.path.localeCompare(b.path))].flatMap((disk) => {
    const [totalBytes, availableBytes = Infinity] = [usableBytesOf(disk), disk.avail];
    return totalBytes && availableBytes <= totalBytes ? { path: disk.path, totalBytes, availableBytes } : [];
  });
