/**
 * Computes cluster-wide totals. Each includes its member count, so that a partial sum is not mistaken for a
 * complete one.
 */
import { isReadingFresh } from '~domain/freshness.ts';
import { totalInstances } from '~domain/instance.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { share } from '~domain/vitals.ts';
import { type Shape, lxdWord } from '~domain/witness.ts';

/** `of` is the number of members with recent data that the sum includes. */
type Sum<T> = T & { of: number };

/** A total is null if no member has data for it. */
export type Totals = {
  members: number;
  /** Member count per displayed status, most frequent first. */
  statuses: { word: string; shape: Shape; count: number }[];
  /** Logical CPUs. This count never becomes stale. */
  cpu: Sum<{ threads: number }> | null;
  /** One-minute load average. Includes only members with a known CPU count. */
  load: Sum<{ load: number; threads: number }> | null;
  memory: Sum<{ usedBytes: number; totalBytes: number }> | null;
  /** Sum of all pools. A remote pool is counted once. */
  storage: Sum<{ usedBytes: number; totalBytes: number }> | null;
  /** The pool with the highest usage. `member` is null for a remote pool. */
  fullest: { pool: string; share: number; member: string | null } | null;
  instances: Sum<{ running: number; error: number; total: number }> | null;
};

export function totalsOf(snapshot: ClusterSnapshot, nowMs: number): Totals {
  return {
    members: snapshot.members.length,
    statuses: statusesOf(snapshot, nowMs),
    cpu: cpuOf(snapshot),
    load: loadOf(snapshot, nowMs),
    memory: memoryOf(snapshot, nowMs),
    ...storageOf(snapshot, nowMs),
    instances: instancesOf(snapshot, nowMs),
  };
}

const sum = <T>(rows: readonly T[], of: (row: T) => number): number =>
  rows.reduce((total, row) => total + of(row), 0);

function statusesOf(snapshot: ClusterSnapshot, nowMs: number): Totals['statuses'] {
  const words = snapshot.members.map((member) => lxdWord(member, snapshot, nowMs));
  return [...Map.groupBy(words, ({ word }) => word)]
    .map(([word, those]) => ({ word, shape: those[0]?.shape ?? 'unknown', count: those.length }))
    .toSorted((a, b) => b.count - a.count || (a.word < b.word ? -1 : 1));
}

function cpuOf({ members }: ClusterSnapshot): Totals['cpu'] {
  const told = members.flatMap(({ vitals }) => vitals.cpuThreads ?? []);
  return told.length === 0 ? null : { threads: sum(told, (threads) => threads), of: told.length };
}

function loadOf({ members, rings }: ClusterSnapshot, nowMs: number): Totals['load'] {
  const told = members.flatMap(({ vitals: { load, cpuThreads, stateAtMs } }) =>
    load !== null && cpuThreads !== null && isReadingFresh(stateAtMs, rings.state, nowMs)
      ? [{ load: load[0], threads: cpuThreads }]
      : [],
  );
  if (told.length === 0) return null;
  return {
    load: sum(told, ({ load }) => load),
    threads: sum(told, ({ threads }) => threads),
    of: told.length,
  };
}

function memoryOf({ members, rings }: ClusterSnapshot, nowMs: number): Totals['memory'] {
  const told = members.flatMap(({ vitals: { memory, resourcesAtMs } }) =>
    memory !== null && memory.usedBytes !== null && isReadingFresh(resourcesAtMs, rings.resources, nowMs)
      ? [{ used: memory.usedBytes, total: memory.totalBytes }]
      : [],
  );
  if (told.length === 0) return null;
  return {
    usedBytes: sum(told, ({ used }) => used),
    totalBytes: sum(told, ({ total }) => total),
    of: told.length,
  };
}

function storageOf(
  { members, rings, pools }: ClusterSnapshot,
  nowMs: number,
): Pick<Totals, 'storage' | 'fullest'> {
  const told = members.flatMap(({ server_name, vitals: { fullestPool, poolsAtMs } }) =>
    fullestPool !== null && isReadingFresh(poolsAtMs, rings.pools, nowMs)
      ? [
          {
            member: server_name,
            pool: fullestPool.name,
            share: share(fullestPool.usedBytes, fullestPool.totalBytes),
          },
        ]
      : [],
  );
  const [first, ...others] = told;
  if (first === undefined) return { storage: null, fullest: null };
  const fullest = others.reduce((most, next) => (next.share > most.share ? next : most), first);
  const ofAll = pools.find(({ name }) => name === fullest.pool)?.remote === true;
  const storage = {
    usedBytes: sum(pools, ({ usedBytes }) => usedBytes),
    totalBytes: sum(pools, ({ totalBytes }) => totalBytes),
    of: told.length,
  };
  return {
    storage: storage.totalBytes === 0 ? null : storage,
    fullest: { ...fullest, member: ofAll ? null : fullest.member },
  };
}

function instancesOf({ members, rings }: ClusterSnapshot, nowMs: number): Totals['instances'] {
  if (!isReadingFresh(rings.instances.observedAtMs, rings.instances, nowMs)) return null;
  const told = members.flatMap(({ vitals }) => vitals.instances ?? []);
  if (told.length === 0) return null;
  return {
    running: sum(told, ({ running }) => running),
    error: sum(told, ({ error }) => error),
    total: sum(told, totalInstances),
    of: told.length,
  };
}
