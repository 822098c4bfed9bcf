/** Decides what a reading of Ceph means for the cluster that uses it. */
import type { ClusterSnapshot, PoolTotal } from '../../wire/snapshot.ts';

export type CephPool = {
  name: string;
  /** Some of its placement groups serve no I/O. */
  isStopped: boolean;
  /** Some of its data has fewer copies than configured. */
  isDegraded: boolean;
  isClean: boolean;
  /** It has reached a quota, or has no space left. */
  isAtLimit: boolean;
};

export type CephReading = {
  /** The health checks that fail, by Ceph's names, such as `OSD_DOWN`. */
  checks: { name: string; isError: boolean }[];
  pools: CephPool[];
  /** The OSDs that are down and still hold data. */
  downOsds: { host: string }[];
};

/** `pools` are Ceph's names of the pools that are affected. */
export type CephFault = { condition: 'stopped' | 'full' | 'error' | 'degraded'; pools: string[] };

type Pools = { pools: readonly Pick<PoolTotal, 'name' | 'driver'>[] };

/** Returns the names of the cluster's storage pools that are on Ceph. */
export const poolsOnCeph = ({ pools }: Pools): string[] =>
  pools.filter(({ driver }) => driver?.startsWith('ceph')).map(({ name }) => name);

/** MicroCloud adds the prefix. */
const isBehind = (name: string, pool: string): boolean => name === pool || name === `lxd_${pool}`;

/**
 * Only an administrator can read which Ceph pool is behind a storage pool. Unless the names match, every pool may be
 * in use, except that of the managers.
 */
function usedPools(
  { pools }: CephReading,
  snapshot: Pools,
  configured: readonly string[] | undefined,
): CephPool[] {
  const own = poolsOnCeph(snapshot);
  const named = pools.filter(
    (each) => configured?.includes(each.name) ?? own.some((pool) => isBehind(each.name, pool)),
  );
  const isComplete = configured
    ? named.length === new Set(configured).size
    : own.length > 0 && own.every((pool) => named.some((each) => isBehind(each.name, pool)));
  return isComplete ? named : pools.filter(({ name }) => name !== '.mgr' && name !== 'device_health_metrics');
}

/** Returns the storage pools that these Ceph pools can be behind. */
export function poolsAffectedBy({ pools }: CephFault, snapshot: Pools): string[] {
  const own = poolsOnCeph(snapshot);
  const matches = pools.map((name) => own.filter((pool) => isBehind(name, pool)));
  return matches.some((each) => each.length === 0) ? own : matches.flat();
}

/** These checks follow from a full pool, which is a fault only if the cluster uses it. */
const FULL_CHECKS: ReadonlySet<string> = new Set(['POOL_FULL', 'OSD_FULL']);

/** Returns the most serious fault. The status alone cannot tell: it is HEALTH_WARN even if every OSD is down. */
export function cephFaultOf(
  reading: CephReading,
  snapshot: Pools,
  configured?: readonly string[],
): CephFault | null {
  const used = usedPools(reading, snapshot, configured);
  const fails = (check: string): boolean => reading.checks.some(({ name }) => name === check);
  const namesWhere = (test: (pool: CephPool) => boolean): string[] =>
    used.filter(test).map(({ name }) => name);
  const isFull = [...FULL_CHECKS].some(fails);
  const isFullPoolKnown = reading.pools.some(({ isAtLimit }) => isAtLimit);
  const faults: CephFault[] = [
    { condition: 'stopped', pools: namesWhere(({ isStopped }) => isStopped) },
    { condition: 'full', pools: namesWhere(({ isAtLimit }) => isFull && (isAtLimit || !isFullPoolKnown)) },
    { condition: 'degraded', pools: namesWhere(({ isDegraded }) => isDegraded) },
  ];
  const [stopped, full, degraded] = faults.map((each) => (each.pools.length > 0 ? each : null));
  const hasError = reading.checks.some(({ name, isError }) => isError && !FULL_CHECKS.has(name));
  return (
    stopped ??
    full ??
    (hasError ? { condition: 'error', pools: [] } : null) ??
    degraded ??
    (fails('MON_DOWN') ? { condition: 'degraded', pools: [] } : null)
  );
}

/** Returns null unless the cluster has a pool on Ceph whose health nothing monitors. */
export const describeCephCoverage = (snapshot: Pools & Pick<ClusterSnapshot, 'cluster'>): string | null =>
  snapshot.cluster.monitorsCeph || poolsOnCeph(snapshot).length === 0
    ? null
    : "Ceph's health is not monitored (docs/ceph.md).";
