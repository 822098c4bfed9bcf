import { memberCondition } from '../conditions.ts';
import { mayBeElecting } from '../database/quorum.ts';
import { isVoter } from '../database/roles.ts';
import { shapeOf } from '../members/member-status.ts';
import type { Situation } from '../problems/situation.ts';

export const NO_SPARE_VOTER = 'No other voter may fail.';

/**
 * Returns how many more voters may fail, or undefined unless a member is missing and the number is known. LXD 6 takes
 * the vote from a missing member, after which all voters are present.
 */
export function spareVotersOf({ quorum, snapshot, nowMs }: Situation): number | undefined {
  const { state, present, needed, voters } = quorum;
  if (state === 'lost') return Math.min(-1, present - needed);
  if (present < needed || (state !== 'holds' && !mayBeElecting(snapshot, nowMs))) return undefined;
  const isAnyMissing =
    present < voters ||
    snapshot.members.some(
      (member) =>
        !isVoter(member.roles) &&
        (shapeOf(member.status) === 'evacuated' ||
          ['suspect', 'down'].includes(memberCondition(member, snapshot, nowMs))),
    );
  return isAnyMissing ? present - needed : undefined;
}
