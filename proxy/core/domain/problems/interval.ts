/** Reads recorded problems as intervals of time, for summaries, reports and the timeline. */
import type { ProblemRecord } from '../../wire/problem.ts';
import { formatBounds, formatSpan, spanBetween } from '../summary/incident-span.ts';
import { clauseOf, predicateOf } from './describe.ts';
import { atWorst, isWithdrawn } from './record.ts';
import { KINDS } from './registry.ts';
import { type TimeIndex, indexByTime } from '../time-index.ts';

export type Timed = Pick<ProblemRecord, 'since' | 'end' | 'lastPresentAtMs'>;

export const endOf = ({ end }: Timed): number => end?.atMs ?? Infinity;
export const byStart = (a: Timed, b: Timed): number => a.since.atMs - b.since.atMs;
export const occurrenceId = ({ key, seenAtMs }: ProblemRecord): string => `${key} ${seenAtMs}`;

export const overlaps = (problem: Timed, fromMs: number, toMs: number): boolean =>
  problem.since.atMs < toMs && endOf(problem) > fromMs;

export const indexProblems = <T extends Timed>(problems: readonly T[]): TimeIndex<T> =>
  indexByTime(problems, (each) => ({ fromMs: each.since.atMs, toMs: endOf(each) }));

/** The returned function finds the records with a key that overlap a problem. */
export function indexByKey(
  records: readonly ProblemRecord[],
): (key: string, during: Timed) => ProblemRecord[] {
  const byKey = Map.groupBy(records, ({ key }) => key);
  const indexes = new Map([...byKey].map(([key, own]) => [key, indexProblems(own)]));
  return (key, during) => indexes.get(key)?.(during.since.atMs, endOf(during)) ?? [];
}

/** Returns the problems that overlap the range, each in its most serious phase. */
export const problemsWithin = (
  { problems = [] }: { problems?: readonly ProblemRecord[] },
  fromMs: number,
  toMs: number,
): ProblemRecord[] => problems.filter((each) => overlaps(each, fromMs, toMs)).map(atWorst);

/** Returns the last version of each problem, in its most serious phase. List the newer source last. */
export const latestProblems = ({
  problems = [],
}: {
  problems?: readonly ProblemRecord[] | undefined;
}): ProblemRecord[] =>
  [...new Map(problems.map((each) => [occurrenceId(each), each])).values()]
    .filter((each) => !isWithdrawn(each))
    .map(atWorst);

/** Whether the problem was already over when it was recorded. It can lie in a data gap. */
export const isRetrospective = ({ code }: ProblemRecord): boolean => 'detectPast' in KINDS[code];

/** Whether the problem belongs in an incident, as opposed to planned work or a mere notice. */
const isAdverse = ({ code, level, planned }: ProblemRecord): boolean =>
  !planned && (level !== 'notice' || KINDS[code].notifies === 'all');

/** Most elections end within this time, and are then no more than a side effect in a report. */
const ROUTINE_ELECTION_MS = 15_000;

const wasRoutine = (problem: ProblemRecord): boolean =>
  problem.code === 'electing' && endOf(problem) - problem.since.atMs < ROUTINE_ELECTION_MS;

/** Whether the problem can open an incident. Any other adverse problem only prolongs that of its cause. */
export function isFault(problem: ProblemRecord): boolean {
  const { notifies } = KINDS[problem.code];
  const needsNoCause = notifies === 'uncaused' || notifies === 'with-cause';
  if (!isAdverse(problem) || wasRoutine(problem)) return false;
  return needsNoCause ? problem.causedBy === undefined : notifies !== 'none';
}

export const isConsequence = (problem: ProblemRecord): boolean =>
  problem.causedBy !== undefined && isAdverse(problem) && !isFault(problem);

/** Reports also cover the instances that are not watched, whose problems are notices. */
export const isReported = (problem: ProblemRecord): boolean =>
  isFault(problem) || (problem.subject.kind === 'instance' && !problem.planned);

/** Returns a clause such as `node-2 was offline` or `Instance db was stopped`. */
export const pastClause = (problem: ProblemRecord): string =>
  clauseOf([problem], predicateOf(problem, 'past'));

/** Returns the time up to which the problem is known to have lasted. */
export const knownUntil = ({ end, lastPresentAtMs = Infinity }: Timed, nowMs: number): number =>
  Math.min(nowMs, end === undefined ? lastPresentAtMs : (end.afterMs ?? end.atMs));

export const knownDuration = (problem: Timed, nowMs: number): number =>
  Math.max(0, knownUntil(problem, nowMs) - problem.since.atMs);

/** Formats the duration, as a range or a bound unless both the start and the end were observed. */
export function formatLength(problem: Timed, nowMs: number): string {
  const { since, end } = problem;
  return end === undefined
    ? formatBounds({ minMs: knownDuration(problem, nowMs), maxMs: null })
    : formatSpan(spanBetween(since, end));
}
