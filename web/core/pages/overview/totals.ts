/**
 * Computes cluster-wide totals. Each includes its member count, so that a partial sum is not mistaken for a
 * complete one.
 */

import { missingInstances } from '~domain/briefing/missing-instances.ts';
import { totalInstances } from '~domain/instances/instance.ts';
import {
  type MemberReadings,
  readingsOf,
  isInstanceListCurrent,
  totalMemoryOf,
  totalUsageOf,
} from '~domain/members/readings.ts';
import { countsReplicas } from '~domain/resources/pools.ts';
import { share } from '~domain/resources/usage.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { formatCount } from '#web/lib/text/units.ts';

/** `of` is the number of members with recent data that the sum includes. */
type Sum<T> = T & { of: number };

type Usage = Sum<{ used: number; total: number }>;

/** A total is null if no member has data for it. */
export type ClusterTotals = {
  /** The one-minute load average and the logical CPUs. */
  load: Usage | null;
  memory: Usage | null;
  /** The fullest pool. `member` is null for a remote pool, which all members share. */
  pool: (Usage & { name: string; member: string | null; hasReplicas: boolean }) | null;
  instances: Sum<{ running: number; total: number }> | null;
};

export function totalsOf(snapshot: ClusterSnapshot, nowMs: number): ClusterTotals {
  const members = snapshot.members.map((member) => ({ member, ...readingsOf(member, snapshot, nowMs) }));
  return {
    load: loadOf(members),
    memory: totalMemoryOf(members),
    pool: poolOf(members, snapshot),
    instances: instancesOf(snapshot, nowMs),
  };
}

const sum = <T>(rows: readonly T[], of: (row: T) => number): number =>
  rows.reduce((total, row) => total + of(row), 0);

type ReadMember = MemberReadings & { member: Member };

const loadOf = (members: readonly ReadMember[]): Usage | null =>
  totalUsageOf(
    members.flatMap(({ load, member: { vitals } }) =>
      load?.isCurrent && vitals.cpuThreads !== null ? { used: load.value[0], total: vitals.cpuThreads } : [],
    ),
  );

function poolOf(members: readonly ReadMember[], snapshot: ClusterSnapshot): ClusterTotals['pool'] {
  const reported = members.flatMap(({ member: { server_name: member }, pool }) =>
    pool?.isCurrent
      ? { member, name: pool.value.name, used: pool.value.usedBytes, total: pool.value.totalBytes }
      : [],
  );
  const [fullest] = reported.toSorted((a, b) => share(b.used, b.total) - share(a.used, a.total));
  if (fullest === undefined) return null;
  const isRemote = snapshot.pools.some(({ name, remote }) => name === fullest.name && remote === true);
  const hasReplicas = countsReplicas(snapshot, fullest.name);
  return { ...fullest, member: isRemote ? null : fullest.member, hasReplicas, of: reported.length };
}

function instancesOf(snapshot: ClusterSnapshot, nowMs: number): ClusterTotals['instances'] {
  if (!isInstanceListCurrent(snapshot, nowMs)) return null;
  const reported = snapshot.members.flatMap(({ vitals }) => vitals.instances ?? []);
  if (reported.length === 0) return null;
  return {
    running: sum(reported, ({ running }) => running),
    total: sum(reported, totalInstances),
    of: reported.length,
  };
}

/** For example "3 down, 1 unknown". Empty if no instance of the members is either. */
export function describeMissing(members: readonly Member[], { briefing, view }: ClusterDashboard): string {
  const counts = members.map((member) => missingInstances(member, briefing, view.snapshot.instanceProblems));
  return (['down', 'unknown', 'probably running'] as const)
    .flatMap((state) => {
      const count = sum(counts, (each) => each[state] ?? 0);
      return count === 0 ? [] : `${formatCount(count)} ${state}`;
    })
    .join(', ');
}
