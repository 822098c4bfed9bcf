/** Summary lines for states that last: member and cluster status, problems, data gaps and the leader. */
import type { RecordedChange } from '../../wire/change.ts';
import { DATA_GAP_LABELS } from '../../wire/history-point.ts';
import type { ProblemPeriod } from '../../wire/problem-period.ts';
import type { SummaryEntry, SummaryLineKind } from '../../wire/review.ts';
import type { StatusHistory } from '../../wire/series.ts';
import { formatPreciseDuration } from '../duration.ts';
import { type TimeInterval, intervalsOf, unrecordedIn } from '../intervals.ts';
import { criticalHeadline, createSentenceLookup } from '../level-sentences.ts';
import { shapeOf } from '../member-status.ts';
import { durationWithin } from '../problem-periods.ts';
import { isUnrecordedGap } from '../recording-gap.ts';
import { formatNameList, times, uniqueOf } from './phrases.ts';

/** How often a state occurred, its total duration, and whether it lasted until the end of the range. */
type StateTotal = { count: number; ms: number; lasts: boolean };

/**
 * Totals the intervals by key. A state that is the same before and after a data gap counts as one occurrence.
 */
function totalsByKey<T>(
  intervals: readonly TimeInterval<T>[],
  keyOf: (value: T) => string | null,
): Map<string, StateTotal> {
  const runs = new Map<string, StateTotal>();
  let lastKey: string | null = null;
  for (const { fromMs, toMs, value } of intervals) {
    const key = value === null ? null : keyOf(value);
    for (const run of runs.values()) run.lasts = false;
    if (key === null) continue;
    const run = runs.get(key) ?? { count: 0, ms: 0, lasts: false };
    runs.set(key, {
      count: run.count + (key === lastKey ? 0 : 1),
      ms: run.ms + (toMs - fromMs),
      lasts: true,
    });
    lastKey = key;
  }
  return runs;
}

const ONGOING_SUFFIX = ', ongoing at the end';
const formatTotal = ({ count, ms, lasts }: StateTotal): string =>
  `${times(count)}, ${formatPreciseDuration(ms)}${lasts ? ONGOING_SUFFIX : ''}`;

const longestFirst = (lines: readonly SummaryEntry[]): SummaryEntry[] =>
  lines.toSorted((a, b) => (b.ms ?? 0) - (a.ms ?? 0));

type MemberLines = Record<'offline' | 'evacuated' | 'other' | 'silent' | 'wrong', SummaryEntry[]>;

export function memberLines(trails: StatusHistory, fromMs: number, toMs: number): MemberLines {
  const lines: MemberLines = { offline: [], evacuated: [], other: [], silent: [], wrong: [] };
  for (const [member, spans] of Object.entries(trails.members)) {
    const intervals = intervalsOf(spans, trails, fromMs, toMs);
    const line = (kind: SummaryLineKind, label: string, run: StateTotal): SummaryEntry => ({
      kind,
      text: `${label} ${formatTotal(run)}`,
      members: [member],
      count: run.count,
      ms: run.ms,
    });
    for (const [status, run] of totalsByKey(intervals, (span) => span.status)) {
      const shape = shapeOf(status);
      if (shape === 'online') continue;
      const into = shape === 'offline' || shape === 'evacuated' ? lines[shape] : lines.other;
      const kind = shape === 'offline' || shape === 'evacuated' ? shape : 'status';
      into.push(line(kind, `${member} ${status.toLowerCase()}`, run));
    }
    const probeTotals = totalsByKey(intervals, ({ ours }) =>
      ours === 'pending' || ours === 'unknown' ? null : ours,
    );
    const silent = probeTotals.get('silent');
    const wrong = probeTotals.get('wrong');
    if (silent !== undefined) lines.silent.push(line('silent', `${member} unreachable`, silent));
    if (wrong !== undefined) lines.wrong.push(line('wrong', `unexpected response from ${member}`, wrong));
  }
  return {
    offline: longestFirst(lines.offline),
    evacuated: longestFirst(lines.evacuated),
    other: longestFirst(lines.other),
    silent: longestFirst(lines.silent),
    wrong: longestFirst(lines.wrong),
  };
}

/** Returns one line for each subject and kind of problem, pools and networks first. */
export function problemLines(
  periods: readonly ProblemPeriod[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const lines = [...Map.groupBy(periods, ({ text }) => text).values()].flatMap((group): SummaryEntry[] => {
    const [first, last] = [group[0], group.at(-1)];
    if (first === undefined || last === undefined) return [];
    const { kind, text, member } = first;
    const ms = group.reduce((sum, period) => sum + durationWithin(period, fromMs, toMs), 0);
    const total = formatTotal({ count: group.length, ms, lasts: last.toMs === null });
    const detail = last.detail === null ? '' : ` (${last.detail.replace(/\.$/, '')})`;
    return [
      {
        kind: kind === 'instance' ? 'instance-problem' : 'unavailable',
        text: `${text.charAt(0).toLowerCase()}${text.slice(1)} ${total}${detail}`,
        members: uniqueOf([member]),
        count: group.length,
        ms,
        period: { ...first, toMs: last.toMs },
      },
    ];
  });
  return (['unavailable', 'instance-problem'] as const).flatMap((wanted) =>
    longestFirst(lines.filter(({ kind }) => kind === wanted)),
  );
}

/** Shorter periods are omitted, because the state is always briefly unknown after the proxy starts. */
const MIN_REPORTED_MS = 1000;

export function levelLines(
  trails: StatusHistory,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): Record<'critical' | 'degraded' | 'unknown', SummaryEntry[]> {
  const intervals = intervalsOf(trails.levels, trails, fromMs, toMs);
  const runs = totalsByKey(intervals, ({ level }) => level);
  const of = (level: 'degraded' | 'unknown'): SummaryEntry[] => {
    const run = runs.get(level);
    if (run === undefined || (level === 'unknown' && run.ms < MIN_REPORTED_MS)) return [];
    const text = `cluster ${level} ${formatTotal(run)}`;
    return [{ kind: level, text, members: [], count: run.count, ms: run.ms }];
  };
  return {
    critical: criticalLines(intervals, trails, changes, fromMs, toMs),
    degraded: of('degraded'),
    unknown: of('unknown'),
  };
}

type LevelInterval = TimeInterval<StatusHistory['levels'][number]>;

/**
 * Returns one summary line for each cause of a critical state, naming the members that were unreachable at
 * the time.
 */
function criticalLines(
  intervals: readonly LevelInterval[],
  trails: StatusHistory,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const sentenceAt = createSentenceLookup(trails, changes);
  const reasonAt = (atMs: number): string => criticalHeadline(sentenceAt(atMs, 'critical'));
  const runs = totalsByKey(intervals, (span) => (span.level === 'critical' ? reasonAt(span.fromMs) : null));
  return [...runs].map(([reason, run]) => {
    const during = intervals.filter(
      ({ value }) => value?.level === 'critical' && reasonAt(value.fromMs) === reason,
    );
    const silent = Object.entries(trails.members).flatMap(([member, spans]) => {
      const isSilent = intervalsOf(spans, trails, fromMs, toMs).some(
        (own) =>
          own.value?.ours === 'silent' &&
          during.some((each) => own.fromMs < each.toMs && own.toMs > each.fromMs),
      );
      return isSilent ? [member] : [];
    });
    const who = silent.length === 0 ? '' : `; ${formatNameList(silent)} unreachable`;
    const often = run.count === 1 ? '' : `${times(run.count)}, `;
    const text = `${reason} ${often}for ${formatPreciseDuration(run.ms)}${run.lasts ? ONGOING_SUFFIX : ''}${who}`;
    return { kind: 'critical', text, members: silent, count: run.count, ms: run.ms };
  });
}

export function dataGapLines(trails: StatusHistory, fromMs: number, toMs: number): SummaryEntry[] {
  const { firstMs, blind } = trails;
  const gaps = unrecordedIn(trails, fromMs, toMs);
  const ms = gaps.reduce((sum, gap) => sum + gap.toMs - gap.fromMs, 0);
  const endMs = Math.min(toMs, trails.nowMs);
  const beforeMs = Math.max(0, Math.min(firstMs ?? Infinity, endMs) - fromMs);
  const lines: SummaryEntry[] = [];
  const startMs = Math.max(fromMs, firstMs ?? Infinity);
  const touched = blind
    .filter(isUnrecordedGap)
    .filter((gap) => gap.fromMs < endMs && (gap.toMs ?? Infinity) > startMs);
  if (ms > beforeMs && touched.length > 0) {
    const causes = uniqueOf(touched.map(({ cause }) => DATA_GAP_LABELS[cause])).join('; ');
    const text = `no data for ${formatPreciseDuration(ms - beforeMs)}: ${causes}`;
    lines.push({ kind: 'blind', text, members: [], count: touched.length, ms: ms - beforeMs });
  }
  if (beforeMs >= MIN_REPORTED_MS) {
    const text = `no data for ${formatPreciseDuration(beforeMs)}: recording had not started`;
    lines.push({ kind: 'unrecorded', text, members: [], count: 1, ms: beforeMs });
  }
  return lines;
}

/** Summarizes leader changes. Renaming the current leader does not count as one. */
export function leaderLines(
  trails: StatusHistory,
  changes: readonly RecordedChange[],
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const renamed = new Set(
    changes.flatMap(({ kind, before, after }) =>
      kind === 'member-renamed' ? [JSON.stringify([before, after])] : [],
    ),
  );
  const leaders = intervalsOf(trails.leaders, trails, fromMs, toMs)
    .flatMap(({ value }) => value?.member ?? [])
    .filter((name, index, all) => name !== all[index - 1]);
  const moves = leaders.slice(1).flatMap((to, index) => {
    const from = leaders[index];
    return from === undefined || renamed.has(JSON.stringify([from, to])) ? [] : [{ from, to }];
  });
  const [first, last] = [moves[0], moves.at(-1)];
  if (first === undefined || last === undefined) return [];
  const text =
    first.from === last.to
      ? `leader changed ${times(moves.length)}, back to ${last.to}`
      : `leader changed ${times(moves.length)}, from ${first.from} to ${last.to}`;
  const members = uniqueOf(moves.flatMap(({ from, to }) => [from, to]));
  return [{ kind: 'leader', text, members, count: moves.length, ms: null }];
}
