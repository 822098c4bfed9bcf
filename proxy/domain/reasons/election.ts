/** Describes a leader election, during which the cluster blocks authenticated requests. */
import { usesVoterRole } from '../roles.ts';
import { type Situation, membersWhere } from './situation.ts';
import { namesWithBe } from './phrases.ts';

/**
 * Whether unreachable members should be attributed to a leader election instead of being reported separately.
 * This applies to LXD 6, which does not respond to `GET /1.0` without a leader. LXD 6 is detected by that
 * failure or by its role names.
 */
export const isCoveredByElection = ({ snapshot, quorum }: Situation): boolean =>
  quorum.state === 'electing' &&
  (snapshot.parts.server.status === 'failed' || usesVoterRole(snapshot.members));

export function describeElection(situation: Situation): {
  text: string;
  members: ReturnType<typeof membersWhere>;
} {
  const silent = isCoveredByElection(situation)
    ? membersWhere(situation, (_lxd, probeStatus) => probeStatus.state === 'silent')
    : [];
  const more =
    silent.length === 0 ? "until then only Rollcall's probes are live" : `${namesWithBe(silent)} unreachable`;
  return { text: `The cluster database is electing a leader; ${more}.`, members: silent };
}
