import type { ClusterUsage } from '#core/wire/api.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { isInstanceListCurrent, isUnreachable, readingsOf } from '../members/readings.ts';
import { percentOf, share } from '../resources/usage.ts';

type Usage = { used: number; total: number };

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

function percentOfAll(parts: readonly Usage[]): number | null {
  if (parts.length === 0) return null;
  const used = share(sumOf(parts.map((each) => each.used)), sumOf(parts.map((each) => each.total)));
  // The load can exceed the number of threads.
  return used > 1 ? Math.round(used * 100) : percentOf(used);
}

/** Sums up the current readings of the members that respond. */
export function usageOf(snapshot: ClusterSnapshot, nowMs: number): ClusterUsage {
  const members = snapshot.members.filter((member) => !isUnreachable(member, snapshot, nowMs));
  const readings = members.map((member) => ({
    threads: member.vitals.cpuThreads,
    ...readingsOf(member, snapshot, nowMs),
  }));
  const counts = members.flatMap(({ vitals }) => vitals.instances ?? []);
  const isCounted = counts.length > 0 && isInstanceListCurrent(snapshot, nowMs);
  const pools = readings.flatMap(({ pool }) =>
    pool?.isCurrent ? share(pool.value.usedBytes, pool.value.totalBytes) : [],
  );
  return {
    running: isCounted ? sumOf(counts.map(({ running }) => running)) : null,
    loadPercent: percentOfAll(
      readings.flatMap(({ load, threads }) =>
        load?.isCurrent && threads !== null ? { used: load.value[0], total: threads } : [],
      ),
    ),
    memoryPercent: percentOfAll(
      readings.flatMap(({ memory }) =>
        memory?.isCurrent ? { used: memory.value.usedBytes, total: memory.value.totalBytes } : [],
      ),
    ),
    poolPercent: pools.length === 0 ? null : percentOf(Math.max(...pools)),
  };
}
