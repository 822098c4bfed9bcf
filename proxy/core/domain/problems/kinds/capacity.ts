/** Nearly full storage pools and memory. Only fresh metrics are considered. */

import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { isReadingFresh } from '#core/domain/freshness.ts';
import { isEvacuatedByOperator } from '#core/domain/maintenance/maintenance.ts';
import { hasNoRoute } from '#core/domain/members/member-status.ts';
import { isZfsCache } from '#core/domain/resources/member-memory.ts';
import { describeNamedUsers, isNamedIn, nameUser, namedUserOf } from '#core/domain/resources/named-user.ts';
import {
  EXT4_RESERVE,
  REPLICAS_NOTE,
  btrfsReserveOf,
  countsReplicas,
  poolSpacesOf,
} from '#core/domain/resources/pools.ts';
import { hasOwnLimits, memoryLimits, poolLimits } from '#core/domain/resources/thresholds.ts';
import { memoryShare, percentOf, share } from '#core/domain/resources/usage.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { PoolSpace } from '#core/wire/member-metrics.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { UsageLimits } from '#core/wire/thresholds.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import type { Finding } from '../finding.ts';
import { type ProblemGroup, type ProblemKind, is, subjectOf, was } from '../kind.ts';
import { namesOf, percentRange } from '../phrases.ts';
import { openWithCode } from '../record.ts';
import { RECOVERED, byMember, byReading } from '../recovery.ts';
import type { Situation } from '../situation.ts';

function findUsage(subject: ProblemSubject, used: number, limits: UsageLimits, member?: Member): Finding[] {
  if (used < Math.min(limits.notice, limits.degraded)) return [];
  return [
    {
      subject,
      level: used >= limits.degraded ? 'degraded' : 'notice',
      params: { percent: percentOf(used) },
      isPlanned: member !== undefined && isEvacuatedByOperator(member),
    },
  ];
}

/** Adds the instance or volume that stands out. Its figures have no effect on the level or on a notification. */
function withNamedUser(code: ReasonCode, finding: Finding, { snapshot, nowMs }: Situation): Finding {
  if (finding.params?.isCache === true) return finding;
  const recorded = openRecordsOf(code, finding.subject, snapshot)[0]?.params ?? {};
  const rises = snapshot.risesOf?.(finding) ?? [];
  // After a start of Rollcall, the member is read before its instances.
  const isStarting = nowMs - snapshot.watchedSinceMs < GRACE_MS.unread;
  const earlier = namedUserOf(recorded);
  const lacksFigure =
    'topBytes' in earlier && !rises[0]?.holders.some((holder) => isNamedIn(earlier, holder));
  // A snapshot that is published again, as with a new incident, brings no readings.
  const isRepeated = snapshot.risesOf === undefined;
  const named = isRepeated || (isStarting && lacksFigure) ? earlier : nameUser(rises, earlier);
  return { ...finding, params: { ...finding.params, ...named } };
}

const detailOf = ({ problems }: ProblemGroup, note?: string): string | undefined =>
  [...describeNamedUsers(problems), ...(note === undefined ? [] : [note])].join(' ') || undefined;

function poolTitle(group: ProblemGroup): string {
  const place = group.members.length === 0 ? '' : ` on ${namesOf(group.members)}`;
  const state = group.first.params.isOutOfSpace === true ? 'out of space' : `${percentRange(group)} full`;
  return `Storage pool ${group.first.subject.name} is ${state}${place}`;
}

function explainUsage(group: ProblemGroup): string | undefined {
  const {
    reservedPercent,
    isOutOfSpace,
    isEstimated,
    hasReplicas,
    assumedPercent = null,
  } = group.first.params;
  if (hasReplicas === true) return REPLICAS_NOTE;
  if (isEstimated === true)
    return `The pool counts as almost full, because ext4 reserves another ${percentOf(EXT4_RESERVE)}% by default.`;
  if (assumedPercent !== null)
    return `The pool counts as almost full, because btrfs usually reserves about ${assumedPercent}% of a pool of this size.`;
  const percent = Math.round(reservedPercent ?? 0);
  if (percent === 0) return undefined;
  return isOutOfSpace === true
    ? `The pool is ${percentRange(group)} full, and its file system reserves the rest.`
    : `The pool's file system reserves another ${percent}%, which instances cannot use.`;
}

const memoryTitle = (group: ProblemGroup): string =>
  `Memory is ${group.first.params.isEstimated === true ? 'an estimated ' : ''}${percentRange(group)} used on ${namesOf(group.members)}${group.first.params.isCache === true ? ', probably by the ZFS cache' : ''}`;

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

const usedShare = ({ pool }: FullPool): number => share(pool.usedBytes, pool.totalBytes);

/** Writes to ext4 can already fail with this much available. */
const MIN_WRITABLE_BYTES = 2 * 1024 ** 2;

/** The first metrics can fail, or precede the start of the containers. Metrics that stay missing excuse nothing. */
function awaitsReserve(
  member: Member,
  open: ProblemRecord | undefined,
  { snapshot, nowMs }: Situation,
): boolean {
  // Incus omits the figures that show the reserve.
  if (snapshot.cluster.product === 'incus') return false;
  // Only the instance list says which containers are on the pool.
  if (snapshot.rings.instances.status === 'refused') return false;
  if (open !== undefined && open.level !== 'notice') return false;
  // A member that keeps reconnecting must not prolong the wait.
  const readableSinceMs = Math.min(member.probe.since.atMs, open?.seenAtMs ?? nowMs);
  return nowMs - Math.max(snapshot.watchedSinceMs, readableSinceMs) < GRACE_MS.unread;
}

/** Returns the parameters of the reserve that counts without a measurement, if any. A `dir` pool is usually on ext4. */
function assumeReserve(
  { member, pool }: FullPool,
  open: ProblemRecord | undefined,
  situation: Situation,
): ProblemRecord['params'] | null {
  const { snapshot } = situation;
  // Whoever set limits for this pool knows its file system.
  if (hasOwnLimits(snapshot, pool.name)) return null;
  const { isEstimated, assumedPercent = null } = open?.params ?? {};
  const assumedDriver = isEstimated === true ? 'dir' : assumedPercent === null ? null : 'btrfs';
  if (assumedDriver === null && awaitsReserve(member, open, situation)) return null;
  // After a start of Rollcall, the usage can be read before the driver and the reserve.
  const driver = snapshot.pools.find(({ name }) => name === pool.name)?.driver ?? assumedDriver;
  if (driver === 'btrfs') return { assumedPercent: Math.ceil(1000 * btrfsReserveOf(pool)) / 10 };
  return driver === 'dir' ? { isEstimated: true } : null;
}

/**
 * Like `df`, it applies the limits to the space that instances can use. An open problem remembers the reserve, because
 * a full pool can stop the containers that report it.
 */
function findLocalUsage(report: FullPool, limits: UsageLimits, situation: Situation): Finding[] {
  const { member, pool } = report;
  const subject: ProblemSubject = { kind: 'pool', name: pool.name, member: member.server_name };
  const { usedBytes, totalBytes, reservedBytes } = pool;
  const [open] = openRecordsOf('pool-full', subject, situation.snapshot);
  const { reservedPercent = null, isOutOfSpace }: ProblemRecord['params'] =
    reservedBytes === undefined
      ? (open?.params ?? {})
      : {
          reservedPercent: Math.ceil(1000 * share(reservedBytes, totalBytes)) / 10,
          isOutOfSpace: totalBytes - usedBytes - reservedBytes < MIN_WRITABLE_BYTES,
        };
  const used = usedShare(report);
  if (reservedPercent === null) {
    const plain = findUsage(subject, used, limits, member);
    const assumption = assumeReserve(report, open, situation);
    if (assumption === null) return plain;
    const percent = assumption.assumedPercent ?? 100 * EXT4_RESERVE;
    const assumed = findUsage(subject, share(used, 1 - percent / 100), limits, member);
    // The assumption is mentioned only if the level depends on it.
    if (assumed[0]?.level === plain[0]?.level) return plain;
    return assumed.map((each) => ({ ...each, params: { percent: percentOf(used), ...assumption } }));
  }
  const usable = 1 - reservedPercent / 100;
  const isStillOut = reservedPercent > 0 && used + MIN_WRITABLE_BYTES / totalBytes >= usable;
  const params = {
    percent: percentOf(used),
    reservedPercent,
    ...(isOutOfSpace && isStillOut && { isOutOfSpace }),
  };
  return findUsage(subject, share(used, usable), limits, member).map((each) => ({ ...each, params }));
}

/** A reading stays fresh for minutes, but says nothing about the time since its member or the database failed. */
const canReadPools = (member: Member, situation: Situation): boolean =>
  (member.vitals.poolsAtMs ?? 0) >= (situation.snapshot.parts.members.failingSinceMs ?? 0) &&
  member.status !== 'Offline' &&
  (hasNoRoute(member.probe) ||
    (member.probe.state === 'answering' && (member.vitals.poolsAtMs ?? 0) >= member.probe.since.atMs));

/** An unavailable pool reports no usage. */
const byPoolReading = byMember((member, situation, { subject }) => {
  const recovery = byReading(member.vitals.poolsAtMs, situation.snapshot.rings.pools, situation.nowMs);
  const isUnavailable = member.unavailable?.some(
    ({ kind, name }) => kind === 'pool' && name === subject.name,
  );
  return recovery === RECOVERED && (isUnavailable === true || !canReadPools(member, situation))
    ? 'unobserved'
    : recovery;
});

/** A pool that cannot be read is missing from the member's current readings. */
function isUnread({ name, member }: ProblemSubject, situation: Situation): boolean {
  const total = situation.snapshot.pools.find((each) => each.name === name);
  const isRead = (report: FullPool): boolean =>
    report.pool.name === name && report.member.server_name === member;
  return total?.lastReadAtMs !== undefined && !freshPools(situation).some(isRead);
}

export const poolFull: ProblemKind = {
  detect: (situation) =>
    [...Map.groupBy(freshPools(situation), ({ pool }) => pool.name)]
      .flatMap(([name, reports]) => {
        const limits = poolLimits(situation.snapshot, name);
        if (isShared(name, reports, situation.snapshot)) {
          const used = Math.max(...reports.map(usedShare));
          const findings = findUsage({ kind: 'pool', name, member: null }, used, limits);
          return countsReplicas(situation.snapshot, name)
            ? findings.map((each) => ({ ...each, params: { ...each.params, hasReplicas: true } }))
            : findings;
        }
        return reports.flatMap((report) =>
          findLocalUsage(report, limits, situation).map((finding): Finding =>
            canReadPools(report.member, situation) ? finding : { ...finding, state: 'unobserved' },
          ),
        );
      })
      .map((finding) => withNamedUser('pool-full', finding, situation)),
  recovery(problem, situation) {
    if (isUnread(problem.subject, situation)) return 'unobserved';
    if (problem.subject.member !== null) return byPoolReading(problem, situation);
    const { members, rings: slowPolls } = situation.snapshot;
    return byReading(
      Math.max(...members.map(({ vitals }) => vitals.poolsAtMs ?? 0)),
      slowPolls.pools,
      situation.nowMs,
    );
  },
  notifies: 'faults',
  delayMs: MINUTE_MS,
  label: 'almost full',
  wording: {
    present: ({ params }) => is(params.isOutOfSpace === true ? 'out of space' : 'almost full'),
    past: was('almost full'),
    resolved: is('below the usage limit again'),
  },
  groupBy: ({ subject, params }) => [
    subject.name,
    params.isOutOfSpace,
    params.isEstimated,
    params.assumedPercent,
    Math.round(params.reservedPercent ?? 0),
  ],
  title: poolTitle,
  detail: (group) => detailOf(group, explainUsage(group)),
  sentence: (group) => [`${poolTitle(group)}.`, detailOf(group, explainUsage(group)) ?? []].flat().join(' '),
  nextStep({ subject: { name, member }, params: { topInstance, topVolume, topGrowthBytes } }) {
    const pool = `pool ${name}${member === null ? '' : ` on ${member}`}`;
    // The largest one can be an archive that nobody should touch.
    return topGrowthBytes !== undefined
      ? `Free space in ${topInstance ?? `volume ${topVolume}`}, or enlarge ${pool}.`
      : `Check what uses ${pool}. Then free space in it, or enlarge it.`;
  },
};

const openRecordsOf = (
  code: ReasonCode,
  { name, member }: ProblemSubject,
  snapshot: ClusterSnapshot,
): ProblemRecord[] =>
  openWithCode(code, snapshot).filter(({ subject }) => subject.name === name && subject.member === member);

/** A figure that is only late must not turn a notice into a fault. One that stays missing excuses nothing. */
function awaitsFigure(member: Member, { snapshot, nowMs }: Situation): boolean {
  const open = openRecordsOf('memory-full', subjectOf(member), snapshot);
  if (snapshot.problems === undefined || open.some(({ level }) => level !== 'notice')) return false;
  const missingSinceMs = open[0]?.lastPresentAtMs ?? nowMs;
  return nowMs - Math.max(missingSinceMs, snapshot.watchedSinceMs, member.probe.since.atMs) < GRACE_MS.unread;
}

/**
 * Only measured need is a fault. An estimate from the limits of overcommitted VMs is too high, and ZFS takes nearly
 * all free memory for a cache that the server counts as used.
 */
function findMemoryUsage(member: Member, used: number, situation: Situation): Finding[] {
  const { guestRam, measuredBytes = 0, totalBytes = 0 } = member.vitals.memory ?? {};
  const limits = memoryLimits(situation.snapshot);
  const [finding] = findUsage(subjectOf(member), used, limits, member);
  if (finding === undefined) return [];
  const { pools } = situation.snapshot;
  // After a start of Rollcall, the memory can be read before the pools.
  const awaitsPools =
    pools.every(({ driver }) => driver === null) &&
    openRecordsOf('memory-full', finding.subject, situation.snapshot).some(({ params }) => params.isCache);
  const isCache = awaitsPools
    ? null
    : isZfsCache(member.vitals, pools, Math.min(limits.notice, limits.degraded));
  const asCache: Finding = { ...finding, level: 'notice', params: { ...finding.params, isCache: true } };
  if (isCache === true) return [asCache];
  const level = share(measuredBytes, totalBytes) >= limits.degraded ? 'degraded' : 'notice';
  const plain: Finding =
    guestRam === 'estimated'
      ? { ...finding, level, params: { ...finding.params, isEstimated: true } }
      : finding;
  if (isCache === false) return [plain];
  if (plain.level === 'notice') return [asCache];
  return [awaitsFigure(member, situation) ? { ...asCache, state: 'unobserved' } : plain];
}

export const memoryFull: ProblemKind = {
  detect: (situation) =>
    situation.snapshot.members.flatMap((member) => {
      const { snapshot, nowMs } = situation;
      const used = memoryShare(member.vitals);
      return used !== null && isReadingFresh(member.vitals.resourcesAtMs, snapshot.rings.resources, nowMs)
        ? findMemoryUsage(member, used, situation).map(({ params, ...finding }) =>
            withNamedUser(
              'memory-full',
              {
                ...finding,
                params: { ...params, ...(snapshot.members.length === 1 && { hasOneMember: true }) },
              },
              situation,
            ),
          )
        : [];
    }),
  recovery: byMember(({ vitals }, { snapshot, nowMs }) =>
    byReading(vitals.resourcesAtMs, snapshot.rings.resources, nowMs),
  ),
  notifies: 'faults',
  delayMs: 5 * MINUTE_MS,
  label: 'low memory',
  wording: {
    present: is('almost out of memory'),
    past: was('almost out of memory'),
    resolved: is('below the memory limit again'),
  },
  groupBy: ({ params }) => [params.isEstimated, params.isCache],
  title: memoryTitle,
  detail: (group) => detailOf(group),
  sentence: (group) => [`${memoryTitle(group)}.`, detailOf(group) ?? []].flat().join(' '),
  nextStep({ subject, params }) {
    if (params.isCache === true)
      return `ZFS releases its cache when memory is needed. To see its size, run \`grep -w size /proc/spl/kstat/zfs/arcstats\` on ${subject.member}.`;
    return params.hasOneMember === true
      ? `Stop instances on ${subject.member} or reduce their memory use, or add memory.`
      : `Move instances away from ${subject.member}, which can require stopping them, or reduce their memory use.`;
  },
};
