/**
 * Computes cluster-wide totals. Each includes its member count, so that a partial sum is not mistaken for a
 * complete one.
 */
import { areInstancesLive, isReadingFresh } from '~domain/freshness.ts';
import { totalInstances } from '~domain/instances/instance.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { isUnreachable } from './member-rows.ts';

/** `of` is the number of members with recent data that the sum includes. */
type Sum<T> = T & { of: number };

/** A total is null if no member has data for it. */
export type ClusterTotals = {
  members: number;
  /** The number of logical CPUs. Old readings are included, because this count does not become stale. */
  cpu: Sum<{ threads: number }> | null;
  /** One-minute load average. Includes only members with a known CPU count. */
  load: Sum<{ load: number; threads: number }> | null;
  memory: Sum<{ usedBytes: number; totalBytes: number }> | null;
  /** Sum of all pools. A remote pool is counted once. */
  storage: Sum<{ usedBytes: number; totalBytes: number }> | null;
  instances: Sum<{ running: number; error: number; unknown: number; total: number }> | null;
};

export function totalsOf(snapshot: ClusterSnapshot, nowMs: number): ClusterTotals {
  // The last load and memory usage of an unreachable member no longer describe it, however recent they are.
  const reachable = {
    ...snapshot,
    members: snapshot.members.filter((member) => !isUnreachable(member, snapshot, nowMs)),
  };
  return {
    members: snapshot.members.length,
    cpu: cpuOf(snapshot),
    load: loadOf(reachable, nowMs),
    memory: memoryOf(reachable, nowMs),
    storage: storageOf(snapshot, nowMs),
    instances: instancesOf(snapshot, nowMs),
  };
}

const sum = <T>(rows: readonly T[], of: (row: T) => number): number =>
  rows.reduce((total, row) => total + of(row), 0);

function cpuOf({ members }: ClusterSnapshot): ClusterTotals['cpu'] {
  const reported = members.flatMap(({ vitals }) => vitals.cpuThreads ?? []);
  return reported.length === 0 ? null : { threads: sum(reported, (threads) => threads), of: reported.length };
}

function loadOf({ members, rings }: ClusterSnapshot, nowMs: number): ClusterTotals['load'] {
  const reported = members.flatMap(({ vitals: { load, cpuThreads, stateAtMs } }) =>
    load !== null && cpuThreads !== null && isReadingFresh(stateAtMs, rings.state, nowMs)
      ? [{ load: load[0], threads: cpuThreads }]
      : [],
  );
  if (reported.length === 0) return null;
  return {
    load: sum(reported, ({ load }) => load),
    threads: sum(reported, ({ threads }) => threads),
    of: reported.length,
  };
}

function memoryOf({ members, rings }: ClusterSnapshot, nowMs: number): ClusterTotals['memory'] {
  const reported = members.flatMap(({ vitals: { memory, resourcesAtMs } }) =>
    memory !== null && memory.usedBytes !== null && isReadingFresh(resourcesAtMs, rings.resources, nowMs)
      ? [{ used: memory.usedBytes, total: memory.totalBytes }]
      : [],
  );
  if (reported.length === 0) return null;
  return {
    usedBytes: sum(reported, ({ used }) => used),
    totalBytes: sum(reported, ({ total }) => total),
    of: reported.length,
  };
}

function storageOf({ members, rings, pools }: ClusterSnapshot, nowMs: number): ClusterTotals['storage'] {
  const reported = members.filter(
    ({ vitals }) => vitals.fullestPool !== null && isReadingFresh(vitals.poolsAtMs, rings.pools, nowMs),
  );
  const totalBytes = sum(pools, (pool) => pool.totalBytes);
  if (reported.length === 0 || totalBytes === 0) return null;
  return { usedBytes: sum(pools, (pool) => pool.usedBytes), totalBytes, of: reported.length };
}

function instancesOf({ members, rings }: ClusterSnapshot, nowMs: number): ClusterTotals['instances'] {
  if (!areInstancesLive(rings.instances, nowMs)) return null;
  const reported = members.flatMap(({ vitals }) => vitals.instances ?? []);
  if (reported.length === 0) return null;
  return {
    running: sum(reported, ({ running }) => running),
    error: sum(reported, ({ error }) => error),
    unknown: sum(reported, ({ unknown = 0 }) => unknown),
    total: sum(reported, totalInstances),
    of: reported.length,
  };
}
