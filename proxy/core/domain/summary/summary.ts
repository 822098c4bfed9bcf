/** Summarizes a time range in a few lines: incidents, planned work, and then the rest. */

import type { RecordedChange } from '#core/wire/change.ts';
import type { Note } from '#core/wire/history.ts';
import type { IncidentSummary } from '#core/wire/incident.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { ProblemPeriod } from '#core/wire/problem-period.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { SummaryEntry } from '#core/wire/review.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import { foldMoveOccurrences } from '../instances/instance-events.ts';
import { problemsWithin } from '../problems/interval.ts';
import { endOf, occurrenceId } from '../problems/record.ts';
import { withoutRepeats } from '../problems/repeats.ts';
import { indexByTime } from '../time-index.ts';
import { changeLines, evacuationLines, membershipLines, restartLines } from './change-lines.ts';
import type { EventCount } from './event-counts.ts';
import { actionLines, eventLines, noteLines } from './event-lines.ts';
import { incidentLines } from './incident-lines.ts';
import { periodsOf, problemLines } from './problem-lines.ts';
import { asMinor } from './rank.ts';
import { dataGapLines, leaderLines } from './status-lines.ts';

/** The history to summarize. Items outside the range are ignored. */
export type RangeHistory = {
  statusHistory: StatusHistory;
  changes: readonly RecordedChange[];
  occurrences: readonly Occurrence[];
  notes: readonly Note[];
  incidents?: readonly IncidentSummary[] | undefined;
  /** Counts of the events in the range that `occurrences` omits, because they are routine or too many. */
  unlisted?: readonly EventCount[];
};

/** Returns the pool, network and instance problems that overlap the range, oldest first. */
export const problemsIn = (
  { statusHistory, changes }: RangeHistory,
  fromMs: number,
  toMs: number,
): ProblemPeriod[] => [...periodsOf(problemsWithin(statusHistory, fromMs, toMs), changes, toMs).values()];

const FAULTS = ['critical', 'outages', 'instances'] as const;

/** An incident stands for the `covered` problems. The `others` are planned, or were too short to open one. */
type Division = {
  incidents: IncidentSummary[];
  records: ProblemRecord[];
  covered: ProblemRecord[];
  others: ProblemRecord[];
};

function divideProblems(
  { statusHistory, incidents: all = [] }: RangeHistory,
  fromMs: number,
  toMs: number,
): Division {
  const incidents = all.filter((each) => each.startedAtMs < toMs && (each.endedAtMs ?? toMs) > fromMs);
  const incidentsIn = indexByTime(incidents, (each) => ({ fromMs: each.startedAtMs, toMs: each.endedAtMs }));
  // An incident that has been open for days must not hide what began in this range.
  const isCovered = (problem: ProblemRecord): boolean =>
    (!problem.planned || problem.code === 'restoring') &&
    incidentsIn(problem.since.atMs, endOf(problem)).some(
      ({ startedAtMs }) => startedAtMs >= fromMs || problem.since.atMs < fromMs,
    );
  const records = problemsWithin(statusHistory, fromMs, toMs);
  const { covered = [], others = [] } = Object.groupBy(withoutRepeats(records), (each) =>
    isCovered(each) ? 'covered' : 'others',
  );
  // A workload's record lasts from its detection, while the incident has the downtime of the instances.
  return { incidents, records, covered: covered.filter(({ code }) => code !== 'workload-down'), others };
}

/** The API has a line for every problem, also for those that the summary leaves out. */
export function summarizeAll(history: RangeHistory, fromMs: number, toMs: number): SummaryEntry[] {
  const { statusHistory, changes } = history;
  const division = divideProblems(history, fromMs, toMs);
  const listed = new Set([...division.covered, ...division.others].map(occurrenceId));
  const rest = division.records.filter((each) => !listed.has(occurrenceId(each)));
  const linesOf = problemLines(rest, changes, fromMs, Math.min(toMs, statusHistory.nowMs));
  return [
    ...summaryLines(history, division, fromMs, toMs),
    ...linesOf(...FAULTS, 'planned', 'minor').map((line): SummaryEntry => ({
      ...line,
      minor: true,
      redundant: true,
    })),
  ];
}

/**
 * Returns the summary lines, most important first. An empty list means that the time range has complete
 * history and no events.
 */
export function summarize(history: RangeHistory, fromMs: number, toMs: number): SummaryEntry[] {
  return summaryLines(history, divideProblems(history, fromMs, toMs), fromMs, toMs);
}

function summaryLines(
  history: RangeHistory,
  { incidents, records, covered, others }: Division,
  fromMs: number,
  toMs: number,
): SummaryEntry[] {
  const { statusHistory, changes, occurrences, notes, unlisted = [] } = history;
  const within = <T extends { atMs: number }>(items: readonly T[]): T[] =>
    items.filter(({ atMs }) => atMs >= fromMs && atMs < toMs);
  const changed = within(changes).toSorted((a, b) => a.atMs - b.atMs || a.id - b.id);
  const occurred = within(foldMoveOccurrences(occurrences));
  const events = eventLines(occurred, unlisted);
  const endMs = Math.min(toMs, statusHistory.nowMs);
  const problems = problemLines(others, changes, fromMs, endMs);
  return [
    ...incidentLines(incidents, records, fromMs, endMs),
    ...problems(...FAULTS, 'planned'),
    ...actionLines(occurred),
    ...dataGapLines(statusHistory, fromMs, toMs),
    ...asMinor([
      ...problemLines(covered, changes, fromMs, endMs)(...FAULTS, 'planned', 'minor'),
      ...events.severeWarnings,
      ...events.failures,
      ...leaderLines(statusHistory, changed, fromMs, toMs),
      ...restartLines(changed),
      ...membershipLines(changed),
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
