/** Tells the size of an instance's root disk from the figures of its pool. */

import type { Disk } from '#core/domain/resources/file-systems.ts';
import { MEASURES } from '#core/domain/resources/sizes.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { InstanceUsage, MemberUsage, UnsizedPool } from '#core/wire/instance-usage.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';

export type Pools = readonly StoragePool[] | null;

export const driverOf = (pool: string | undefined, pools: Pools): string | undefined =>
  pools?.find(({ name }) => name === pool)?.driver;

/** With these drivers, the containers share the pool's file system. */
export const sharesFileSystem = (driver: string | undefined): boolean =>
  driver === 'dir' || driver === 'btrfs';

/** `sizeAtMs` is set if the size is older than the reading of the metrics. */
export type Size = Pick<InstanceUsage, 'sizeBytes' | 'sizeAtMs' | 'sizeMeasure'>;

export const sizeFrom = (size: Inspection['size']): Size =>
  typeof size?.bytes === 'number'
    ? {
        sizeBytes: size.bytes,
        sizeAtMs: size.observedAtMs,
        ...(size.measure && { sizeMeasure: size.measure }),
      }
    : {};

/**
 * Whether a running instance has its size in the metrics, which are read more often than its state. On ZFS, they omit
 * its snapshots, which the state of a stopped instance would then add.
 */
export const hasSizeInMetrics = (type: string, driver: string | null | undefined): boolean =>
  type === 'container' && typeof driver === 'string' && driver !== 'zfs' && !sharesFileSystem(driver);

export const fileBytesOf = (disk: Disk | undefined): number | undefined =>
  disk?.size === undefined || disk.free === undefined ? undefined : Math.max(0, disk.size - disk.free);

/** `counters` is undefined for an instance that does not run. */
export function sizeOf(
  { type, placement }: MonitoredInstance,
  counters: Pick<InstanceCounters, 'rootDisk' | 'leastFileBytes'> | undefined,
  { size }: Inspection,
  pools: Pools,
): Size {
  const [driver, files] = [driverOf(placement?.rootPool, pools), fileBytesOf(counters?.rootDisk)];
  if (files !== undefined && hasSizeInMetrics(type, driver)) return { sizeBytes: files };
  if (files === undefined || type !== 'container' || driver !== 'zfs' || size === undefined)
    return sizeFrom(size);
  if (size.bytes === null) return { sizeBytes: files };
  // It uses at least what its files have grown by, which shows a fast log before its state is read again.
  const grown = files - (counters?.leastFileBytes ?? files);
  return grown > size.bytes ? { sizeBytes: grown, sizeMeasure: MEASURES.withSnapshots } : sizeFrom(size);
}

/** Returns the pools that need a quota to measure their instances, and have none. */
export function unsizedPoolsOf(
  instances: readonly MonitoredInstance[],
  inspectionOf: (instance: MonitoredInstance) => Inspection,
  pools: Pools,
): UnsizedPool[] {
  const read = instances.filter((each) => inspectionOf(each).size !== undefined);
  return [...Map.groupBy(read, ({ placement }) => placement?.rootPool)].flatMap(([name, own]) => {
    const driver = driverOf(name, pools);
    // Some servers take a VM's size from its disk file, which needs no quota.
    const containers = own.filter(({ type }) => type === 'container');
    const isUnsized =
      sharesFileSystem(driver) &&
      (containers.length > 0 ? containers : own).every((each) => inspectionOf(each).size?.bytes === null);
    return name !== undefined && driver !== undefined && isUnsized ? { name, driver } : [];
  });
}

/** Lists each pool once. Quotas are set per member, so a pool names its members unless all lack them. */
export function mergeUnsizedPools(
  members: readonly (readonly [name: string, usage: Pick<MemberUsage, 'unsizedPools'>])[],
): UnsizedPool[] {
  const pools = new Map(
    members.flatMap(([, usage]) => usage.unsizedPools ?? []).map((pool) => [pool.name, pool]),
  );
  return [...pools.values()].map(({ name, driver }) => {
    const unsized = members.filter(([, usage]) => usage.unsizedPools?.some((pool) => pool.name === name));
    return unsized.length === members.length
      ? { name, driver }
      : { name, driver, members: unsized.map(([member]) => member).toSorted() };
  });
}
