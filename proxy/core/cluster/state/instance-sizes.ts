/** Tells the size of an instance's root disk from the figures of its pool. */

import type { Disk } from '#core/domain/resources/file-systems.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { UnsizedPool } from '#core/wire/instance-usage.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';

export type Pools = readonly StoragePool[] | null;

export const driverOf = (pool: string | undefined, pools: Pools): string | undefined =>
  pools?.find(({ name }) => name === pool)?.driver;

/** With these drivers, the containers share the pool's file system. */
export const sharesFileSystem = (driver: string | undefined): boolean =>
  driver === 'dir' || driver === 'btrfs';

/** `sizeAtMs` is set if the size is older than the reading of the metrics. */
export type Size = { sizeBytes?: number; sizeAtMs?: number };

/** A container with a file system of its own has its size in the metrics, which are read more often than its state. */
export function sizeOf(
  { type, placement }: MonitoredInstance,
  rootDisk: Disk | undefined,
  { size }: Inspection,
  pools: Pools,
): Size {
  const driver = driverOf(placement?.rootPool, pools);
  const hasOwnFileSystem = type === 'container' && driver !== undefined && !sharesFileSystem(driver);
  if (hasOwnFileSystem && rootDisk?.size !== undefined && rootDisk.free !== undefined)
    return { sizeBytes: Math.max(0, rootDisk.size - rootDisk.free) };
  return typeof size?.bytes === 'number' ? { sizeBytes: size.bytes, sizeAtMs: size.observedAtMs } : {};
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
