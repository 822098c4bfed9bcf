/** Predicts how taking a member out of service affects database quorum. */

import { type Voter, quorumWithout, votersOf, voteOf } from '#core/domain/conditions.ts';
import { isStandby, isVoter } from '#core/domain/database/roles.ts';
import { shapeOf } from '#core/domain/members/member-status.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { type Context, type Effect, loss, plain, warning } from './findings.ts';

/** LXD servers with this API extension remove the voter role from an evacuated member. */
const DROPS_VOTES = 'clustering_evacuation_force';

const QUORUM_LOST = 3;

export const isLastVoter = (member: Member, context: Context): boolean =>
  context.server.apiExtensions.has(DROPS_VOTES) &&
  isVoter(member.roles) &&
  withoutVote(member, context).length === 0;

/** Returns the voters after `member` loses its voter role. An online standby is promoted in its place. */
function withoutVote(member: Member, { snapshot, nowMs }: Context): Voter[] {
  const successor = snapshot.members.find(({ roles, status }) => isStandby(roles) && status === 'Online');
  const others = votersOf(snapshot, nowMs).filter(({ name }) => name !== member.server_name);
  return successor === undefined
    ? others
    : [...others, { name: successor.server_name, vote: voteOf(successor, snapshot, nowMs) }];
}

export function evacuationQuorum(member: Member, context: Context): Effect[] {
  const { snapshot, server, nowMs } = context;
  const name = member.server_name;
  if (!isVoter(member.roles)) return [];
  const losesVote = server.apiExtensions.has(DROPS_VOTES);
  const votes = losesVote ? withoutVote(member, context) : votersOf(snapshot, nowMs);
  const { state, voters, present } = quorumWithout(votes, [name]);
  if (state !== 'holds') {
    const text = losesVote
      ? `Quorum is at risk: without the vote of ${name}, only ${present} of ${voters} voters are up.`
      : `Too few voters are left without ${name}: once it is shut down, the cluster database stops.`;
    return [loss('quorum', text, QUORUM_LOST)];
  }
  // Evacuated voters still count toward quorum, but are likely to be shut down for maintenance soon.
  const evacuated = snapshot.members
    .filter((each) => each !== member && shapeOf(each.status) === 'evacuated' && isVoter(each.roles))
    .flatMap((each) => (voteOf(each, snapshot, nowMs) === 'present' ? each.server_name : []));
  if (quorumWithout(votes, [name, ...evacuated]).state !== 'holds') {
    const names = nameList(evacuated);
    const verb = evacuated.length === 1 ? 'is' : 'are';
    return [
      loss(
        'quorum',
        `${names} ${verb} also in maintenance. If all are down at once, the cluster database stops.`,
      ),
    ];
  }
  return [remainingQuorum(name, votes)];
}

export function removalQuorum(member: Member, context: Context): Effect[] {
  const name = member.server_name;
  if (!isVoter(member.roles)) return [plain(`${name} is not a voter, so quorum is not affected.`)];
  const votes = withoutVote(member, context);
  const { state, voters, present, needed } = quorumWithout(votes, []);
  if (state !== 'holds') {
    const text = `Quorum is lost without ${name}: ${present} of ${voters} voters are up and ${needed} are needed. The cluster database stops.`;
    return [loss('quorum', text, QUORUM_LOST)];
  }
  return [remainingQuorum(name, votes)];
}

function remainingQuorum(name: string, votes: readonly Voter[]): Effect {
  const [only, second] = votes;
  if (only !== undefined && second === undefined)
    return loss('quorum', `${only.name} becomes the only voter. If it fails, the cluster database stops.`);
  const { voters, present, headroom } = quorumWithout(votes, [name]);
  const text = `Quorum without ${name}: ${present} of ${voters} voters, ${headroom === 0 ? 'none' : headroom} may fail.`;
  return headroom === 0 ? warning('quorum', text) : plain(text);
}
