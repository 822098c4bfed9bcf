/** Finds the periods in which members were down, and groups those that form one outage. */
import { intervalsOf } from '../../domain/intervals.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { Range } from '../../http/request/range.ts';
import type { Incident } from '../../wire/incident.ts';
import type { StatusHistory, StatusSpan } from '../../wire/series.ts';
import { type Period, overlap, periodsOf } from './periods.ts';

/**
 * `firstSign` is the first evidence: a failed probe, the reported status or another sign. If `isFlapping`
 * is set, the member was up for parts of the period.
 */
export type Downtime = Period & {
  member: string;
  firstSign: 'silent' | 'offline' | 'other';
  isFlapping?: boolean;
};

export type Downtimes = {
  /** The downtimes of the worst outage, oldest first. */
  outage: Downtime[];
  /** The members that had been down since long before that outage. */
  alreadyDown: string[];
  /** The other downtimes in the range. */
  separate: Downtime[];
};

/**
 * Whether the member was down. Prefers the probe result, because the reported status lags behind both a
 * failure and a recovery. Returns null if neither is known.
 */
export function isDown({ ours, status }: StatusSpan): boolean | null {
  if (ours === 'pending' || ours === 'unknown') return status === null ? null : status === 'Offline';
  return ours === 'silent';
}

/** A downtime starts at the first evidence, so it includes an Offline status that led up to a failed probe. */
export function downtimesOf(trails: StatusHistory, member: string): Downtime[] {
  const intervals = intervalsOf(trails.members[member] ?? [], trails, trails.fromMs, trails.toMs);
  const starts = new Map(intervals.map(({ fromMs }, index) => [fromMs, index]));
  let previousEndMs = -Infinity;
  return periodsOf(intervals, isDown).map((period): Downtime => {
    const start = starts.get(period.fromMs) ?? 0;
    let first = start;
    while (intervals[first - 1]?.value?.status === 'Offline') first -= 1;
    // An Offline status that remains from the previous downtime is no new evidence.
    if ((intervals[first]?.fromMs ?? 0) < previousEndMs) first = start;
    previousEndMs = period.toMs;
    const { fromMs = period.fromMs, value } = intervals[first] ?? {};
    return {
      ...period,
      member,
      fromMs,
      ms: period.ms + period.fromMs - fromMs,
      began: first === start ? period.began : (intervals[first - 1]?.value ?? null) !== null,
      firstSign: value?.ours === 'silent' ? 'silent' : 'offline',
    };
  });
}

/** A member that went down this long before both the range and the outage is a precondition, not a trigger. */
const ALREADY_DOWN_MS = 10 * MINUTE_MS;

/** The outage consists of the downtimes that overlap `worst` or, through them, each other. */
export function downtimesAround(trails: StatusHistory, worst: Range | null, range: Range): Downtimes {
  const all = Object.keys(trails.members)
    .flatMap((member) => downtimesOf(trails, member))
    .toSorted((a, b) => a.fromMs - b.fromMs);
  if (worst === null) return { outage: [], alreadyDown: [], separate: [] };
  const isOld = ({ fromMs }: Downtime): boolean =>
    fromMs < Math.min(range.fromMs, worst.fromMs) - ALREADY_DOWN_MS;
  const groups: (Range & { downtimes: Downtime[] })[] = [];
  for (const downtime of all.filter((each) => !isOld(each))) {
    const last = groups.at(-1);
    if (last === undefined || downtime.fromMs > last.toMs) {
      groups.push({ fromMs: downtime.fromMs, toMs: downtime.toMs, downtimes: [downtime] });
    } else {
      last.toMs = Math.max(last.toMs, downtime.toMs);
      last.downtimes.push(downtime);
    }
  }
  const outage = groups.filter((group) => overlap(group, worst) > 0).flatMap(({ downtimes }) => downtimes);
  const old = all.filter((each) => isOld(each) && overlap(each, worst) > 0);
  const covered = new Set([...outage, ...old]);
  return {
    outage,
    alreadyDown: old.map(({ member }) => member),
    separate: all.filter((each) => !covered.has(each) && overlap(each, range) > 0),
  };
}

export const MEMBER_DOWN = 'member-down';

/** Uses the times of the incident's problems, so that the report agrees with the notifications. */
export function downtimesOfIncident(incident: Incident, trails: StatusHistory, endMs: number): Downtimes {
  const outage = incident.problems.flatMap(
    ({ cause, subject: { member }, startedAtMs, endedAtMs, witnessed, flaps }): Downtime[] => {
      if (cause !== MEMBER_DOWN || member === null) return [];
      const range = { fromMs: startedAtMs, toMs: endedAtMs ?? endMs };
      const recorded = downtimesOf(trails, member).find((each) => overlap(each, range) > 0);
      return [
        {
          ...range,
          member,
          ms: range.toMs - range.fromMs,
          began: witnessed,
          ended: endedAtMs !== null,
          firstSign: recorded?.firstSign ?? 'other',
          isFlapping: flaps !== undefined,
        },
      ];
    },
  );
  return { outage: outage.toSorted((a, b) => a.fromMs - b.fromMs), alreadyDown: [], separate: [] };
}
