/** Summarizes a time range in a few lines: outages, leader changes and actions. */

import type { RecordedChange } from '../../wire/change.ts';
import type { Note } from '../../wire/history.ts';
import type { Occurrence } from '../../wire/occurrence.ts';
import type { ProblemPeriod } from '../../wire/problem-period.ts';
import type { SummaryEntry } from '../../wire/review.ts';
import type { StatusHistory } from '../../wire/series.ts';
import { foldMoveOccurrences } from '../instances/instance-events.ts';
import { problemsWithin } from '../problems/interval.ts';
import { changeLines, evacuationLines, membershipLines, restartLines } from './change-lines.ts';
import type { EventCount } from './event-counts.ts';
import { actionLines, eventLines, noteLines } from './event-lines.ts';
import { periodsOf, problemLines } from './problem-lines.ts';
import { asMinor } from './rank.ts';
import { dataGapLines, leaderLines } from './status-lines.ts';

/** The history to summarize. Items outside the range are ignored. */
export type RangeHistory = {
  statusHistory: StatusHistory;
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  notes: readonly Note[];
  /** Counts of the events in the range that `occurrences` omits because there are too many. */
  unlisted?: readonly EventCount[];
};

/** Returns the pool, network and instance problems that overlap the range, oldest first. */
export const problemsIn = (
  { statusHistory, changes }: RangeHistory,
  fromMs: number,
  toMs: number,
): ProblemPeriod[] => [...periodsOf(problemsWithin(statusHistory, fromMs, toMs), changes, toMs).values()];

/**
 * Returns the summary lines, most important first. An empty list means that the time range has complete
 * history and no events.
 */
export function summarize(history: RangeHistory, fromMs: number, toMs: number): SummaryEntry[] {
  const { statusHistory, changes, occurrences, notes, unlisted = [] } = history;
  const within = <T extends { atMs: number }>(items: readonly T[]): T[] =>
    items.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
  const changed = within(changes).toSorted((a, b) => a.atMs - b.atMs || a.id - b.id);
  const occurred = within(foldMoveOccurrences(occurrences));
  const events = eventLines(occurred, unlisted);
  const problems = problemLines(
    problemsWithin(statusHistory, fromMs, toMs),
    changes,
    fromMs,
    Math.min(toMs, statusHistory.nowMs),
  );
  return [
    ...problems('critical'),
    ...problems('outages'),
    ...problems('instances'),
    ...events.severeWarnings,
    ...events.failures,
    ...dataGapLines(statusHistory, fromMs, toMs),
    ...leaderLines(statusHistory, changed, fromMs, toMs),
    ...problems('planned'),
    ...actionLines(occurred),
    ...restartLines(changed),
    ...membershipLines(changed),
    ...asMinor([
      ...problems('minor'),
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
