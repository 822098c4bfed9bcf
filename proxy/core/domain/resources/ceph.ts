/** Decides what a reading of Ceph means for the cluster that uses it. */

import type { CephPool, CephReading } from '#core/wire/ceph-reading.ts';
import type { ClusterSnapshot, PoolTotal } from '#core/wire/snapshot.ts';

/** The counts are in the order of their seriousness. */
const troublesOf = ({ pools, checks, downOsds }: CephReading): number[] => [
  pools.filter(({ isStopped }) => isStopped).length,
  pools.filter(({ isAtLimit }) => isAtLimit).length,
  checks.filter(({ level }) => level === 'error').length,
  pools.filter(({ isDegraded }) => isDegraded).length,
  downOsds.length,
  pools.filter(({ isClean }) => !isClean).length,
  checks.length,
];

/** Chooses among managers that disagree. */
export const worstOf = <T extends { reading: CephReading }>(candidates: readonly T[]): T | undefined =>
  candidates.toSorted((a, b) => {
    const others = troublesOf(a.reading);
    return troublesOf(b.reading).reduce((order, count, index) => order || count - (others[index] ?? 0), 0);
  })[0];

/** `pools` are Ceph's names of the pools that are affected. */
export type CephFault = { condition: 'stopped' | 'full' | 'error' | 'degraded'; pools: string[] };

export const isBlocking = ({ condition }: CephFault): boolean =>
  condition === 'stopped' || condition === 'full';

type Pools = { pools: readonly Pick<PoolTotal, 'name' | 'driver'>[] };

/** Returns the names of the cluster's storage pools that are on Ceph. */
export const poolsOnCeph = ({ pools }: Pools): string[] =>
  pools.filter(({ driver }) => driver?.startsWith('ceph')).map(({ name }) => name);

/** The prefix and the names of `remote-fs` are from MicroCloud's `service/lxd_config.go`. */
const isBehind = (name: string, pool: string): boolean =>
  name === pool ||
  name === `lxd_${pool}` ||
  (pool === 'remote-fs' && (name === 'lxd_cephfs_data' || name === 'lxd_cephfs_meta'));

/** Also matches Ceph's own conventions, such as `cephfs_data` and `cephfs.NAME.meta`. */
const CEPHFS_POOL = /^(?:lxd_)?cephfs[._]/;

/**
 * Only an administrator can read which Ceph pool is behind a storage pool. Unless the names match, every pool may be
 * in use, except that of the managers. The name of a data pool never has to match.
 */
function usedPools(
  { pools }: CephReading,
  snapshot: Pools,
  configured: readonly string[] | undefined,
): CephPool[] {
  const own = poolsOnCeph(snapshot);
  const named = pools.filter(
    (each) =>
      configured?.includes(each.name) ?? (each.isDataPool || own.some((pool) => isBehind(each.name, pool))),
  );
  const isComplete = configured
    ? named.length === new Set(configured).size
    : own.length > 0 && own.every((pool) => named.some((each) => isBehind(each.name, pool)));
  return isComplete ? named : pools.filter(({ name }) => name !== '.mgr' && name !== 'device_health_metrics');
}

/** Returns the storage pools that these Ceph pools can be behind. */
export function poolsAffectedBy(pools: readonly string[], snapshot: Pools): string[] {
  const own = poolsOnCeph(snapshot);
  // Several storage pools can be directories of one file system.
  const onCephFs = new Set(snapshot.pools.flatMap(({ name, driver }) => (driver === 'cephfs' ? name : [])));
  const matches = pools.map((name) =>
    own.filter((pool) => isBehind(name, pool) || (CEPHFS_POOL.test(name) && onCephFs.has(pool))),
  );
  return matches.some((each) => each.length === 0) ? own : [...new Set(matches.flat())];
}

/** These checks follow from a full pool, which is a fault only if the cluster uses it. */
const FULL_CHECKS: ReadonlySet<string> = new Set(['POOL_FULL', 'OSD_FULL']);

/**
 * Returns the faults, most serious first. The status alone cannot tell: it is HEALTH_WARN even if every OSD is down.
 * Muting a check does not hide a pool whose own figures show that I/O is blocked.
 */
export function cephFaultsOf(
  reading: CephReading,
  snapshot: Pools,
  configured?: readonly string[],
): CephFault[] {
  const { checks, pools } = reading;
  const used = usedPools(reading, snapshot, configured);
  const levelOf = (check: string) => checks.find(({ name }) => name === check)?.level;
  const inPools = (condition: CephFault['condition'], test: (pool: CephPool) => boolean): CephFault[] =>
    used.some(test) ? [{ condition, pools: used.filter(test).map(({ name }) => name) }] : [];
  const full = checks.filter(({ name }) => FULL_CHECKS.has(name));
  const isUnnamedPoolFull =
    full.some(({ level }) => level !== 'muted') && !pools.some(({ isAtLimit }) => isAtLimit);
  const hasError = checks.some(({ name, level }) => level === 'error' && !FULL_CHECKS.has(name));
  const isMonitorDown = (levelOf('MON_DOWN') ?? 'muted') !== 'muted';
  return [
    ...inPools('stopped', ({ isStopped }) => isStopped),
    ...inPools('full', ({ isAtLimit }) => (isAtLimit && full.length > 0) || isUnnamedPoolFull),
    ...(hasError ? [{ condition: 'error' as const, pools: [] }] : []),
    ...inPools('degraded', ({ isDegraded }) => isDegraded && levelOf('PG_DEGRADED') !== 'muted'),
    ...(isMonitorDown ? [{ condition: 'degraded' as const, pools: [] }] : []),
  ];
}

/** Returns null unless the cluster has a pool on Ceph whose health nothing monitors. */
export const describeCephCoverage = (snapshot: Pools & Pick<ClusterSnapshot, 'cluster'>): string | null =>
  snapshot.cluster.monitorsCeph || poolsOnCeph(snapshot).length === 0
    ? null
    : "Ceph's health is not monitored (docs/ceph.md).";
