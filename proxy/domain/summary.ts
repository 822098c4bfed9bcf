/** Summarizes a time range in a few lines: outages, leader changes and actions. */
import type { Change, RecordedChange } from '../wire/change.ts';
import type { Note } from '../wire/history.ts';
import type { Occurrence } from '../wire/occurrence.ts';
import type { ProblemPeriod } from '../wire/problem-period.ts';
import type { SummaryEntry } from '../wire/review.ts';
import type { StatusHistory } from '../wire/series.ts';
import { foldMoveOccurrences } from './instance-events.ts';
import { problemPeriods } from './problem-periods.ts';
import { changeLines, evacuationLines, membershipLines, restartLines } from './summary/change-lines.ts';
import type { EventCount } from './summary/event-counts.ts';
import { actionLines, eventLines, noteLines } from './summary/event-lines.ts';
import { asMinor, rankOutages } from './summary/rank.ts';
import { dataGapLines, leaderLines, levelLines, memberLines, problemLines } from './summary/status-lines.ts';

/** The history to summarize. Items outside the range are ignored. */
export type RangeHistory = {
  trails: StatusHistory;
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  notes: readonly Note[];
  /** The starts of problems that were already open before `changes` begins, if known. */
  openProblems?: readonly Change[];
  /** Counts of the events in the range that `occurrences` omits because there are too many. */
  unlisted?: readonly EventCount[];
};

/** Returns the pool, network and instance problems that overlap the range, oldest first. */
export const problemsIn = (
  { changes, openProblems = [] }: Pick<RangeHistory, 'changes' | 'openProblems'>,
  fromMs: number,
  toMs: number,
): ProblemPeriod[] => problemPeriods([...openProblems, ...changes], fromMs, toMs);

/**
 * Returns the summary lines, most important first. An empty list means that the time range has complete
 * history and no events.
 */
export function summarize(history: RangeHistory, fromMs: number, toMs: number): SummaryEntry[] {
  const { trails, changes, occurrences, notes, unlisted = [] } = history;
  const within = <T extends { atMs: number }>(items: readonly T[]): T[] =>
    items.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
  const changed = within(changes).toSorted((a, b) => a.atMs - b.atMs || a.id - b.id);
  const occurred = within(foldMoveOccurrences(occurrences));
  const members = memberLines(trails, fromMs, toMs);
  const levels = levelLines(trails, changes, fromMs, toMs);
  const events = eventLines(occurred, unlisted);
  const problems = problemLines(problemsIn(history, fromMs, toMs), fromMs, Math.min(toMs, trails.nowMs));
  return [
    ...levels.critical,
    ...rankOutages([
      ...members.offline,
      ...members.wrong,
      ...members.silent,
      ...members.other,
      ...problems.filter(({ kind }) => kind === 'unavailable'),
    ]),
    ...problems.filter(({ kind }) => kind !== 'unavailable'),
    ...events.severeWarnings,
    ...events.failures,
    ...dataGapLines(trails, fromMs, toMs),
    ...levels.unknown,
    ...levels.degraded,
    ...leaderLines(trails, changed, fromMs, toMs),
    ...members.evacuated,
    ...actionLines(occurred),
    ...restartLines(changed),
    ...membershipLines(changed),
    ...asMinor([
      ...evacuationLines(changed),
      ...events.moves,
      ...changeLines(changed),
      ...events.operations,
      ...events.warnings,
      ...events.other,
      ...noteLines(notes, fromMs, toMs),
    ]),
  ];
}
