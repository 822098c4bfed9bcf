/**
 * Computes member and cluster availability over a time range. Unrecorded time counts as neither up nor down.
 */
import { formatPreciseDuration } from './duration.ts';
import type { StatusHistory } from '../wire/series.ts';
import { type TimeInterval, intervalsOf } from './intervals.ts';
import type { Level } from '../wire/verdict.ts';
import { shapeOf } from './member-status.ts';

/** `unknown` means unrecorded or not yet probed. `absent` means not a member of the cluster at the time. */
export type ProbeClass = 'answering' | 'silent' | 'wrong' | 'unknown' | 'absent';
/** `evacuated` includes Evacuating and Restoring. `other` covers the remaining statuses, such as Blocked. */
export type StatusClass = 'online' | 'offline' | 'evacuated' | 'other' | 'unknown' | 'absent';

/** Durations are in ms. Shares range from 0 to 1, and are null if the denominator is 0. */
export type MemberAvailability = {
  member: string;
  /** The length of the range minus the time during which the member was absent. */
  presentMs: number;
  /** Time per probe state. */
  ours: Record<ProbeClass, number>;
  /** Time per reported status. */
  lxd: Record<StatusClass, number>;
  /** Share of the recorded time in which the member responded to probes. */
  upShare: number | null;
  /** Share of `presentMs` that has a probe result. */
  recordedShare: number | null;
  /** Share of the time with a known status in which the member was Online. */
  onlineShare: number | null;
};

/** Time per verdict level, in ms. Shares range from 0 to 1, and are null if the denominator is 0. */
export type ClusterAvailability = {
  levels: Record<Level, number>;
  unrecordedMs: number;
  /** Share of the recorded time that was ok or degraded. A degraded cluster still serves requests. */
  availableShare: number | null;
  /** Share of the elapsed range that was recorded. */
  recordedShare: number | null;
};

export type Availability = {
  fromMs: number;
  toMs: number;
  /** The elapsed part of the range. */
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
  members: { member: string; ours: Lane<ProbeClass>; lxd: Lane<StatusClass> }[];
  levels: Lane<Level>;
};

function lanesOf(history: StatusHistory, fromMs: number, toMs: number): Lanes {
  return {
    nowMs: history.nowMs,
    members: Object.entries(history.members).map(([member, spans]) => {
      const intervals = intervalsOf(spans, history, fromMs, toMs);
      return {
        member,
        ours: classify(intervals, ({ ours }) => (ours === 'pending' ? 'unknown' : ours)),
        lxd: classify(intervals, ({ ours, status }) => (ours === 'absent' ? 'absent' : statusClass(status))),
      };
    }),
    levels: classify(intervalsOf(history.levels, history, fromMs, toMs), ({ level }) => level),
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

function measure({ nowMs, members, levels }: Lanes, fromMs: number, toMs: number): Availability {
  const allMs = Math.max(0, Math.min(toMs, nowMs) - fromMs);
  const { unrecorded: unrecordedMs, ...level } = tally(
    levels,
    { ok: 0, degraded: 0, critical: 0, unknown: 0, unrecorded: 0 },
    'unrecorded',
    fromMs,
    toMs,
  );
  return {
    fromMs,
    toMs,
    allMs,
    members: members.map(({ member, ours, lxd }) => {
      const probeTimes = tally(
        ours,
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
        ours: probeTimes,
        lxd: statusTimes,
        upShare: shareOf(probeTimes.answering, presentMs - probeTimes.unknown),
        recordedShare: shareOf(presentMs - probeTimes.unknown, presentMs),
        onlineShare: shareOf(statusTimes.online, presentMs - statusTimes.unknown),
      };
    }),
    cluster: {
      levels: level,
      unrecordedMs,
      availableShare: shareOf(level.ok + level.degraded, allMs - unrecordedMs),
      recordedShare: shareOf(allMs - unrecordedMs, allMs),
    },
  };
}

const shareOf = (ms: number, ofMs: number): number | null => (ofMs > 0 ? ms / ofMs : null);

/**
 * Sums the time per class within a range, using `times` for the defaults. Intervals without a value count as
 * `unrecorded`.
 */
function tally<Times extends Record<string, number>>(
  lane: Lane<Extract<keyof Times, string>>,
  times: Times,
  unrecorded: keyof Times & string,
  fromMs: number,
  toMs: number,
): Times {
  const sums = new Map<string, number>();
  for (let index = firstEndingAfter(lane, fromMs); index < lane.length; index += 1) {
    const interval = lane[index];
    if (interval === undefined || interval.fromMs >= toMs) break;
    const key = interval.value ?? unrecorded;
    const ms = Math.min(toMs, interval.toMs) - Math.max(fromMs, interval.fromMs);
    sums.set(key, (sums.get(key) ?? 0) + ms);
  }
  return { ...times, ...Object.fromEntries(sums) };
}

/**
 * Finds the first interval that ends after `atMs`. Uses binary search, because `availabilityByDay` searches
 * long lanes once per day.
 */
function firstEndingAfter(lane: readonly { toMs: number }[], atMs: number): number {
  let low = 0;
  let high = lane.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((lane[middle]?.toMs ?? Infinity) > atMs) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Formats a share from 0 to 1 as a percentage. Rounds down, so that only exactly 1 is shown as `100%`. */
export function formatShare(part: number | null): string {
  if (part === null) return '–';
  if (part === 0 || part === 1) return `${part * 100}%`;
  const hundredths = Math.floor(part * 10_000 + 1e-6);
  return hundredths === 0 ? 'under 0.01%' : `${Math.min(99.99, hundredths / 100).toFixed(2)}%`;
}

/** Formats a duration with its share of a total, such as `3 min (10.00%)`. */
export const formatDurationShare = (ms: number, ofMs: number): string =>
  ms === 0 ? formatPreciseDuration(0) : `${formatPreciseDuration(ms)} (${formatShare(ms / ofMs)})`;
