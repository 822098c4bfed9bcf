/** Finds the instances that were lost, because their member was removed during its outage. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import { countOf } from '../instances/instance-lists.ts';
import { isMemberOutage } from '../problems/record.ts';
import { spanOf } from '../summary/incident-span.ts';
import { tally } from './instance-groups.ts';

export const isRemoval = (problem: AccountProblem): boolean =>
  isMemberOutage(problem) && problem.state === 'removed';

const removedWith = ({ subject }: AccountProblem, groups: readonly InstanceGroup[]): InstanceGroup[] =>
  groups.filter(({ state, member }) => state === 'removed' && member === subject.member);

/** `outages` omits the members that were empty. An instance whose member has stayed was deleted, not lost. */
export function lossesOf({ ended, instances }: Account): {
  outages: AccountProblem[];
  groups: InstanceGroup[];
} {
  const outages = ended.filter((each) => isRemoval(each) && removedWith(each, instances).length > 0);
  return {
    outages,
    groups: instances.filter((group) => outages.some((each) => removedWith(each, [group]).length > 0)),
  };
}

/** A workload lists only the instances that had to come back. The removal drops the member's others too. */
export const groupsOfUnlisted = (
  problems: readonly AccountProblem[],
  known: readonly InstanceGroup[],
): InstanceGroup[] =>
  problems.filter(isRemoval).flatMap((problem): InstanceGroup[] => {
    const { member } = problem.subject;
    const count = countOf(problem, 'lost') - tally(removedWith(problem, known)).total;
    const isUndecided = known.some((each) => each.member === member && each.endedAtMs === null);
    return count <= 0 || isUndecided
      ? []
      : [{ state: 'removed', member, instances: [], count, ...spanOf(problem) }];
  });
