import { compareNatural } from '#web/lib/text/natural.ts';
import type { Difference } from './difference.ts';

/** `member` is null for cluster-wide differences. */
export type DifferenceGroup = { member: string | null; differences: Difference[] };

/** Groups the differences, preserving their order. The cluster comes first, then the members by name. */
export function groupByMember(differences: readonly Difference[]): DifferenceGroup[] {
  const groups = new Map<string | null, Difference[]>();
  for (const difference of differences) {
    const existing = groups.get(difference.member);
    if (existing === undefined) groups.set(difference.member, [difference]);
    else existing.push(difference);
  }
  return [...groups]
    .map(([member, each]) => ({ member, differences: each }))
    .toSorted((a, b) => {
      if (a.member === null || b.member === null)
        return Number(a.member !== null) - Number(b.member !== null);
      return compareNatural(a.member, b.member);
    });
}
