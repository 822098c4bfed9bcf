import { quorumWithout, voteOf, votersOf } from '~domain/conditions.ts';
import { assessQuorum } from '~domain/database/quorum.ts';
import { isLeader, isVoter } from '~domain/database/roles.ts';
import type { Member, ClusterSnapshot } from '~wire/snapshot.ts';

/** Describes how losing the member would affect the cluster database, with voter counts if they are known. */
export function describeLossImpact(member: Member, snapshot: ClusterSnapshot, nowMs: number): string {
  const { state, voters, present, needed } = assessQuorum(snapshot, nowMs);
  const ifItStops = `If ${member.server_name} stops`;
  const ofVoters = `of ${voters} ${voters === 1 ? 'voter' : 'voters'}`;
  const missing = voteOf(member, snapshot, nowMs) !== 'present';
  if (!isVoter(member.roles)) {
    const voterSuffix = state === 'holds' ? ` with ${present} ${ofVoters}` : '';
    return missing
      ? `The cluster database keeps running${voterSuffix}.`
      : `${ifItStops}, the cluster database keeps running${voterSuffix}.`;
  }
  if (state === 'lost')
    return `Quorum is lost, ${present} ${ofVoters} up. Bring the other voters back online.`;
  if (state !== 'holds') return 'The impact of losing this member is currently unknown.';
  if (missing) {
    return `The cluster database already runs without it: ${present} ${ofVoters} up, ${needed} needed.`;
  }
  const after = quorumWithout(votersOf(snapshot, nowMs), [member.server_name]);
  const remaining = `${after.present} ${ofVoters}`;
  if (after.state !== 'holds')
    return `${ifItStops}, the cluster database ${after.state === 'lost' ? 'stops' : 'may stop'}: ${remaining}, ${needed} needed.`;
  const election = isLeader(member.roles) ? 'another leader is elected and ' : '';
  const then = after.headroom === 0 ? 'cannot lose another' : `can lose ${after.headroom} more`;
  return `${ifItStops}, ${election}the database keeps quorum: ${remaining}, ${needed} needed. After that, it ${then}.`;
}
