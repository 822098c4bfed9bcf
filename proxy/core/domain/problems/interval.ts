/** Reads recorded problems as intervals of time, for summaries, reports and the timeline. */
import type { ProblemRecord } from '../../wire/problem.ts';
import { formatPreciseDuration } from '../text/duration.ts';
import { clauseOf, predicateOf } from './describe.ts';
import { atWorst } from './record.ts';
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

/** Whether the problem was already over when it was recorded. It can lie in a data gap. */
export const isRetrospective = ({ code }: ProblemRecord): boolean => 'detectPast' in KINDS[code];

/** Whether the problem belongs in an incident, as opposed to planned work or a mere notice. */
const isAdverse = ({ code, level, planned }: ProblemRecord): boolean =>
  !planned && (level !== 'notice' || KINDS[code].notifies === 'all');

/** Whether the problem can open an incident. Any other adverse problem only prolongs that of its cause. */
export function isFault(problem: ProblemRecord): boolean {
  const { notifies } = KINDS[problem.code];
  return (
    isAdverse(problem) && (notifies === 'uncaused' ? problem.causedBy === undefined : notifies !== 'none')
  );
}

export const isConsequence = (problem: ProblemRecord): boolean =>
  problem.causedBy !== undefined && isAdverse(problem) && !isFault(problem);

/** Reports also cover the instances that are not watched, whose problems are notices. */
export const isReported = (problem: ProblemRecord): boolean =>
  isFault(problem) || (problem.subject.kind === 'instance' && !problem.planned);

/** Returns a clause such as `node-2 was offline` or `Instance db was stopped on node-2`. */
export function pastClause(problem: ProblemRecord): string {
  const { subject } = problem;
  const predicate = predicateOf(problem, 'past');
  const namesMember = subject.kind === 'member' || problem.params.causeMember === subject.member;
  if (namesMember || subject.member === null) return clauseOf([problem], predicate);
  return `${clauseOf([{ ...problem, subject: { ...subject, member: null } }], predicate)} on ${subject.member}`;
}

/** Returns the time up to which the problem is known to have lasted. */
export const knownUntil = ({ end, lastPresentAtMs = Infinity }: Timed, nowMs: number): number =>
  Math.min(nowMs, end === undefined ? lastPresentAtMs : (end.afterMs ?? end.atMs));

export const knownDuration = (problem: Timed, nowMs: number): number =>
  Math.max(0, knownUntil(problem, nowMs) - problem.since.atMs);

/** Formats the duration, as a bound unless both the start and the end were observed. */
export function formatLength(problem: Timed, nowMs: number): string {
  const { since, end } = problem;
  const known = formatPreciseDuration(knownDuration(problem, nowMs));
  const isBrief = knownDuration(problem, nowMs) < 1000;
  if (!since.witnessed || end === undefined) return isBrief ? 'an unknown time' : `at least ${known}`;
  if (end.afterMs === undefined) return known;
  return `${isBrief ? '' : `at least ${known} and `}at most ${formatPreciseDuration(end.atMs - since.atMs)}`;
}
