/** Determines when a member's outage began, from the first evidence of any source. */

import type { Member, Since, SnapshotFrame } from '#core/wire/snapshot.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { downSince, earliest } from '../problems/phrases.ts';
import { shapeOf } from './member-status.ts';

/** Reason codes that replace each other during one outage of a member, and so share its start time. */
const MEMBER_DOWN_CODES: readonly ReasonCode[] = [
  'shutting-down',
  'silent',
  'evacuated-silent',
  'wrong-answer',
  'offline',
  'offline-yet-answering',
  'checking-resources',
];

type StartTimes = Pick<SnapshotFrame, 'began'>;

/**
 * Returns undefined if the member is not down. The tracked start is earlier than the member's own fields if
 * the member responded during the outage.
 */
function outageStart(member: Member, { began }: StartTimes): Since | undefined {
  const own = downSince(member);
  if (own === undefined) return undefined;
  return earliest([
    own,
    ...MEMBER_DOWN_CODES.flatMap((code) => began[`${code}/${member.server_name}`] ?? []),
  ]);
}

/** The cluster reports Offline about 20 s late, so that status counts from the start of the outage. */
export const statusStart = (member: Member, frame: StartTimes): Since =>
  (shapeOf(member.status) === 'offline' ? outageStart(member, frame) : undefined) ?? member.statusSince;
