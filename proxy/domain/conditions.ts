/** The only definitions of a member's condition and of the quorum that remains without some members. */
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { isDownForMaintenance } from './maintenance.ts';
import { probeStatusOf, reportedStatusOf } from './member-status.ts';
import { allReportedOffline } from './quorum.ts';
import { anyServerResponds } from './reachability.ts';
import { isStandalone } from './standalone.ts';

/**
 * - `suspect`: the cluster and the probe disagree, or the member's response is unexpected.
 * - `planned`: the member is down after an operator evacuated it.
 */
export type MemberCondition = 'up' | 'suspect' | 'down' | 'planned' | 'unknown';

/**
 * A failed probe alone does not prove that a member is down, because Rollcall's own network may be at fault.
 * It decides only if the cluster reports no usable status while other servers respond.
 */
export function memberCondition(member: Member, snapshot: ClusterSnapshot, nowMs: number): MemberCondition {
  const { shape } = reportedStatusOf(member, snapshot, nowMs);
  const { state } = probeStatusOf(member.probe, snapshot, nowMs);
  if (shape === 'offline' && !allReportedOffline(snapshot.members))
    return state === 'answering' ? 'suspect' : 'down';
  if (state === 'answering') return 'up';
  const isListedUp = shape === 'online' || shape === 'attention';
  if (state === 'pending') return isListedUp ? 'up' : 'unknown';
  if (state === 'unknown') return 'unknown';
  const hasContact = anyServerResponds(snapshot, nowMs);
  if (state === 'wrong') return hasContact ? 'suspect' : 'unknown';
  if (!hasContact && !isStandalone(snapshot)) return 'unknown';
  if (isListedUp) return 'suspect';
  return shape === 'evacuated' && isDownForMaintenance(member, snapshot, nowMs) ? 'planned' : 'down';
}

export const isDown = (member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean =>
  memberCondition(member, snapshot, nowMs) === 'down';
