/** Counts the instances that were lost with a member, by which incidents are ranked first. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import { countOf } from '../instances/instance-lists.ts';
import { overlaps } from '../problems/interval.ts';
import { endOf, isMemberOutage } from '../problems/record.ts';

/** Returns each removal. Without a count of its own, that of the member's workload applies. */
export const lossesIn = (problems: readonly ProblemRecord[]): { atMs: number; count: number }[] =>
  problems
    .filter((each) => each.end?.outcome === 'removed' && isMemberOutage(each))
    .map((outage) => {
      const own = problems.filter(
        (each) =>
          each.subject.member === outage.subject.member && overlaps(each, outage.since.atMs, endOf(outage)),
      );
      const count = Math.max(countOf(outage, 'lost'), ...own.map((each) => countOf(each, 'removed')));
      return { atMs: endOf(outage), count };
    });

export const lostCountOf = (losses: readonly { count: number }[]): number =>
  losses.reduce((sum, { count }) => sum + count, 0);
