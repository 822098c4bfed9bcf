/** Keys and predicates of recorded problems. */
import type { ProblemRecord } from '../../wire/problem.ts';
import type { Level } from '../../wire/verdict.ts';
import { MINUTE_MS } from '../time.ts';

export const DATABASE_KEY = 'cluster/database';
export const UNREACHABLE_KEY = 'cluster/unreachable';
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

/** The final parameters of a problem whose evidence turned out to prove nothing. History omits it. */
export const WITHDRAWN: ProblemRecord['params'] = { isWithdrawn: true };
export const isWithdrawn = ({ params }: ProblemRecord): boolean => params.isWithdrawn === true;

/** Two occurrences would be too few, because a failure followed by a restart causes two. */
export const isFlapping = ({ earlierStarts = [] }: ProblemRecord): boolean => earlierStarts.length >= 2;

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
