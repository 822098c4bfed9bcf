/** Determines when a member's outage began, from the first evidence of any source. */

import type { ClusterSnapshot, Member, Since } from '#core/wire/snapshot.ts';
import { downSince, earliest } from '../problems/phrases.ts';
import { isOpenProblem, memberDownKey } from '../problems/record.ts';
import { shapeOf } from './member-status.ts';

type StartTimes = Pick<ClusterSnapshot, 'problems'>;

/**
 * Returns undefined if the member is not down. The tracked start is earlier than the member's own fields if
 * the member responded during the outage.
 */
function outageStart(member: Member, { problems = [] }: StartTimes): Since | undefined {
  const own = downSince(member);
  if (own === undefined) return undefined;
  const key = memberDownKey(member.server_name);
  const tracked = problems.find((each) => each.key === key && isOpenProblem(each) && each.level !== 'notice');
  return tracked === undefined ? own : earliest([own, tracked.since]);
}

/** The cluster reports Offline about 20 s late, so that status counts from the start of the outage. */
export const statusStart = (member: Member, snapshot: StartTimes): Since =>
  (shapeOf(member.status) === 'offline' ? outageStart(member, snapshot) : undefined) ?? member.statusSince;
