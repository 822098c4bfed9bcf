/** Rules for nearly full storage pools and memory. Only fresh metrics are considered. */
import { isReadingFresh } from '../freshness.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Reason } from '../../wire/verdict.ts';
import type { PoolSpace } from '../../wire/member-metrics.ts';
import { memoryShare, share } from '../usage.ts';
import { type VerdictRule, type Situation, createReason } from './situation.ts';
import { namesOf } from './phrases.ts';

/** Usage thresholds, from 0 to 1. */
type Limits = { notice: number; degraded: number };
const POOL_LIMITS: Limits = { notice: 0.9, degraded: 0.95 };
/**
 * The memory threshold is higher than the storage threshold, because a host can run with little free memory.
 */
const MEMORY_LIMITS: Limits = { notice: 0.9, degraded: 0.97 };

function levelOf(used: number, { notice, degraded }: Limits): 'notice' | 'degraded' | null {
  if (used >= degraded) return 'degraded';
  return used >= notice ? 'notice' : null;
}

export const isNearlyFull = (used: number): boolean => used >= POOL_LIMITS.notice;

/** Rounds like the UI, but shows 100% only if the resource is completely full. */
const percent = (used: number): string => `${used < 1 ? Math.min(99, Math.round(used * 100)) : 100}%`;

function range(shares: readonly number[]): string {
  const [min, max] = [percent(Math.min(...shares)), percent(Math.max(...shares))];
  return min === max ? max : `${min} to ${max}`;
}

type MemberUsage = { member: Member; used: number };

/** Groups members by the threshold that they exceed, and returns one `Reason` per group. */
function perLevel(
  usages: readonly MemberUsage[],
  limits: Limits,
  create: (level: Reason['level'], members: Member[], used: string) => Reason,
): Reason[] {
  return (['degraded', 'notice'] as const).flatMap((level) => {
    const matching = usages.filter(({ used }) => levelOf(used, limits) === level);
    if (matching.length === 0) return [];
    return [
      create(
        level,
        matching.map(({ member }) => member),
        range(matching.map(({ used }) => used)),
      ),
    ];
  });
}

type FullPool = { member: Member; pool: PoolSpace };

/** The fullest pool of each member that has fresh pool metrics. */
const freshPools = ({ seen, snapshot, nowMs }: Situation): FullPool[] =>
  seen.flatMap(({ member }) => {
    const { fullestPool: pool, poolsAtMs } = member.vitals;
    return pool !== null && isReadingFresh(poolsAtMs, snapshot.rings.pools, nowMs) ? [{ member, pool }] : [];
  });

/** Tolerance for comparing usage, because members read a shared pool at slightly different times. */
const SHARED_POOL_TOLERANCE = 0.001;

/** Whether the members report one shared pool rather than local pools with the same name. */
function isShared(name: string, reports: readonly FullPool[], { pools }: ClusterSnapshot): boolean {
  const remote = pools.find((pool) => pool.name === name)?.remote ?? null;
  if (remote !== null) return remote;
  const [first, ...others] = reports.map(({ pool }) => pool);
  if (first === undefined || others.length === 0) return false;
  return others.every(
    ({ usedBytes, totalBytes }) =>
      totalBytes === first.totalBytes &&
      Math.abs(usedBytes - first.usedBytes) <= SHARED_POOL_TOLERANCE * totalBytes,
  );
}

export const fullPools: VerdictRule = (situation) =>
  [...Map.groupBy(freshPools(situation), ({ pool }) => pool.name)].flatMap(([name, reports]) => {
    const usages = reports.map(({ member, pool }) => ({
      member,
      used: share(pool.usedBytes, pool.totalBytes),
    }));
    if (isShared(name, reports, situation.snapshot)) {
      const used = Math.max(...usages.map((usage) => usage.used));
      const level = levelOf(used, POOL_LIMITS);
      return level === null
        ? []
        : [createReason('pool-full', level, [], `Storage pool ${name} is ${percent(used)} full.`)];
    }
    return perLevel(usages, POOL_LIMITS, (level, members, used) =>
      createReason(
        'pool-full',
        level,
        members,
        `Storage pool ${name} is ${used} full on ${namesOf(members)}.`,
      ),
    );
  });

export const fullMemory: VerdictRule = ({ seen, snapshot, nowMs }) => {
  const usages = seen.flatMap(({ member }): MemberUsage[] => {
    const used = memoryShare(member.vitals);
    const fresh = isReadingFresh(member.vitals.resourcesAtMs, snapshot.rings.resources, nowMs);
    return used !== null && fresh ? [{ member, used }] : [];
  });
  return perLevel(usages, MEMORY_LIMITS, (level, members, used) =>
    createReason('memory-full', level, members, `Memory is ${used} used on ${namesOf(members)}.`),
  );
};
