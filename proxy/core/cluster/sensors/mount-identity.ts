/** Decides which mounts are one file system. The metrics have no ID for that. */

import { createHash } from 'node:crypto';
import { instanceId } from '#core/domain/instances/instance.ts';
import { type Mount, classOf, isClose, isLimitedBy } from '#core/domain/resources/file-systems.ts';
import type { PoolSpace } from '#core/wire/member-metrics.ts';
import type { DiskDevice, MonitoredInstance } from '#core/wire/placement.ts';
import type { PoolTotal } from '#core/wire/snapshot.ts';

/** `device` is undefined for a file system that a VM has mounted itself. */
export type Attachment = { instance: MonitoredInstance; mount: Mount; device: DiskDevice | undefined };

/** Problems are stored and published, which the paths on a host are not. */
const digest = (...parts: (string | undefined)[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16);

export function deviceId(
  { location, project }: MonitoredInstance,
  { pool, source }: DiskDevice,
  pools: readonly PoolTotal[],
): string {
  if (pool === undefined) return digest(location, source);
  const isRemote = pools.some(({ name, remote }) => name === pool && remote === true);
  // On Incus, the source can be a folder of the volume.
  return digest(isRemote ? '' : location, pool, project, source.split('/')[0]);
}

/** Mounts with the same ID are certainly one file system. */
export function sourceId({ instance, mount, device }: Attachment, pools: readonly PoolTotal[]): string {
  if (mount.type === 'tmpfs' && !device?.source.startsWith('/'))
    return digest(instanceId(instance), mount.path);
  if (device !== undefined) return deviceId(instance, device, pools);
  if (classOf(mount) === 'network') return digest(mount.device);
  return digest(instance.type === 'container' ? instance.location : instanceId(instance), mount.device);
}

export const isHostPath = ({ device }: Attachment): boolean =>
  device !== undefined && device.pool === undefined;

/** A container reports a real device only if its source is a mount point, and a VM reports the tag of its share. */
export const hasRealDevice = ({ instance, mount, device }: Attachment): boolean =>
  instance.type === 'container' && mount.device !== device?.source && mount.type !== 'tmpfs';

/** The folders of one disk have nothing in common but their figures. */
export function looksAlike(a: Attachment, b: Attachment): boolean {
  const { size = 0, avail = 0 } = a.mount;
  if (!isClose(size, b.mount.size ?? 0, size) || !isClose(avail, b.mount.avail ?? 0, size)) return false;
  if (a.instance.type === b.instance.type && a.mount.type !== b.mount.type) return false;
  if (a.instance.location !== b.instance.location && classOf(a.mount) !== 'network') return false;
  return hasRealDevice(a) && hasRealDevice(b)
    ? a.mount.device === b.mount.device
    : isHostPath(a) && isHostPath(b);
}

/** Whether the mount is full only because the pool is. `pool-full` reports that once for all of its instances. */
export function isPartOf(pool: PoolSpace, { instance, mount, device }: Attachment): boolean {
  if (device?.pool !== undefined) return device.pool === pool.name && isLimitedBy(pool, mount);
  // A folder of the host can be on the pool's disk, or on another one of the same size.
  const { avail = 0, free = avail } = mount;
  return (
    instance.type === 'container' &&
    instance.pools?.includes(pool.name) === true &&
    isLimitedBy(pool, mount) &&
    Math.abs(free - (pool.totalBytes - pool.usedBytes)) <= pool.totalBytes / 100
  );
}
