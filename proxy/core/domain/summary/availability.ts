/**
 * Computes member and cluster availability over a time range. Unknown time counts as neither up nor down,
 * unless the uptimes show an outage in it.
 */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { StatusHistory, StatusSpan } from '#core/wire/series.ts';
import type { Level } from '#core/wire/verdict.ts';
import { SAME_CHANGE_MS, namesHiddenBy } from '../database/cut-off.ts';
import { shapeOf } from '../members/member-status.ts';
import { underLastNames } from '../members/renames.ts';
import type { Terms } from '../members/terms.ts';
import { indexProblems, problemsWithin } from '../problems/interval.ts';
import {
  endOf,
  isRetrospective,
  knownUntil,
  DATABASE_KEY,
  UPGRADE_KEY,
  atWorst,
  isMemberOutage,
} from '../problems/record.ts';
import { offlineWithinMs } from '../server-timings.ts';
import { formatPreciseDuration } from '../text/duration.ts';
import { formatShare } from '../text/share.ts';
import { bisect } from '../time-index.ts';
import type { Look } from '../verdict/look.ts';
import { type Period, type TimeInterval, intervalsOf } from './intervals.ts';
import { unreachablePeriods } from './unreachable.ts';

/**
 * `unknown` means that no probe result was recorded, or that it proves nothing. `absent` means that the server was not a cluster member
 * at the time.
 */
export type ProbeClass = 'answering' | 'silent' | 'wrong' | 'unknown' | 'absent';
/** `evacuated` includes Evacuating and Restoring. `other` covers the remaining statuses, such as Blocked. */
export type StatusClass = 'online' | 'offline' | 'evacuated' | 'other' | 'unknown' | 'absent';

/**
 * Durations are in milliseconds. The `*Share` fields are fractions from 0 to 1, or null if the denominator is
 * 0.
 */
export type MemberAvailability = {
  member: string;
  /** How long the member belonged to the cluster during the time range. */
  presentMs: number;
  /** Time spent in each state according to Rollcall's probes. `silent` includes a partition, a shutdown and waiting for an upgrade. */
  probe: Record<ProbeClass, number>;
  /** Time spent in each status according to the cluster. */
  lxd: Record<StatusClass, number>;
  /** The part of `lxd.unknown` in which the whole cluster was unreachable, as an incident confirms. */
  unreachableMs: number;
  /** That part of `probe.unknown`. The probes failed, but Rollcall's own network can have been the cause. */
  unprovenMs: number;
  /** The fraction of the recorded time in which the member responded to probes. */
  upShare: number | null;
  /** The fraction of `presentMs` for which a probe result was recorded. */
  recordedShare: number | null;
  /** The fraction of time in which the member was Online, excluding periods with an unknown status. */
  onlineShare: number | null;
};

/**
 * Durations are in milliseconds. The `*Share` fields are fractions from 0 to 1, or null if the denominator is
 * 0.
 */
export type ClusterAvailability = {
  levels: Record<Level, number>;
  unrecordedMs: number;
  /** The part of `levels.unknown` in which no server responded, as an incident confirms. */
  unreachableMs: number;
  /** The time in which the database worked, whatever else was wrong. */
  availableMs: number;
  /** The fraction of the known time in which the database worked. */
  availableShare: number | null;
  /** The fraction of the elapsed time range for which the status is known. */
  recordedShare: number | null;
};

export type Availability = {
  fromMs: number;
  toMs: number;
  /** The length of the time range, excluding any time that is still in the future. */
  allMs: number;
  members: MemberAvailability[];
  cluster: ClusterAvailability;
};

export const availability = (history: StatusHistory, fromMs: number, toMs: number): Availability =>
  measure(lanesOf(history, fromMs, toMs), fromMs, toMs);

/**
 * Computes availability per calendar day. `boundaries` are ascending midnight timestamps, since days can
 * differ in length.
 */
export function availabilityByDay(history: StatusHistory, boundaries: readonly number[]): Availability[] {
  const [firstMs, lastMs] = [boundaries[0], boundaries.at(-1)];
  if (firstMs === undefined || lastMs === undefined) return [];
  const lanes = lanesOf(history, firstMs, lastMs);
  return boundaries.slice(1).map((toMs, index) => measure(lanes, boundaries[index] ?? toMs, toMs));
}

type Lane<Class extends string> = readonly TimeInterval<Class>[];
type Lanes = {
  nowMs: number;
  members: { member: string; probe: Lane<ProbeClass>; lxd: Lane<StatusClass> }[];
  levels: Lane<Level>;
  /** The levels without the critical problems that leave the database working. */
  database: Lane<Level>;
  unreachable: readonly Period[];
};

/** A critical problem counts from its first evidence to its recovery, so that it lasts as long as in a report. */
export function levelsOf(history: StatusHistory, whileCutOff: Level = 'critical'): StatusHistory['levels'] {
  const levels = [...history.levels];
  for (const problem of problemsWithin(history, history.fromMs, history.toMs)) {
    if (problem.level !== 'critical') continue;
    const [startMs, endMs] = [problem.since.atMs, knownUntil(problem, history.toMs)];
    if (endMs <= startMs) continue;
    const level = problem.code === 'cut-off' ? whileCutOff : 'critical';
    const parts = intervalsOf([{ fromMs: startMs }], { ...history, nowMs: endMs }, startMs, endMs);
    // Only an outage that was discovered afterwards is known to have lasted through a data gap.
    for (const { fromMs, toMs, value } of parts)
      if (value !== null || isRetrospective(problem)) setLevel(levels, fromMs, toMs, level);
  }
  return levels;
}

function setLevel(levels: StatusHistory['levels'], startMs: number, endMs: number, level: Level): void {
  const before = bisect(levels, ({ fromMs }) => fromMs >= startMs) - 1;
  const last = bisect(levels, ({ fromMs }) => fromMs > endMs) - 1;
  const after = { fromMs: endMs, level: levels[last]?.level ?? 'unknown' };
  levels.splice(before + 1, last - before, { fromMs: startMs, level }, after);
}

/** A member's outage is critical only on a standalone server. */
const isDatabaseOutage = (problem: ProblemRecord): boolean =>
  problem.key === DATABASE_KEY || isMemberOutage(problem) || isRetrospective(problem);

/** Returns the history as if no other critical problem, such as a full Ceph pool, had been recorded. */
function ofDatabase(history: StatusHistory): StatusHistory {
  const all = problemsWithin(history, history.fromMs, history.toMs);
  const isOther = (each: ProblemRecord): boolean => each.level === 'critical' && !isDatabaseOutage(each);
  const others = all.filter(isOther);
  if (others.length === 0) return history;
  const levels = [...history.levels];
  const unknownIn = indexProblems(all.filter(({ level }) => level === 'unknown'));
  const othersIn = indexProblems(others);
  for (const { fromMs, toMs, value } of intervalsOf(history.levels, history, history.fromMs, history.toMs)) {
    if (value?.level !== 'critical') continue;
    // The critical level has hidden the time in which the cluster could not be read.
    for (const [level, problemsIn] of [
      ['degraded', othersIn],
      ['unknown', unknownIn],
    ] as const)
      for (const each of problemsIn(fromMs, toMs))
        setLevel(levels, Math.max(fromMs, each.since.atMs), Math.min(toMs, endOf(each)), level);
  }
  return { ...history, levels, problems: all.filter((each) => !isOther(each)) };
}

const timeIn = (periods: readonly Period[], { fromMs, toMs }: Period): number =>
  periods.reduce(
    (sum, each) => sum + Math.max(0, Math.min(toMs, each.toMs) - Math.max(fromMs, each.fromMs)),
    0,
  );

/** Probes that failed while Rollcall may have been cut off or locked out count only if an outage confirms them. */
function withoutHidden(
  lane: Lane<ProbeClass>,
  member: string,
  problems: readonly ProblemRecord[],
): Lane<ProbeClass> {
  const hiding = problems.filter(
    (problem) =>
      namesHiddenBy(problem).includes(member) ||
      (problem.subject.kind === 'cluster' && problem.level === 'unknown' && problem.key !== UPGRADE_KEY),
  );
  if (hiding.length === 0) return lane;
  // Every member is checked after failed probes, so that phase alone confirms nothing.
  const outages = problems.filter(
    (problem) =>
      (isMemberOutage(problem) || isRetrospective(problem) || problem.code === 'down-for-maintenance') &&
      problem.subject.member === member &&
      atWorst(problem).code !== 'checking-resources',
  );
  const [hidingIn, outagesIn] = [indexProblems(hiding), indexProblems(outages)];
  return lane.map((interval) => {
    const { fromMs, toMs, value } = interval;
    const isUnproven =
      (value === 'silent' || value === 'wrong') &&
      hidingIn(fromMs - SAME_CHANGE_MS, toMs + SAME_CHANGE_MS).length > 0 &&
      !outagesIn(fromMs, toMs).some(({ code }) => value === 'silent' || code === 'wrong-answer');
    return isUnproven ? { ...interval, value: 'unknown' } : interval;
  });
}

/** Combines the two sources, which disagree if only one of them has lost the member. */
function reachability(
  intervals: readonly TimeInterval<StatusSpan>[],
  member: string,
  problems: readonly ProblemRecord[],
): Lane<ProbeClass> {
  const own = problems.filter(({ subject }) => subject.member === member);
  const outagesIn = indexProblems(own.filter(isMemberOutage));
  // Incus lists an upgraded member as Online while it waits for the others.
  const restartsIn = indexProblems([
    // A reboot at an unknown time does not explain the whole silence.
    ...own.filter((each) => isRetrospective(each) && each.since.witnessed),
    ...problems.filter(({ key }) => key === UPGRADE_KEY),
  ]);
  const runs: TimeInterval<StatusSpan>[][] = [];
  // The time in which the cluster confirms an outage says nothing about the failed probes before and after it.
  const isUnconfirmed = (each: TimeInterval<StatusSpan> | undefined): boolean =>
    each !== undefined && each.value?.ours !== 'answering' && each.value?.status !== 'Offline';
  for (const interval of intervals) {
    if (isUnconfirmed(interval) && isUnconfirmed(runs.at(-1)?.[0])) runs.at(-1)?.push(interval);
    else runs.push([interval]);
  }
  return runs.flatMap((run) => {
    const offlineThresholdMs = Math.max(
      0,
      ...outagesIn(run[0]?.fromMs ?? 0, run.at(-1)?.toMs ?? 0).map(
        ({ params }) => params.offlineThresholdMs ?? 0,
      ),
    );
    // The cluster kept receiving heartbeats, so Rollcall's own route may have failed.
    const isContradicted =
      run.reduce(
        (ms, { value, fromMs, toMs }) =>
          ms + (value?.status === 'Online' && value.ours === 'silent' ? toMs - fromMs : 0),
        0,
      ) > offlineWithinMs({ offlineThresholdMs }) &&
      !run.some(({ fromMs, toMs }) => restartsIn(fromMs, toMs).length > 0);
    return run.map(({ fromMs, toMs, value }): TimeInterval<ProbeClass> => {
      const as = (result: ProbeClass | null): TimeInterval<ProbeClass> => ({ fromMs, toMs, value: result });
      const middleMs = (fromMs + toMs) / 2;
      const isInOutage = outagesIn(middleMs, middleMs).length > 0;
      if (value === null) return as(null);
      const { ours: probe, status } = value;
      if (value.isPartitioned && status !== null) return as('silent');
      if (probe !== 'wrong' && status === 'Offline' && isInOutage) return as('silent');
      // A partitioned member responds too, so a response counts only with a current member list.
      const isDoubtful = (probe === 'answering' || probe === 'wrong') && status === null;
      return as(
        probe === 'pending' || isDoubtful || (probe === 'silent' && isContradicted) ? 'unknown' : probe,
      );
    });
  });
}

/** Overwrites the time of the class `replaced` that `outages` are known to have lasted. Null is unrecorded time. */
function withOutages<Class extends string>(
  lane: Lane<Class>,
  outages: readonly ProblemRecord[],
  value: Class,
  replaced: Class | null = null,
): Lane<Class> {
  const fill = (interval: TimeInterval<Class>, outage: ProblemRecord): Lane<Class> => {
    const [fromMs, toMs] = [Math.max(interval.fromMs, outage.since.atMs), knownUntil(outage, interval.toMs)];
    if (interval.value !== replaced || toMs <= fromMs) return [interval];
    return [
      { ...interval, toMs: fromMs },
      { fromMs, toMs, value },
      { ...interval, fromMs: toMs },
    ];
  };
  const outagesIn = indexProblems(outages);
  return lane.flatMap((interval) =>
    outagesIn(interval.fromMs, interval.toMs).reduce<Lane<Class>>(
      (parts, outage) => parts.flatMap((part) => fill(part, outage)),
      [interval],
    ),
  );
}

/**
 * A waiting member is known to serve no requests, whatever its probe suggests. Without a route to it, the wait would be
 * its only measured time.
 */
export const isProbedAndWaiting = (span: StatusSpan | null | undefined): boolean =>
  span?.isWaiting === true && span.ours !== 'pending';

function lanesOf(history: StatusHistory, fromMs: number, toMs: number): Lanes {
  const outages = problemsWithin(history, fromMs, toMs).filter(isRetrospective);
  const followed = underLastNames(history.problems ?? [], history.renames);
  const memberOutages = underLastNames(outages, history.renames);
  const byMember = Map.groupBy(followed, ({ subject }) => subject.member);
  const shared = followed.filter((each) => each.subject.kind === 'cluster' || namesHiddenBy(each).length > 0);
  const levelLane = (of: StatusHistory): Lane<Level> =>
    withOutages(
      // The other members can have kept quorum while Rollcall's own host was cut off.
      classify(intervalsOf(levelsOf(of, 'unknown'), of, fromMs, toMs), ({ level }) => level),
      outages.filter(({ level }) => level === 'critical'),
      'critical',
    );
  const unreachable = unreachablePeriods(history);
  const [levels, database] = [levelLane(history), ofDatabase(history)];
  return {
    nowMs: history.nowMs,
    members: Object.entries(history.members).map(([member, spans]) => {
      const intervals = intervalsOf(spans, history, fromMs, toMs);
      const problems = [...shared, ...(byMember.get(member) ?? [])];
      const probes = withoutHidden(reachability(intervals, member, problems), member, problems).map(
        (each, index): TimeInterval<ProbeClass> =>
          isProbedAndWaiting(intervals[index]?.value) ? { ...each, value: 'silent' } : each,
      );
      // A member still responds while it shuts down.
      const shutdowns = problems.filter((each) => isMemberOutage(each) && atWorst(each).params.isShutdown);
      const statuses = classify(intervals, ({ ours: probe, status }) =>
        probe === 'absent' ? 'absent' : statusClass(status),
      );
      // No other member reports a standalone server as offline.
      const alone = problems.filter((each) => isMemberOutage(each) && each.level === 'critical');
      return {
        member,
        probe: withOutages(
          withOutages(probes, shutdowns, 'silent', 'answering'),
          memberOutages.filter(({ subject }) => subject.member === member),
          'silent',
        ),
        lxd: withOutages(statuses, alone, 'offline', 'unknown'),
      };
    }),
    levels,
    database: database === history ? levels : levelLane(database),
    unreachable,
  };
}

const classify = <T, Class extends string>(
  intervals: readonly TimeInterval<T>[],
  classOf: (value: T) => Class,
): Lane<Class> =>
  intervals.map(({ fromMs, toMs, value }) => ({
    fromMs,
    toMs,
    value: value === null ? null : classOf(value),
  }));

function statusClass(status: string | null): StatusClass {
  if (status === null) return 'unknown';
  const shape = shapeOf(status);
  return shape === 'attention' ? 'other' : shape;
}

function measure(
  { nowMs, members, levels, database, unreachable }: Lanes,
  fromMs: number,
  toMs: number,
): Availability {
  const allMs = Math.max(0, Math.min(toMs, nowMs) - fromMs);
  const timesOf = (lane: Lane<Level>) =>
    tally(lane, { ok: 0, degraded: 0, critical: 0, unknown: 0, unrecorded: 0 }, 'unrecorded', fromMs, toMs);
  const { unrecorded: unrecordedMs, ...level } = timesOf(levels);
  const { ok, degraded, unknown } = timesOf(database);
  const knownMs = allMs - unrecordedMs - unknown;
  const outages = unreachable
    .map((each) => ({ fromMs: Math.max(fromMs, each.fromMs), toMs: Math.min(toMs, each.toMs) }))
    .filter((each) => each.fromMs < each.toMs);
  const unreachableIn = (lane: Lane<Level | StatusClass | ProbeClass>): number =>
    outages.length === 0
      ? 0
      : lane.reduce((sum, each) => sum + (each.value === 'unknown' ? timeIn(outages, each) : 0), 0);
  return {
    fromMs,
    toMs,
    allMs,
    members: members.map(({ member, probe, lxd }) => {
      const probeTimes = tally(
        probe,
        { answering: 0, silent: 0, wrong: 0, unknown: 0, absent: 0 },
        'unknown',
        fromMs,
        toMs,
      );
      const statusTimes = tally(
        lxd,
        { online: 0, offline: 0, evacuated: 0, other: 0, unknown: 0, absent: 0 },
        'unknown',
        fromMs,
        toMs,
      );
      const presentMs = allMs - probeTimes.absent;
      return {
        member,
        presentMs,
        probe: probeTimes,
        lxd: statusTimes,
        unreachableMs: unreachableIn(lxd),
        unprovenMs: unreachableIn(probe),
        upShare: shareOf(probeTimes.answering, presentMs - probeTimes.unknown),
        recordedShare: shareOf(presentMs - probeTimes.unknown, presentMs),
        onlineShare: shareOf(statusTimes.online, presentMs - statusTimes.unknown),
      };
    }),
    cluster: {
      levels: level,
      unrecordedMs,
      unreachableMs: unreachableIn(levels),
      availableMs: ok + degraded,
      availableShare: shareOf(ok + degraded, knownMs),
      recordedShare: shareOf(knownMs, allMs),
    },
  };
}

const shareOf = (ms: number, ofMs: number): number | null => (ofMs > 0 ? ms / ofMs : null);

/**
 * Sums the time spent in each state between `fromMs` and `toMs`. `times` supplies the defaults, and intervals
 * with a null value are counted under the key `unrecorded`.
 */
function tally<Times extends Record<string, number>>(
  lane: Lane<Extract<keyof Times, string>>,
  times: Times,
  unrecorded: keyof Times & string,
  fromMs: number,
  toMs: number,
): Times {
  const sums = new Map<string, number>();
  for (let index = bisect(lane, (each) => each.toMs > fromMs); index < lane.length; index += 1) {
    const interval = lane[index];
    if (interval === undefined || interval.fromMs >= toMs) break;
    const key = interval.value ?? unrecorded;
    const ms = Math.min(toMs, interval.toMs) - Math.max(fromMs, interval.fromMs);
    sums.set(key, (sums.get(key) ?? 0) + ms);
  }
  return { ...times, ...Object.fromEntries(sums) };
}

/** Formats a duration and its percentage of a total, such as `3 min (10.00%)`. */
export const formatDurationShare = (ms: number, ofMs: number): string =>
  ms === 0 ? formatPreciseDuration(0) : `${formatPreciseDuration(ms)} (${formatShare(ms / ofMs)})`;

/**
 * `share` is a share of the time with a known status. Rollcall cannot tell whether an unreachable cluster was running,
 * so that time leaves only a lower bound. Returns undefined if there was none.
 */
export function lowerBoundOf(upMs: number, share: number | null, unreachableMs: number): number | undefined {
  if (share === null || share === 0 || unreachableMs === 0) return undefined;
  const knownMs = upMs / share;
  return upMs / (knownMs + unreachableMs);
}

function formatKnownShare(upMs: number, share: number | null, unreachableMs: number): string {
  const bound = lowerBoundOf(upMs, share, unreachableMs);
  return bound === undefined ? formatShare(share) : `at least ${formatShare(bound)}`;
}

export const formatAvailableShare = ({
  availableMs,
  availableShare,
  unreachableMs,
}: ClusterAvailability): string => formatKnownShare(availableMs, availableShare, unreachableMs);

/** Names the time of which `formatAvailableShare` is a share. */
export const describeMeasuredTime = ({ unreachableMs }: ClusterAvailability): string =>
  unreachableMs === 0 ? 'the time with a known status' : 'the observed time';

export const describeAvailableShare = (cluster: ClusterAvailability, terms: Terms): string =>
  `The ${terms.service} was available for ${formatAvailableShare(cluster)} of ${describeMeasuredTime(cluster)}.`;

export const formatUpShare = ({ probe, upShare, unprovenMs }: MemberAvailability): string =>
  formatKnownShare(probe.answering, upShare, unprovenMs);

export const formatOnlineShare = ({ lxd, onlineShare, unreachableMs }: MemberAvailability): string =>
  formatKnownShare(lxd.online, onlineShare, unreachableMs);

export type LevelTimes = Pick<ClusterAvailability, 'levels' | 'unrecordedMs' | 'unreachableMs'>;

/** The time that looks like each status other than OK. */
export const timesByLook = ({ levels, unreachableMs }: LevelTimes): [Exclude<Look, 'ok'>, number][] => [
  ['degraded', levels.degraded],
  ['critical', levels.critical],
  ['unreachable', unreachableMs],
  ['unknown', levels.unknown - unreachableMs],
];

/** Returns null if no incident confirms an outage of the whole cluster. */
export const describeUnreachableTime = ({ unreachableMs }: LevelTimes, terms: Terms): string | null =>
  unreachableMs === 0
    ? null
    : `The ${terms.cluster} was unreachable for ${formatPreciseDuration(unreachableMs)}.`;

/** Returns null if the cluster was never critical. */
export function describeCriticalTime({ levels, unrecordedMs }: LevelTimes, terms: Terms): string | null {
  if (levels.critical === 0) return null;
  const bound = levels.unknown + unrecordedMs > 0 ? 'at least ' : '';
  return `The ${terms.cluster} was critical for ${bound}${formatPreciseDuration(levels.critical)}.`;
}
