/** Builds the status timeline of a time range from the stored status changes and data gaps. */

import { indexByTime } from '#core/domain/time-index.ts';
import { isUnrecordedGap } from '#core/domain/verdict/recording-gap.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { MemberRename, StatusSpan, StatusHistory } from '#core/wire/series.ts';
import { LEADER_LANE, VERDICT_LANE, memberOfLane } from '../facts.ts';
import type { Fact } from '../store.ts';
import { WatchFact } from '../stored/cluster.ts';
import { LeaderLane, MemberLane, VerdictLane } from '../stored/lanes.ts';
import { type UnreadableRow, readRow } from '../stored/read.ts';

type Range = { fromMs: number; toMs: number };

/**
 * Returns the data gaps described by the history records of kind `watch`. The last gap may have no end. An
 * unreadable record counts as a gap.
 */
export function dataGapsOf(facts: readonly Fact[], unreadable: UnreadableRow[]): DataGap[] {
  const gaps: DataGap[] = [];
  for (const fact of facts.filter(({ kind }) => kind === 'watch')) {
    const { fromMs } = fact;
    const last = gaps.at(-1);
    if (last?.toMs === null) last.toMs = fromMs;
    const watch = readRow(WatchFact, fact, unreadable) ?? { state: 'blind', cause: 'not-recorded' };
    if (watch.state === 'blind') gaps.push({ fromMs, toMs: null, cause: watch.cause });
  }
  return gaps;
}

type Interval = { fromMs: number };
/** The values of a lane are flat objects. */
const hasSameValue = (a: Record<string, unknown>, b: Record<string, unknown>): boolean =>
  [...Object.keys(a), ...Object.keys(b)].every((key) => key === 'fromMs' || a[key] === b[key]);

function mergeIntervals<T extends Interval>(intervals: readonly T[]): T[] {
  const list: T[] = [];
  for (const interval of intervals) {
    const last = list.at(-1);
    if (last === undefined || !hasSameValue(last, interval)) list.push(interval);
  }
  return list;
}

/**
 * Clips the intervals to the range and fills each data gap with `unknown`. After a gap, the earlier value
 * resumes unless a new interval has started.
 */
export function overlayGaps<T extends Interval>(
  intervals: readonly T[],
  gaps: readonly DataGap[],
  unknown: (fromMs: number) => T,
  { fromMs, toMs }: Range,
): T[] {
  const edges = new Set([fromMs, ...intervals.map((interval) => interval.fromMs)]);
  for (const gap of gaps) {
    edges.add(gap.fromMs);
    if (gap.toMs !== null) edges.add(gap.toMs);
  }
  const sorted = [...edges].filter((atMs) => atMs >= fromMs && atMs < toMs).toSorted((a, b) => a - b);
  const gapsIn = indexByTime(gaps, (gap) => gap);
  let next = 0;
  let current: T | undefined;
  const result = sorted.map((atMs): T => {
    for (let interval = intervals[next]; interval !== undefined && interval.fromMs <= atMs;) {
      current = interval;
      next += 1;
      interval = intervals[next];
    }
    const isInGap = gapsIn(atMs, atMs + 1).length > 0;
    return isInGap || current === undefined ? unknown(atMs) : { ...current, fromMs: atMs };
  });
  return mergeIntervals(result);
}

export type StatusHistoryInput = {
  /**
   * The history records of status changes (kind `lane`) and data gaps (kind `watch`). Those of one
   * name are sorted by time.
   */
  facts: readonly Fact[];
  /** Member renames, oldest first. */
  renamings: readonly MemberRename[];
  dataGaps: readonly DataGap[];
  firstMs: number | null;
  range: Range;
  nowMs: number;
  /** Collects the history records that fail to parse. Their intervals are shown as unknown. */
  unreadable: UnreadableRow[];
};

export function buildStatusHistory({
  facts,
  renamings,
  dataGaps,
  firstMs,
  range,
  nowMs,
  unreadable,
}: StatusHistoryInput): StatusHistory {
  const lanes = Map.groupBy(
    facts.filter(({ kind }) => kind === 'lane'),
    ({ name }) => name,
  );
  const members = new Map<string, StatusSpan[]>();
  for (const [name, list] of [...lanes].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    const member = memberOfLane(name);
    if (member !== null)
      members.set(
        member,
        list.map((fact) => spanOf(fact, unreadable)),
      );
  }
  for (const [atMs, simultaneous] of Map.groupBy(renamings, (each) => each.atMs))
    applyRenames(members, atMs, simultaneous);
  const unobserved = dataGaps.filter(isUnrecordedGap);
  // The time before the first record is also a gap.
  const gaps =
    firstMs === null
      ? unobserved
      : [{ fromMs: Number.NEGATIVE_INFINITY, toMs: firstMs, cause: 'not-running' as const }, ...unobserved];
  const withGaps = <T extends Interval>(intervals: readonly T[], unknown: (fromMs: number) => T): T[] =>
    overlayGaps(intervals, gaps, unknown, range);
  const unknownSpan = (fromMs: number): StatusSpan => ({ fromMs, status: null, ours: 'unknown' });
  const absent: StatusSpan = { fromMs: Number.NEGATIVE_INFINITY, status: null, ours: 'absent' };
  const laneOf = <T>(name: string, read: (fact: Fact) => T): T[] => (lanes.get(name) ?? []).map(read);
  return {
    nowMs,
    ...range,
    firstMs,
    members: Object.fromEntries(
      [...members].map(([name, spans]) => [name, withGaps([absent, ...spans], unknownSpan)]),
    ),
    ...(renamings.length > 0 && { renames: [...renamings] }),
    blind: dataGaps.map((gap) => ({ ...gap })),
    leaders: withGaps(
      laneOf(LEADER_LANE, (fact) => ({
        fromMs: fact.fromMs,
        ...(readRow(LeaderLane, fact, unreadable) ?? { member: null }),
      })),
      (fromMs): StatusHistory['leaders'][number] => ({ fromMs, member: null }),
    ),
    levels: withGaps(
      laneOf(VERDICT_LANE, (fact) => ({
        fromMs: fact.fromMs,
        ...(readRow(VerdictLane, fact, unreadable) ?? { level: 'unknown' }),
      })),
      (fromMs): StatusHistory['levels'][number] => ({ fromMs, level: 'unknown' }),
    ),
  };
}

function spanOf(fact: Fact, unreadable: UnreadableRow[]): StatusSpan {
  const { fromMs } = fact;
  if (fact.value === null) return { fromMs, status: null, ours: 'absent' };
  return { fromMs, ...(readRow(MemberLane, fact, unreadable) ?? { status: null, ours: 'unknown' }) };
}

/**
 * Moves a renamed member's history to its new name. The timeline row of the old name is removed unless
 * another member uses that name later. Simultaneous renames may swap names.
 */
function applyRenames(
  members: Map<string, StatusSpan[]>,
  atMs: number,
  renamings: readonly MemberRename[],
): void {
  const original = new Map(members);
  const isBefore = ({ fromMs }: StatusSpan): boolean => fromMs < atMs;
  const since = (name: string): StatusSpan[] => (original.get(name) ?? []).filter((span) => !isBefore(span));
  const moved = renamings.filter(({ before, after }) => original.has(before) && original.has(after));
  for (const { before } of moved) {
    if (since(before).some(({ ours: probe }) => probe !== 'absent')) members.set(before, since(before));
    else members.delete(before);
  }
  for (const { before, after } of moved)
    members.set(after, [...(original.get(before) ?? []).filter(isBefore), ...since(after)]);
}
