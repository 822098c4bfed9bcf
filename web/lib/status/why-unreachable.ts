import { probeStatusOf, reportedStatusOf } from '~domain/members/member-status.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';

/**
 * Returns a message if the member is unreachable. Use it for actions that the member's own daemon performs,
 * such as an evacuation.
 */
export function whyMemberUnreachable(
  member: Member,
  snapshot: ClusterSnapshot,
  nowMs: number,
): string | null {
  const { shape, word } = reportedStatusOf(member, snapshot, nowMs);
  const requirement = 'This action runs on that server.';
  if (probeStatusOf(member.probe, snapshot, nowMs).state === 'silent')
    return `${member.server_name} is not responding. ${requirement}`;
  if (shape === 'online' || shape === 'evacuated') return null;
  return `The status of ${member.server_name} is ${word}. ${requirement}`;
}
