/** Matches the file systems in an instance's metrics with its disk devices. */

import { posix } from 'node:path';
import { parseByteSize } from '#core/domain/resources/byte-size.ts';
import { type Disk, type Mount, usableBytesOf } from '#core/domain/resources/file-systems.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { DiskDevice, MonitoredInstance } from '#core/wire/placement.ts';
import { type Pools, driverOf, sharesFileSystem } from './instance-sizes.ts';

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
  pools: Pools,
): boolean {
  if (type !== 'container' || limits?.disk === undefined || rootDisk.type !== 'btrfs') return false;
  const driver = driverOf(placement?.rootPool, pools);
  return driver === undefined || sharesFileSystem(driver);
}

/** Drops the file systems whose figures do not say how much the instance can write. The metrics do not mark them. */
export function withWritableDisks(
  { rootDisk, mounts, ...rest }: InstanceCounters,
  instance: MonitoredInstance,
  pools: Pools,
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

/** The server rounds a quota up. */
const QUOTA_SLACK = 1.1;

/** A container without a quota reports the space of its whole pool, which must not read as its own. */
function sharedPoolOf(
  disk: Mount,
  instance: MonitoredInstance | undefined,
  counters: InstanceCounters,
  pools: Pools,
): string | undefined {
  if (instance?.type !== 'container') return undefined;
  const rootPool = instance.placement?.rootPool;
  const pool = disk.path === '/' ? rootPool : deviceAt(instance, disk.path)?.pool;
  const driver = driverOf(pool, pools);
  if (!sharesFileSystem(driver)) return undefined;
  if (driver === 'btrfs') return pool;
  // `dir` ignores a size unless its file system has project quotas. The quota of a custom volume is not known.
  const quotaBytes = parseByteSize(instance.limits?.disk ?? '');
  const rootBytes = counters.rootDisk?.size ?? 0;
  const isRootShared = !quotaBytes || rootBytes > quotaBytes * QUOTA_SLACK;
  return isRootShared && pool === rootPool && disk.size === rootBytes ? pool : undefined;
}

export function disksOf(
  counters: InstanceCounters,
  instance: MonitoredInstance | undefined,
  pools: Pools,
): NonNullable<InstanceUsage['disks']> {
  const { rootDisk, mounts = [] } = counters;
  const root = rootDisk ? [{ ...rootDisk, path: '/' }] : [];
  return [...root, ...mounts.toSorted((a, b) => a.path.localeCompare(b.path))].flatMap((disk) => {
    const [totalBytes, availableBytes = Infinity] = [usableBytesOf(disk), disk.avail];
    if (!totalBytes || availableBytes > totalBytes) return [];
    const pool = sharedPoolOf(disk, instance, counters, pools);
    return { path: disk.path, totalBytes, availableBytes, ...(pool !== undefined && { pool }) };
  });
}
