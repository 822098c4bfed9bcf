/** Assigns problems to the outage or the member's disruption that explains them. */

import type { ProblemRecord } from '../../wire/problem.ts';
import { isInstanceOutage } from '../account/instance-groups.ts';
import { needsRestore } from '../account/next-step.ts';
import { listsInstances } from '../account/recorded.ts';
import { textParam } from '../problems/kind.ts';
import { DATABASE_KEY, UNREACHABLE_KEY, isOpenProblem, memberDownKey } from '../problems/record.ts';

/** Members that are down at the same time usually share a cause, so they share an item. */
const OUTAGE = 'outage';

/** Returns the member whose disruption the problem is a part of. */
function disruptedMember(problem: ProblemRecord): string | null {
  const { key, subject } = problem;
  if (isInstanceOutage(problem)) return textParam(problem, 'causeMember') || null;
  const isOwn = key === memberDownKey(subject.member) || needsRestore(problem) || listsInstances(problem);
  return isOwn || problem.code === 'evacuation-incomplete' ? subject.member : null;
}

/** Returns a function that names the cause of a problem, or returns null if the problem stands alone. */
export function causesOf(records: readonly ProblemRecord[]): (problem: ProblemRecord) => string | null {
  const byKey = new Map(records.map((each) => [each.key, each]));
  const isDown = (member: string): boolean => {
    const outage = byKey.get(memberDownKey(member));
    return outage !== undefined && isOpenProblem(outage) && !outage.planned;
  };
  const ownCauseOf = (problem: ProblemRecord): string | null => {
    if (problem.planned) return null;
    if (problem.key === DATABASE_KEY || problem.key === UNREACHABLE_KEY) return OUTAGE;
    const member = disruptedMember(problem);
    return member === null ? null : isDown(member) ? OUTAGE : `member/${member}`;
  };
  return (problem) => {
    const parent = byKey.get(problem.causedBy ?? '');
    return ownCauseOf(problem) ?? (parent && isOpenProblem(parent) ? ownCauseOf(parent) : null);
  };
}
