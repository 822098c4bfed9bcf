import type { MemberPool } from '#core/wire/detail.ts';
import type { MemberMetrics, PoolSpace } from '#core/wire/member-metrics.ts';
import type { ClusterSnapshot, PoolTotal } from '#core/wire/snapshot.ts';
import { reportsStoredCephBytes } from '../server-behavior.ts';
import { share } from './usage.ts';

const readAtMs = ({ lastReadAtMs = Infinity }: Pick<PoolTotal, 'lastReadAtMs'>): number => lastReadAtMs;

/** Sums the pools of all members. A remote pool is shared storage, so only its latest reading counts. */
export function poolTotals(perMember: readonly (readonly MemberPool[] | null)[]): PoolTotal[] {
  const totals = new Map<string, PoolTotal>();
  for (const list of perMember)
    for (const { name, pool, remote, space, lastReadAtMs } of list ?? []) {
      if (space === null) continue;
      const total = totals.get(name);
      const own: PoolTotal = {
        name,
        driver: pool?.driver ?? null,
        remote,
        usedBytes: space.used,
        totalBytes: space.total,
        members: (total?.members ?? 0) + 1,
        ...(lastReadAtMs !== undefined && { lastReadAtMs }),
      };
      if (total === undefined || (remote === true && readAtMs(own) >= readAtMs(total))) {
        totals.set(name, own);
        continue;
      }
      total.members = own.members;
      if (remote === true) continue;
      total.usedBytes += own.usedBytes;
      total.totalBytes += own.totalBytes;
      if (readAtMs(own) < readAtMs(total)) total.lastReadAtMs = readAtMs(own);
    }
  return [...totals.values()].toSorted((a, b) => a.name.localeCompare(b.name));
}

/** Splits a member's pools into the one with the highest usage ratio and the others. */
export function poolMetricsOf(
  spaces: readonly PoolSpace[],
): Pick<MemberMetrics, 'fullestPool' | 'otherPools'> {
  const [fullestPool = null, ...otherPools] = spaces.toSorted(
    (a, b) =>
      share(b.usedBytes, b.totalBytes) - share(a.usedBytes, a.totalBytes) || (a.name < b.name ? -1 : 1),
  );
  return otherPools.length === 0 ? { fullestPool } : { fullestPool, otherPools };
}

/** The space that instances can still use. */
export const freeBytesOf = ({ totalBytes, usedBytes, reservedBytes = 0 }: PoolSpace): number =>
  Math.max(0, totalBytes - usedBytes - reservedBytes);

/** Returns all pools of a member, the fullest first. */
export const poolSpacesOf = ({ fullestPool, otherPools = [] }: MemberMetrics): PoolSpace[] =>
  fullestPool === null ? [] : [fullestPool, ...otherPools];

/**
 * Returns the pool that holds most of a member's instances, or the fullest one if none is known to hold any. A local
 * pool precedes a shared one, whose free space is the same for all members.
 */
export function findInstancePool(vitals: MemberMetrics, pools: readonly PoolTotal[]): PoolSpace | null {
  const all = poolSpacesOf(vitals);
  const holding = (vitals.rootPools ?? []).flatMap((pool) => all.filter(({ name }) => name === pool));
  const candidates = vitals.rootPools === undefined ? all : holding;
  const isShared = (pool: string): boolean => pools.some(({ name, remote }) => name === pool && remote);
  return candidates.find(({ name }) => !isShared(name)) ?? candidates[0] ?? null;
}

/**
 * Whether the pool's usage is Ceph's raw figure. The server's total adds only the usable free space to it, so the
 * share is too high. It cannot be corrected, because the server does not report the number of replicas.
 */
export const countsReplicas = (
  { cluster, pools }: Pick<ClusterSnapshot, 'cluster' | 'pools'>,
  pool: string,
): boolean =>
  pools.some(({ name, driver }) => name === pool && driver === 'ceph') && !reportsStoredCephBytes(cluster);

export const REPLICAS_NOTE =
  "The server counts all of Ceph's replicas as used, so the true share can be lower.";

/** The share that ext4 keeps for root by default. */
export const EXT4_RESERVE = 0.05;

/** The usual share that btrfs keeps. Full pools of 5 and 30 GiB had 0.5 GiB left, and one of 1 GiB had 11%. */
export const btrfsReserveOf = ({ totalBytes }: PoolSpace): number =>
  Math.min(0.11, share(0.5 * 1024 ** 3, totalBytes));

/**
 * Whether writes to a pool may be failing for lack of space. Some drivers report reserved space as free: ext4
 * under `dir` keeps 5% for root, and btrfs keeps room for metadata, which was 25% of a 300 MiB pool.
 */
export function isOutOfSpace({ usedBytes, totalBytes }: PoolSpace, driver: string | null): boolean {
  const reserved =
    driver === 'btrfs'
      ? Math.min(0.3 * totalBytes, 2 * 1024 ** 3)
      : driver === 'dir'
        ? EXT4_RESERVE * totalBytes
        : 0;
  return totalBytes > 0 && totalBytes - usedBytes <= reserved + 0.01 * totalBytes;
}
