/** Interprets the file systems in the metrics of an instance. */

import type { PoolSpace } from '#core/wire/member-metrics.ts';

/** Sizes are in bytes. `free` includes the blocks that the file system reserves, and `avail` excludes them. */
export type Disk = { type: string; device?: string; size?: number; avail?: number; free?: number };
export type Mount = Disk & { path: string };

/** Linux sends a magic number from statfs(2) as a signed value. See `FSTypeToName` in lxd/storage/filesystem/fs.go. */
const labelsOf = (magics: Record<string, number>, ...names: string[]): ReadonlySet<string> =>
  new Set([
    ...Object.entries(magics).flatMap(([name, magic]) => [name, `0x${(magic | 0).toString(16)}`]),
    ...names,
  ]);

// The agents for Windows, FreeBSD and macOS send their system's names.
const READ_ONLY = labelsOf(
  { squashfs: 0x73717368, erofs: 0xe0f5e1e2, iso9660: 0x9660, udf: 0x15013346, cramfs: 0x28cd3d45 },
  'cdfs',
  'cd9660',
  'devfs',
);
const NETWORK = labelsOf({ ceph: 0xc36400, cifs: 0xff534d42, smb2: 0xfe534d42 }, 'nfs');
const LOCAL = labelsOf(
  { f2fs: 0xf2f52010, bcachefs: 0xca451a4e, fat32: 0x4d44, exfat: 0x2011bab0, ntfs: 0x7366746e },
  'btrfs',
  'tmpfs',
  'ext4',
  'xfs',
  'zfs',
  'refs',
  'ufs',
  'apfs',
);

/** `unknown` includes FUSE, which has one number for images and for writable storage. */
export function classOf({ type }: Disk): 'read-only' | 'network' | 'local' | 'unknown' {
  const label = type.toLowerCase();
  if (READ_ONLY.has(label)) return 'read-only';
  if (NETWORK.has(label)) return 'network';
  return LOCAL.has(label) ? 'local' : 'unknown';
}

/** Compares two figures of a file system of this size that were read at different times. */
export const isClose = (a: number, b: number, size: number): boolean => Math.abs(a - b) <= size / 1000;

/**
 * Whether a volume on this pool has no lower limit of its own. Without a quota, it reports the size of the pool. A ZFS
 * dataset reports the pool's free space instead, which is read at another time and therefore compared loosely.
 */
export const isLimitedBy = (
  { totalBytes, usedBytes }: PoolSpace,
  { type, size = 0, avail = 0 }: Disk,
): boolean =>
  type === 'zfs' ? avail >= (totalBytes - usedBytes) / 2 : isClose(size, totalBytes, totalBytes);

/** Returns the space that the pool counts as free although `volumes`, which are on it, cannot use it. */
export function reservedBytesOf(pool: PoolSpace, volumes: readonly Disk[]): number | undefined {
  const reserved = volumes.flatMap(({ free, ...disk }) =>
    free !== undefined && disk.avail !== undefined && isLimitedBy(pool, disk) ? free - disk.avail : [],
  );
  return reserved.length === 0 ? undefined : Math.max(0, ...reserved);
}

/** Like `df`, usage is a share of the size without the reserved blocks. */
export const usableBytesOf = ({ size, avail = 0, free = avail }: Omit<Disk, 'type'>): number | null =>
  size === undefined ? null : size - Math.max(0, free - avail);
