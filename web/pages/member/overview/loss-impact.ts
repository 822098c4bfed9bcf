import { isLeader, isVoter } from '~domain/roles.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Quorum } from '~wire/verdict.ts';

/** Describes how losing the member would affect the cluster database, with voter counts if they are known. */
export function describeLossImpact(member: Member, quorum: Quorum): string {
  const { state, voters, present, needed, headroom } = quorum;
  const ifItStops = `If ${member.server_name} stops`;
  const ofVoters = `of ${voters} ${voters === 1 ? 'voter' : 'voters'}`;
  const missing =
    member.status === 'Offline' || member.probe.state === 'silent' || member.probe.state === 'wrong';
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
  const remaining = `${present - 1} ${ofVoters}`;
  if (headroom === 0) return `${ifItStops}, the cluster database stops: ${remaining}, ${needed} needed.`;
  const election = isLeader(member.roles) ? 'another leader is elected and ' : '';
  const more = headroom - 1;
  const then = more === 0 ? 'cannot lose another' : `can lose ${more} more`;
  return `${ifItStops}, ${election}the database keeps quorum: ${remaining}, ${needed} needed. After that, it ${then}.`;
}
