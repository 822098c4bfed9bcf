/** Reads recorded problems as intervals of time, for summaries, reports and the timeline. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import { ROUTINE_ELECTION_MS } from '../server-timings.ts';
import {
  type Length,
  formatBounds,
  formatSpan,
  lengthWithin,
  spanBetween,
} from '../summary/incident-span.ts';
import { type TimeIndex, indexByTime } from '../time-index.ts';
import { clauseOf, predicateOf } from './describe.ts';
import { type Timed, atWorst, endOf, knownUntil } from './record.ts';
import { KINDS } from './registry.ts';

export const byStart = (a: Timed, b: Timed): number => a.since.atMs - b.since.atMs;

export const overlaps = (problem: Timed, fromMs: number, toMs: number): boolean =>
  problem.since.atMs < toMs && endOf(problem) > fromMs;

export const indexProblems = <T extends Timed>(problems: readonly T[]): TimeIndex<T> =>
  indexByTime(problems, (each) => ({ fromMs: each.since.atMs, toMs: endOf(each) }));

/** The returned function finds the records with a key that overlap a problem. */
export function indexByKey(
  records: readonly ProblemRecord[],
): (key: string, during: Timed) => ProblemRecord[] {
  const byKey = Map.groupBy(records, ({ key }) => key);
  // Most callers ask for only a few of the keys.
  const indexes = new Map<string, TimeIndex<ProblemRecord>>();
  return (key, during) => {
    const index = indexes.get(key) ?? indexProblems(byKey.get(key) ?? []);
    indexes.set(key, index);
    return index(during.since.atMs, endOf(during));
  };
}

/** Returns the problems that overlap the range, each in its most serious phase. */
export const problemsWithin = (
  { problems = [] }: { problems?: readonly ProblemRecord[] },
  fromMs: number,
  toMs: number,
): ProblemRecord[] => problems.filter((each) => overlaps(each, fromMs, toMs)).map(atWorst);

/** Whether the problem belongs in an incident, as opposed to planned work or a mere notice. */
const isAdverse = ({ code, level, planned }: ProblemRecord): boolean =>
  !planned && (level !== 'notice' || KINDS[code].notifies === 'all');

const wasRoutine = (problem: ProblemRecord): boolean =>
  problem.code === 'electing' && endOf(problem) - problem.since.atMs < ROUTINE_ELECTION_MS;

export type NoFaultReason = 'planned' | 'notice' | 'routine-election' | 'never-notified' | 'has-cause';

/** Returns null if the problem can open an incident. One with a cause only prolongs that of its cause. */
export function whyNoFault(problem: ProblemRecord): NoFaultReason | null {
  const { notifies } = KINDS[problem.code];
  if (!isAdverse(problem)) return problem.planned ? 'planned' : 'notice';
  if (wasRoutine(problem)) return 'routine-election';
  if (notifies === 'none') return 'never-notified';
  const needsNoCause = notifies === 'uncaused' || notifies === 'with-cause';
  return needsNoCause && problem.causedBy !== undefined ? 'has-cause' : null;
}

export const isFault = (problem: ProblemRecord): boolean => whyNoFault(problem) === null;

export const isConsequence = (problem: ProblemRecord): boolean =>
  problem.causedBy !== undefined && isAdverse(problem) && !isFault(problem);

/** Reports also cover the instances that are not watched, whose problems are notices. */
export const isReported = (problem: ProblemRecord): boolean =>
  isFault(problem) || (problem.subject.kind === 'instance' && !problem.planned);

/** Returns a clause such as `node-2 was offline` or `Instance db was stopped`. */
export const pastClause = (problem: ProblemRecord): string =>
  clauseOf([problem], predicateOf(problem, 'past'));

export const knownDuration = (problem: Timed, nowMs: number): number =>
  Math.max(0, knownUntil(problem, nowMs) - problem.since.atMs);

/** Formats the duration, as a range or a bound unless both the start and the end were observed. */
export function formatLength(problem: Timed, nowMs: number): string {
  const { since, end } = problem;
  return end === undefined
    ? formatBounds({ minMs: knownDuration(problem, nowMs), maxMs: null })
    : formatSpan(spanBetween(since, end));
}

/** `toMs` must not be in the future. */
export const problemLengthWithin = (problem: Timed, fromMs: number, toMs: number): Length =>
  lengthWithin(
    { ...spanBetween(problem.since, problem.end), endedAfterMs: knownUntil(problem, toMs) },
    fromMs,
    toMs,
  );
