/** Rules for nearly full storage pools and memory. Only fresh metrics are considered. */
import { isReadingFresh } from '../freshness.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Reason } from '../../wire/verdict.ts';
import type { PoolSpace } from '../../wire/member-metrics.ts';
import type { UsageLimits } from '../../wire/thresholds.ts';
import { poolSpacesOf } from '../pools.ts';
import { memoryLimits, poolLimits } from '../thresholds.ts';
import { memoryShare, share } from '../usage.ts';
import { type VerdictRule, type Situation, createReason } from './situation.ts';
import { namesOf } from './phrases.ts';

function levelOf(used: number, { notice, degraded }: UsageLimits): 'notice' | 'degraded' | null {
  if (used >= degraded) return 'degraded';
  return used >= notice ? 'notice' : null;
}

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
  limits: UsageLimits,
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

const freshPools = ({ seen, snapshot, nowMs }: Situation): FullPool[] =>
  seen
    .filter(({ member }) => isReadingFresh(member.vitals.poolsAtMs, snapshot.rings.pools, nowMs))
    .flatMap(({ member }) => poolSpacesOf(member.vitals).map((pool) => ({ member, pool })));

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
    const limits = poolLimits(situation.snapshot, name);
    const create = (level: Reason['level'], members: Member[], text: string): Reason => ({
      ...createReason('pool-full', level, members, text),
      subjects: (members.length === 0 ? [null] : members).map((member) => ({
        kind: 'pool',
        name,
        member: member?.server_name ?? null,
      })),
    });
    if (isShared(name, reports, situation.snapshot)) {
      const used = Math.max(...usages.map((usage) => usage.used));
      const level = levelOf(used, limits);
      return level === null ? [] : [create(level, [], `Storage pool ${name} is ${percent(used)} full.`)];
    }
    return perLevel(usages, limits, (level, members, used) =>
      create(level, members, `Storage pool ${name} is ${used} full on ${namesOf(members)}.`),
    );
  });

export const fullMemory: VerdictRule = ({ seen, snapshot, nowMs }) => {
  const usages = seen.flatMap(({ member }): MemberUsage[] => {
    const used = memoryShare(member.vitals);
    const fresh = isReadingFresh(member.vitals.resourcesAtMs, snapshot.rings.resources, nowMs);
    return used !== null && fresh ? [{ member, used }] : [];
  });
  return perLevel(usages, memoryLimits(snapshot), (level, members, used) =>
    createReason('memory-full', level, members, `Memory is ${used} used on ${namesOf(members)}.`),
  );
};
