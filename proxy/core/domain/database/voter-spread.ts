/** Computes how voters are spread over failure domains, and the effect of losing each domain. */

import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { Quorum } from '#core/wire/verdict.ts';
import { type Voter, quorumWithout, votersOf } from '../conditions.ts';
import { nameList } from '../problems/phrases.ts';
import { isVoter, quorumOf } from './roles.ts';

/** Members that can fail together, such as those in one rack. */
export type FailureDomain = { name: string; members: Member[]; voters: Member[] };

/** Returns the domains in order of first appearance. */
export const failureDomains = (members: readonly Member[]): FailureDomain[] =>
  [...Map.groupBy(members, (member) => member.failure_domain)].map(([name, group]) => ({
    name,
    members: group,
    voters: group.filter((member) => isVoter(member.roles)),
  }));

/** Whether losing this domain breaks quorum even if all other voters are up. */
export const isSinglePointOfFailure = ({ voters }: FailureDomain, all: number): boolean =>
  all - voters.length < quorumOf(all);

/**
 * The effect of losing a failure domain. `stops` means that quorum would always be lost, and `stops-now` that
 * it would be lost only because other voters are currently down. `unknown` means that quorum is unknown or
 * already lost.
 */
export type DomainLossEffect = 'stops' | 'stops-now' | 'holds' | 'unknown';

export type DomainSpread = FailureDomain & { loss: DomainLossEffect };

/** `sound` is true if the database is known to survive the loss of any single domain. */
export type VoterSpread = { domains: DomainSpread[]; sentence: string; sound: boolean };

/** `quorum` must have been computed for the same `nowMs`. */
export function voterSpread(snapshot: ClusterSnapshot, quorum: Quorum, nowMs: number): VoterSpread {
  const voters = votersOf(snapshot, nowMs);
  const domains = failureDomains(snapshot.members).map((domain) => ({
    ...domain,
    loss: lossOf(domain, voters, quorum),
  }));
  const sound = domains.length > 1 && domains.every(({ loss }) => loss === 'holds');
  return { domains, sentence: sentenceOf(domains, quorum), sound };
}

function lossOf(domain: FailureDomain, voters: readonly Voter[], quorum: Quorum): DomainLossEffect {
  if (quorum.voters === 0) return 'unknown';
  if (domain.voters.length > 0 && isSinglePointOfFailure(domain, quorum.voters)) return 'stops';
  if (quorum.state !== 'holds') return 'unknown';
  const { state, present } = quorumWithout(
    voters,
    domain.voters.map(({ server_name }) => server_name),
  );
  // Losing a domain with no running voters has no effect.
  return state === 'holds' || present === quorum.present ? 'holds' : 'stops-now';
}

function sentenceOf(domains: readonly DomainSpread[], { voters, state }: Quorum): string {
  const [only, ...others] = domains;
  if (only === undefined || voters === 0) return 'No voter of the cluster database is known.';
  if (others.length === 0) {
    return `All members are in one failure domain, ${only.name}, so it is unknown which would fail together.`;
  }
  const stopping = domains.filter(({ loss }) => loss === 'stops');
  const [first, ...rest] = stopping;
  if (first !== undefined) {
    if (rest.length === 0) {
      return `${first.name} holds ${first.voters.length} of ${voters} ${voters === 1 ? 'voter' : 'voters'}: if it fails, the cluster database stops.`;
    }
    return `If ${anyOf(stopping)} fails, the cluster database stops.`;
  }
  if (state === 'lost') return 'Quorum is lost: bring voters back online in any failure domain.';
  if (state !== 'holds') return 'The effect of losing a failure domain is currently unknown.';
  const fragile = domains.filter(({ loss }) => loss === 'stops-now');
  if (fragile.length === 0) return 'The cluster database survives the loss of any one failure domain.';
  return `While voters are missing, the loss of ${anyOf(fragile)} stops the cluster database.`;
}

/** Joins failure domain names, such as `rack-a or rack-b` or `any of rack-a, rack-b and rack-c`. */
function anyOf(domains: readonly FailureDomain[]): string {
  const names = domains.map(({ name }) => name);
  return names.length > 2 ? `any of ${nameList(names)}` : names.join(' or ');
}
