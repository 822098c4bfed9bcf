/** Describes a leader election, during which the cluster blocks authenticated requests. */
import type { Member } from '../../wire/snapshot.ts';
import { isRegainingQuorum } from '../quorum.ts';
import { usesVoterRole } from '../roles.ts';
import { type Situation, membersWhere } from './situation.ts';
import { namesWithBe } from './phrases.ts';

/** A member that failed longer than this before an election neither caused it nor is affected by it. */
const RELATED_WITHIN_MS = 10_000;

/**
 * Returns the unreachable members that are attributed to a leader election instead of being reported
 * separately. This applies to LXD 6, which does not respond to `GET /1.0` without a leader. LXD 6 is detected
 * by that failure or by its role names.
 */
export function coveredByElection(situation: Situation): Member[] {
  const { snapshot, quorum, nowMs } = situation;
  if (quorum.state !== 'electing' || isRegainingQuorum(snapshot, nowMs)) return [];
  if (snapshot.parts.server.status !== 'failed' && !usesVoterRole(snapshot.members)) return [];
  const earliestMs = (snapshot.parts.members.failingSinceMs ?? nowMs) - RELATED_WITHIN_MS;
  return membersWhere(situation, (_lxd, probeStatus) => probeStatus.state === 'silent').filter(
    ({ probe }) => probe.since.atMs >= earliestMs,
  );
}

export function describeElection(situation: Situation): { text: string; members: Member[] } {
  const silent = coveredByElection(situation);
  const more =
    silent.length === 0 ? "until then only Rollcall's probes are live" : `${namesWithBe(silent)} unreachable`;
  return { text: `The cluster database is electing a leader; ${more}.`, members: silent };
}
