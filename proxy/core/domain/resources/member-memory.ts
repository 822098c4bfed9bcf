/**
 * Computes a member's memory usage. `memory.used` of `/1.0/resources` omits shared memory, which holds the RAM
 * of VMs and the files in tmpfs, although the kernel cannot reclaim it.
 */

import type { MemberState } from '#core/wire/detail.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { PoolTotal } from '#core/wire/snapshot.ts';
import { isRunning, isVirtualMachine } from '../placement/instance.ts';
import { type SizedInstance, memoryNeededBy, usesHugePages } from '../placement/memory.ts';
import { poolSpacesOf } from './pools.ts';
import { share, validUsage } from './usage.ts';

export type MemorySources = {
  resources: {
    total: number | null;
    used: number | null;
    hugepages_total: number | null;
    hugepages_used: number | null;
    nodes: readonly { used: number | null }[];
  } | null;
  sysinfo: Pick<MemberState['sysinfo'], 'total_ram' | 'free_ram' | 'shared_ram'> | null;
  /** The member's instances, or null if they are unknown. Called only if shared memory is unknown. */
  instances: () => readonly (SizedInstance & { status: string })[] | null;
};

type MemberMemory = NonNullable<MemberMetrics['memory']>;

export function memberMemoryOf(sources: MemorySources): MemberMemory | null {
  const { resources, sysinfo } = sources;
  // A total of 0 means unknown. The two endpoints can disagree, because they use different sources and are
  // read at different times.
  const totalBytes = resources?.total || sysinfo?.total_ram;
  if (!totalBytes) return null;
  const reported = validUsage(resources?.used ?? null, totalBytes);
  const { hugepages_total: reserved = null, hugepages_used: taken = null } = resources ?? {};
  return {
    totalBytes,
    ...(reported === null ? { usedBytes: null } : withGuestRam(reported, totalBytes, sources)),
    freeBytes: validUsage(sysinfo?.free_ram ?? null, totalBytes),
    ...(reserved ? { hugePages: { totalBytes: reserved, usedBytes: taken ?? reserved } } : {}),
  };
}

function withGuestRam(
  reported: number,
  totalBytes: number,
  { resources, sysinfo, instances }: MemorySources,
): Pick<MemberMemory, 'usedBytes' | 'guestRam' | 'measuredBytes'> {
  const shared = validUsage(sysinfo?.shared_ram ?? null, totalBytes);
  // A server that includes shared memory (canonical/lxd#18936) can only be recognized by its equal totals.
  // They are also equal on a kernel without memory hotplug, where `used` can be too small to include it.
  if (resources?.total === sysinfo?.total_ram && reported >= (shared ?? 0)) return { usedBytes: reported };

  const add = (bytes: number, notFreeBytes: number): number =>
    Math.max(reported, Math.min(reported + Math.round(bytes), notFreeBytes, totalBytes));
  if (shared !== null) return { usedBytes: add(shared, totalBytes - (sysinfo?.free_ram ?? 0)) };

  // Reserved huge pages already count as used.
  const limits = instances()
    ?.filter((each) => isVirtualMachine(each) && isRunning(each) && !usesHugePages(each))
    .reduce((sum, vm) => sum + (memoryNeededBy(vm, totalBytes) ?? 0), 0);
  if (limits === undefined) return { usedBytes: reported, guestRam: 'missing' };
  if (limits === 0) return { usedBytes: reported };
  // A guest may not have touched all of its RAM. A NUMA node reports everything that is not free as used.
  const notFreeBytes = resources?.nodes.reduce((sum, { used }) => sum + (used ?? Infinity), 0) || totalBytes;
  return { usedBytes: add(limits, notFreeBytes), guestRam: 'estimated', measuredBytes: reported };
}

/**
 * Whether the ZFS cache can explain all usage above the share `limit`. It is no larger than the data in the member's
 * ZFS pools, and excludes what the instances use. Returns null if that depends on a figure that is missing.
 */
export function isZfsCache(
  vitals: MemberMetrics,
  pools: readonly PoolTotal[],
  limit: number,
): boolean | null {
  const { usedBytes, totalBytes = 0, instanceBytes } = vitals.memory ?? {};
  const spaces = poolSpacesOf(vitals);
  const maxCacheBytes = pools
    .filter(({ driver }) => driver === 'zfs')
    .reduce((sum, pool) => sum + (spaces.find(({ name }) => name === pool.name)?.usedBytes ?? Infinity), 0);
  const minNeededBytes = Math.max(instanceBytes ?? 0, (usedBytes ?? 0) - maxCacheBytes);
  if (share(minNeededBytes, totalBytes) >= limit) return false;
  return instanceBytes === undefined || maxCacheBytes === Infinity ? null : true;
}
