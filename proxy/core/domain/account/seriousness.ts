/** Ranks the problems of an incident. */

import type { Problem, Severity } from '#core/wire/incident.ts';
import { DATABASE_KEY, LEVEL_RANK, UNREACHABLE_KEY, isMemberOutage } from '../problems/record.ts';

type Ranked = Pick<Problem, 'key' | 'subject' | 'severity' | 'causedBy'>;

export const isClusterOutage = ({ key }: Ranked): boolean => key === DATABASE_KEY || key === UNREACHABLE_KEY;

/** Whether no server responds. For a standalone server, that is a problem of its only member. */
export const isTotalOutage = (problem: Ranked): boolean =>
  problem.key === UNREACHABLE_KEY || (isMemberOutage(problem) && problem.severity === 'unknown');

const weightOf = (problem: Ranked): number =>
  isClusterOutage(problem) ? 3 : isMemberOutage(problem) ? 2 : Number(problem.causedBy === undefined);

/** A member that was not probed makes the status Unknown, but matters less than any fault that was seen. */
const rankOf = (problem: Ranked): number =>
  problem.severity === 'unknown' && problem.subject.kind === 'member' && !isMemberOutage(problem)
    ? LEVEL_RANK.notice
    : LEVEL_RANK[problem.severity];

/** Sorts the most serious problem first, and a cause before its consequences. */
export const compareSeriousness = (a: Ranked, b: Ranked): number =>
  rankOf(b) - rankOf(a) || weightOf(b) - weightOf(a);

export const worstSeverity = (items: readonly { severity: Severity }[]): Severity =>
  items.reduce<Severity>(
    (worst, { severity }) => (LEVEL_RANK[severity] > LEVEL_RANK[worst] ? severity : worst),
    'degraded',
  );
