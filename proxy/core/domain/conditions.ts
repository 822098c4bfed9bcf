/** The only definitions of a member's condition and of the quorum that remains without some members. */

import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import { mayBeBehindPartition } from './database/cut-off.ts';
import { anyServerResponds, isDatabaseFailing, isMemberListCurrent } from './database/reachability.ts';
import { isVoter, quorumOf } from './database/roles.ts';
import { isHostSilent } from './disruptions/outage.ts';
import { isDownForMaintenance } from './maintenance/maintenance.ts';
import { isPartitioned, probeStatusOf, reportedStatusOf } from './members/member-status.ts';
import { isStandalone } from './members/standalone.ts';

/**
 * Whether every member is listed as Offline, including the one that returned the list. The statuses are then
 * meaningless because heartbeat data is missing. This lasts a few seconds after an election, or longer if the
 * leader sends no heartbeats.
 */
export const allReportedOffline = (members: readonly Pick<Member, 'status'>[]): boolean =>
  members.length > 0 && members.every((member) => member.status === 'Offline');

/**
 * - `suspect`: the cluster and the probe disagree, the member's response is unexpected, or it is shutting down.
 * - `planned`: the member is down after an operator evacuated it.
 */
export type MemberCondition = 'up' | 'suspect' | 'down' | 'planned' | 'unknown';

const rejectsRollcall = ({ probe }: Member): boolean => probe.failure?.kind === 'untrusted';

/**
 * A failed probe alone does not prove that a member is down, because Rollcall's own network may be at fault.
 * It decides only if the cluster reports no usable status while other servers respond.
 */
export function memberCondition(member: Member, snapshot: ClusterSnapshot, nowMs: number): MemberCondition {
  const { shape } = reportedStatusOf(member, snapshot, nowMs);
  const { state } = probeStatusOf(member.probe, snapshot, nowMs);
  if (state === 'answering' && member.disruption?.phase === 'stopping') return 'suspect';
  if (shape === 'offline' && !allReportedOffline(snapshot.members))
    return state === 'answering' ? 'suspect' : 'down';
  if (state === 'answering') {
    if (shape !== 'evacuated' || !isPartitioned(member)) return 'up';
    return isDownForMaintenance(member, snapshot, nowMs) ? 'planned' : 'suspect';
  }
  const isListedUp = shape === 'online' || shape === 'attention';
  if (state === 'pending') return isListedUp ? 'up' : 'unknown';
  if (state === 'unknown' || mayBeBehindPartition(member, snapshot, nowMs)) return 'unknown';
  const hasContact =
    anyServerResponds(snapshot, nowMs) ||
    (isHostSilent(member) && snapshot.members.some(({ upgrade }) => upgrade === 'waiting'));
  if (state === 'wrong') return hasContact ? 'suspect' : 'unknown';
  // A server that rejects Rollcall's certificate also proves that the network works.
  if (!hasContact && !isStandalone(snapshot) && !snapshot.members.some(rejectsRollcall)) return 'unknown';
  if (isListedUp) return 'suspect';
  return shape === 'evacuated' && isDownForMaintenance(member, snapshot, nowMs) ? 'planned' : 'down';
}

export const isDown = (member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean =>
  memberCondition(member, snapshot, nowMs) === 'down';

/** Whether the member is down, including for maintenance. */
export const isAbsent = (condition: MemberCondition): boolean =>
  condition === 'down' || condition === 'planned';

export type Vote = 'present' | 'doubtful' | 'gone';
export type Voter = { name: string; vote: Vote };

/** Evacuated voters and voters that are waiting for an upgrade still vote. */
export function voteOf(member: Member, snapshot: ClusterSnapshot, nowMs: number): Vote {
  const hasStatuses =
    isMemberListCurrent(snapshot, nowMs) &&
    !isDatabaseFailing(snapshot, nowMs) &&
    !allReportedOffline(snapshot.members);
  // Only a member list shows that the vote of a daemon which responds to nothing counts.
  if (member.upgrade === 'waiting' && member.probe.state !== 'answering')
    return hasStatuses ? 'present' : 'doubtful';
  const condition = memberCondition(member, snapshot, nowMs);
  if (hasStatuses) return isAbsent(condition) ? 'gone' : condition === 'suspect' ? 'doubtful' : 'present';
  // The last statuses may predate the failure of the database, so the probe settles a disagreement.
  const { state } = probeStatusOf(member.probe, snapshot, nowMs);
  if (state === 'answering') return 'present';
  if (condition === 'unknown' || rejectsRollcall(member)) return 'doubtful';
  return state === 'silent' || state === 'wrong' ? 'gone' : 'doubtful';
}

export const votersOf = (snapshot: ClusterSnapshot, nowMs: number): Voter[] =>
  snapshot.members
    .filter(({ roles }) => isVoter(roles))
    .map((member) => ({ name: member.server_name, vote: voteOf(member, snapshot, nowMs) }));

export type QuorumOutlook = {
  /** `uncertain` means that quorum depends on the `doubtful` voters, or that no voter is known. */
  state: 'holds' | 'uncertain' | 'lost';
  voters: number;
  present: number;
  needed: number;
  headroom: number;
  doubtful: string[];
};

/** Predicts quorum immediately after the named members stop, before any stand-by is promoted. */
export function quorumWithout(voters: readonly Voter[], stopped: readonly string[]): QuorumOutlook {
  const left = voters.filter(({ name, vote }) => vote !== 'gone' && !stopped.includes(name));
  const doubtful = left.flatMap(({ name, vote }) => (vote === 'doubtful' ? name : []));
  const present = left.length - doubtful.length;
  const needed = quorumOf(voters.length);
  const isLost = voters.length > 0 && left.length < needed;
  const state = isLost ? 'lost' : present >= needed ? 'holds' : 'uncertain';
  return { state, voters: voters.length, present, needed, headroom: Math.max(0, present - needed), doubtful };
}
