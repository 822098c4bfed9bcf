/** Predicts how taking a member out of service affects database quorum. */
import { assessQuorum } from '../../../domain/quorum.ts';
import { nameList } from '../../../domain/problems/phrases.ts';
import { isStandby, isVoter } from '../../../domain/roles.ts';
import { shapeOf } from '../../../domain/member-status.ts';
import type { Member } from '../../../wire/snapshot.ts';
import { type Context, type Effect, loss, plain, warning } from './findings.ts';

/** LXD servers with this API extension remove the voter role from an evacuated member. */
const DROPS_VOTES = 'clustering_evacuation_force';

const QUORUM_LOST = 3;

export const isLastVoter = (member: Member, context: Context): boolean =>
  context.server.apiExtensions.has(DROPS_VOTES) &&
  isVoter(member.roles) &&
  !withoutVote(member, context).some(({ roles }) => isVoter(roles));

/**
 * Returns the member list after `member` loses its voter role. An online standby is promoted in its place.
 */
function withoutVote(member: Member, { snapshot }: Context): Member[] {
  const successor = snapshot.members.find(({ roles, status }) => isStandby(roles) && status === 'Online');
  return snapshot.members.map((each) => {
    if (each === member) return { ...each, roles: [] };
    return each === successor ? { ...each, roles: ['database-voter'] } : each;
  });
}

export function evacuationQuorum(member: Member, context: Context): Effect[] {
  const { snapshot, server, nowMs } = context;
  const name = member.server_name;
  if (!isVoter(member.roles)) return [];
  const losesVote = server.apiExtensions.has(DROPS_VOTES);
  const members = losesVote
    ? withoutVote(member, context)
    : snapshot.members.map((each) => (each === member ? { ...each, status: 'Offline' } : each));
  const { voters, present, needed } = assessQuorum({ ...snapshot, members }, nowMs);
  if (present < needed) {
    const text = losesVote
      ? `Quorum is at risk: without the vote of ${name}, only ${present} of ${voters} voters are up.`
      : `Too few voters are left without ${name}: once it is shut down, the cluster database stops.`;
    return [loss('quorum', text, QUORUM_LOST)];
  }
  // Evacuated voters still count toward quorum, but are likely to be shut down for maintenance soon.
  const evacuated = members.filter(
    ({ status, roles, probe }) =>
      shapeOf(status) === 'evacuated' && isVoter(roles) && probe.state === 'answering',
  );
  if (present - evacuated.length < needed) {
    const names = nameList(evacuated.map(({ server_name }) => server_name));
    const verb = evacuated.length === 1 ? 'is' : 'are';
    return [
      loss(
        'quorum',
        `${names} ${verb} also in maintenance. If all are down at once, the cluster database stops.`,
      ),
    ];
  }
  return [remainingQuorum(name, members, context)];
}

export function removalQuorum(member: Member, context: Context): Effect[] {
  const { snapshot, nowMs } = context;
  const name = member.server_name;
  if (!isVoter(member.roles)) return [plain(`${name} is not a voter, so quorum is not affected.`)];
  const members = withoutVote(member, context).filter(({ server_name }) => server_name !== name);
  const { voters, present, needed } = assessQuorum({ ...snapshot, members }, nowMs);
  if (present < needed) {
    const text = `Quorum is lost without ${name}: ${present} of ${voters} voters are up and ${needed} are needed. The cluster database stops.`;
    return [loss('quorum', text, QUORUM_LOST)];
  }
  return [remainingQuorum(name, members, context)];
}

function remainingQuorum(name: string, members: Member[], { snapshot, nowMs }: Context): Effect {
  const [only, second] = members.filter(({ roles }) => isVoter(roles));
  if (only !== undefined && second === undefined)
    return loss(
      'quorum',
      `${only.server_name} becomes the only voter. If it fails, the cluster database stops.`,
    );
  const { voters, present, headroom } = assessQuorum({ ...snapshot, members }, nowMs);
  const text = `Quorum without ${name}: ${present} of ${voters} voters, ${headroom === 0 ? 'none' : headroom} may fail.`;
  return headroom === 0 ? warning('quorum', text) : plain(text);
}
