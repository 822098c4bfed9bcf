/** The data reported by one member, and pure functions that derive metrics from it. */

import { memoryConfigOf } from '#core/domain/placement/memory.ts';
import { memberMemoryOf } from '#core/domain/resources/member-memory.ts';
import { poolMetricsOf } from '#core/domain/resources/pools.ts';
import { share } from '#core/domain/resources/usage.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { SavedMember } from '#core/history/resume/saved-members.ts';
import type { PoolUsage } from '#core/lxd/read/pools.ts';
import type { MemberPool, MemberState, ServerFacts, StoragePool } from '#core/wire/detail.ts';
import type { Hardware } from '#core/wire/hardware.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { InstanceCounts, PoolSpace, MemberMetrics } from '#core/wire/member-metrics.ts';
import type { PartState } from '#core/wire/snapshot.ts';
import { type CachedPart, EMPTY_PART } from './part.ts';
import { type PoolReserve, withKnownReserve } from './pool-reserves.ts';
import type { UnreadPools } from './unread-pools.ts';

export type MemberRecord = {
  server: CachedPart<ServerFacts>;
  state: CachedPart<MemberState>;
  hardware: CachedPart<Hardware>;
  /** Usage by pool name. It is fetched only if the member state endpoint is unavailable. */
  poolUsage: CachedPart<Readonly<Record<string, PoolUsage>>>;
  /** Their usage is ignored, because the server reports the file system below the mount point. */
  unavailablePools?: readonly string[];
  unreadPools?: UnreadPools;
  reserves?: readonly PoolReserve[];
  /** Set if the member was down after a restart. It stands in for the parts that have not been read since. */
  saved?: SavedMember;
};

export const NEW_RECORD: MemberRecord = {
  server: EMPTY_PART,
  state: EMPTY_PART,
  hardware: EMPTY_PART,
  poolUsage: EMPTY_PART,
};

export const isUnread = ({ state, hardware, poolUsage }: MemberRecord): boolean =>
  [state, hardware, poolUsage].every(({ value }) => value === null);

export const threadsOf = ({ hardware, state }: MemberRecord): number | null =>
  hardware.value?.cpu?.total || state.value?.sysinfo.logical_cpus || null;

/** `counts` is null if the instances are unknown. */
export function vitalsOf(
  record: MemberRecord,
  counts: InstanceCounts | null,
  instances: () => readonly Instance[],
): MemberMetrics {
  const { state, hardware, saved } = record;
  if (saved !== undefined && isUnread(record)) return { ...saved.vitals, instances: counts };
  const sysinfo = state.value?.sysinfo;
  return {
    stateAtMs: state.part.observedAtMs,
    load: sysinfo?.load_averages ?? null,
    uptimeS: sysinfo?.uptime ?? null,
    resourcesAtMs: hardware.part.observedAtMs,
    cpuThreads: threadsOf(record),
    memory: memberMemoryOf({
      resources: hardware.value?.memory ?? null,
      sysinfo: sysinfo && isStateOutdated(record) ? { ...sysinfo, shared_ram: null } : (sysinfo ?? null),
      instances: () =>
        counts &&
        instances().map((each) => ({
          type: each.type,
          status: each.lastKnown?.status ?? each.status,
          expanded_config: memoryConfigOf(each),
        })),
    }),
    poolsAtMs: poolsPart(record).observedAtMs,
    ...poolMetricsOf(spacesOf(record)),
    instances: counts,
  };
}

/** One broken pool fails the state request indefinitely, while the resources are still read. */
const isStateOutdated = ({ state, hardware }: MemberRecord): boolean =>
  (hardware.part.observedAtMs ?? 0) - (state.part.failingSinceMs ?? Infinity) > MINUTE_MS;

/** Replaces the used memory that the server reports with the amount in `vitals`. */
export function hardwareOf({ hardware }: MemberRecord, vitals: MemberMetrics): CachedPart<Hardware> {
  const { part, value } = hardware;
  if (!value?.memory || vitals.memory === null) return hardware;
  return { part, value: { ...value, memory: { ...value.memory, used: vitals.memory.usedBytes } } };
}

/**
 * True if the latest pool usage came from the member state. Pools are fetched individually on LXD 5.0, which
 * has no state endpoint, and when one broken pool fails the whole state request.
 */
const arePoolsFromState = ({ state, poolUsage }: MemberRecord): boolean =>
  state.part.status === 'ok' ||
  (state.part.status !== 'unsupported' &&
    (state.part.observedAtMs ?? 0) >= (poolUsage.part.observedAtMs ?? 0));

export function usages(record: MemberRecord): [name: string, usage: PoolUsage][] {
  const { state, poolUsage, unavailablePools = [] } = record;
  const reported = arePoolsFromState(record) ? state.value?.storage_pools : poolUsage.value;
  return Object.entries(reported ?? {}).filter(([name]) => !unavailablePools.includes(name));
}

export const poolsPart = (record: MemberRecord): PartState =>
  arePoolsFromState(record) ? record.state.part : record.poolUsage.part;

const spacesOf = (record: MemberRecord): PoolSpace[] =>
  usages(record).map(([name, { space }]) =>
    withKnownReserve({ name, usedBytes: space.used, totalBytes: space.total }, record.reserves),
  );

/**
 * Merges a member's pool usage with the cluster's pool list, sorted by name. Returns null if both are
 * unknown. `space` is null for a pool that the member does not report.
 */
export function poolsOf(record: MemberRecord, pools: readonly StoragePool[] | null): MemberPool[] | null {
  const reported = new Map(usages(record));
  const unread = new Map(
    Object.entries(record.unreadPools ?? {}).flatMap(([name, { last }]) =>
      last === null || record.unavailablePools?.includes(name) ? [] : [[name, last]],
    ),
  );
  if (reported.size + unread.size === 0 && pools === null) return null;
  const listed = new Map((pools ?? []).map((pool) => [pool.name, pool]));
  const drivers = record.server.value?.storage_supported_drivers ?? [];
  return [...new Set([...listed.keys(), ...reported.keys(), ...unread.keys()])]
    .toSorted()
    .map((name): MemberPool => {
      const pool = listed.get(name) ?? null;
      const last = unread.get(name);
      const usage = last?.usage ?? reported.get(name);
      return {
        name,
        pool,
        remote: pool === null ? null : isRemote(pool.driver, drivers),
        space: usage?.space ?? null,
        inodes: usage?.inodes ?? null,
        ...(last && { lastReadAtMs: last.atMs }),
      };
    });
}

/**
 * The remote storage drivers of LXD and Incus. This is the fallback for a driver that the server does not
 * list, because it lists only those that it can use.
 */
const REMOTE_DRIVERS: ReadonlySet<string> = new Set([
  'alletra',
  'ceph',
  'cephfs',
  'cephobject',
  'linstor',
  'lvmcluster',
  'powerflex',
  'powerstore',
  'pure',
  'truenas',
]);

export const isRemote = (driver: string, listed: ServerFacts['storage_supported_drivers']): boolean =>
  listed.find(({ Name }) => Name === driver)?.Remote ?? REMOTE_DRIVERS.has(driver);

/** Returns the used fraction (0 to 1) of each pool, by pool name. */
export const usedShares = (pools: readonly MemberPool[] | null): Map<string, number> =>
  new Map(
    (pools ?? []).flatMap(({ name, space, lastReadAtMs }) =>
      space === null || lastReadAtMs !== undefined ? [] : [[name, share(space.used, space.total)]],
    ),
  );
