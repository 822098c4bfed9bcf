/** Keys and predicates of recorded problems. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Level } from '#core/wire/verdict.ts';
import { countOf } from '../instances/instance-lists.ts';
import { MINUTE_MS } from '../time.ts';

export const DATABASE_KEY = 'cluster/database';
export const UNREACHABLE_KEY = 'cluster/unreachable';
export const UPGRADE_KEY = 'cluster/upgrade';
export const NOTICE_PREFIX = 'notice/';
export const memberDownKey = (name: string | null): string => `member-down/${name}`;

export const isMemberOutage = ({ key, subject }: Pick<ProblemRecord, 'key' | 'subject'>): boolean =>
  key === memberDownKey(subject.member);

/** A state that lasts this long is stable. An ended problem stays in the snapshot for this time. */
export const STABLE_MS = 10 * MINUTE_MS;

/** Severity of each level, for sorting worst first. */
export const LEVEL_RANK: Readonly<Record<Level | 'notice', number>> = {
  critical: 3,
  unknown: 2,
  degraded: 1,
  notice: 0,
  ok: 0,
};

export const isOpenProblem = ({ end }: ProblemRecord): boolean => end === undefined;

type Counted = Pick<ProblemRecord, 'params'>;

/** Whether a workload has a pending instance that was seen down. The state of the others is unknown. */
export const hasInstanceDown = (workload: Counted): boolean =>
  countOf(workload, 'pending') > countOf(workload, 'unknown');

export const isUnknownWorkload = (problem: Counted & { code: string }): boolean =>
  problem.code === 'workload-down' && !hasInstanceDown(problem);

type Recorded = { problems?: readonly ProblemRecord[] | undefined };

export const openWithKey = (key: string, { problems }: Recorded): ProblemRecord | undefined =>
  problems?.find((each) => each.key === key && isOpenProblem(each));

export const openWithCode = (code: ProblemRecord['code'], { problems = [] }: Recorded): ProblemRecord[] =>
  problems.filter((each) => each.code === code && isOpenProblem(each));

/** The final parameters of a problem whose evidence turned out to prove nothing. History omits it. */
export const WITHDRAWN: ProblemRecord['params'] = { isWithdrawn: true };
export const isWithdrawn = ({ params }: ProblemRecord): boolean => params.isWithdrawn === true;

/** Marks a recovery that the next moments can overturn, so that it is not announced yet. */
export const withDoubt = (
  { isInDoubt: _before, ...params }: ProblemRecord['params'],
  isInDoubt: boolean,
): ProblemRecord['params'] => (isInDoubt ? { ...params, isInDoubt } : params);

type Recurring = Pick<ProblemRecord, 'key' | 'subject' | 'code' | 'params'>;

const UNFINISHED_WORK: ReadonlySet<ProblemRecord['code']> = new Set([
  'evacuation-incomplete',
  'maintenance-failed',
  'evacuated-at-shutdown',
  'evacuated-too-long',
]);

/**
 * Whether the problem keeps returning by itself, unlike work that an operator retries. Two occurrences would be too
 * few, because a failure followed by a restart causes two.
 */
export const keepsRecurring = (
  { code, params: { cause } }: Pick<Recurring, 'code' | 'params'>,
  recurrences: number,
): boolean => recurrences >= 2 && !UNFINISHED_WORK.has(code) && cause !== 'evacuate' && cause !== 'restore';

export const isFlapping = (record: ProblemRecord): boolean =>
  keepsRecurring(record, record.earlierStarts?.length ?? 0);

const OUTAGES: ReadonlySet<ProblemRecord['code']> = new Set([
  'unreachable',
  'instance-stopped',
  'instance-not-restarted',
  'instance-error',
  'pool-unavailable',
  'network-unavailable',
  'check-failing',
]);

/** Every problem that keeps recurring is damped, but texts reserve the word for outages of a subject that exists. */
export const isCalledFlapping = (problem: Recurring & { state: string }): boolean =>
  problem.state !== 'removed' &&
  problem.params.isUnlisted !== true &&
  (isMemberOutage(problem) || problem.key === DATABASE_KEY || OUTAGES.has(problem.code));

/** Returns the problem in its most serious phase, which names it in incidents and reports. */
export const atWorst = <T extends Pick<ProblemRecord, 'worst'>>(problem: T): T =>
  problem.worst ? { ...problem, ...problem.worst } : problem;

/** Marks an open problem as not observed after `atMs`. */
export const asUnobserved = (problem: ProblemRecord, atMs: number): ProblemRecord =>
  isOpenProblem(problem)
    ? {
        ...problem,
        state: 'unobserved',
        awaitsEvidence: true,
        lastPresentAtMs: problem.lastPresentAtMs ?? atMs,
      }
    : problem;

export const occurrenceId = ({ key, seenAtMs }: ProblemRecord): string => `${key} ${seenAtMs}`;

/** Returns the last version of each problem, in its most serious phase. List the newer source last. */
export const latestProblems = ({ problems = [] }: Recorded): ProblemRecord[] =>
  [...new Map(problems.map((each) => [occurrenceId(each), each])).values()]
    .filter((each) => !isWithdrawn(each))
    .map(atWorst);

export type Timed = Pick<ProblemRecord, 'since' | 'end' | 'lastPresentAtMs'>;

export const endOf = ({ end }: Timed): number => end?.atMs ?? Infinity;

/** Returns the time up to which the problem is known to have lasted. */
export const knownUntil = ({ end, lastPresentAtMs = Infinity }: Timed, nowMs: number): number =>
  Math.min(nowMs, end === undefined ? lastPresentAtMs : (end.afterMs ?? end.atMs));

/** Whether the problem was already over when it was recorded. It can lie in a data gap. */
export const isRetrospective = ({ code }: Pick<ProblemRecord, 'code'>): boolean =>
  code === 'rebooted' || code === 'cluster-down';
