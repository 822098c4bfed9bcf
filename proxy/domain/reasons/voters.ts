/** The health rule for a cluster database that has fewer voters than it should. */
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Quorum } from '../../wire/verdict.ts';
import { awaitsHeartbeat, hasRespondedSinceStatus, shapeOf } from '../member-status.ts';
import { isMemberListCurrent } from '../reachability.ts';
import { isVoter, mayVote } from '../roles.ts';
import { isStandalone } from '../standalone.ts';
import { namesWithBe, namesWithHave, singularOrPlural } from './phrases.ts';
import { type Situation, type VerdictRule, createReason } from './situation.ts';

/** The leader assigns votes after a heartbeat round, which runs every 10 s by default. */
const VOTE_GRACE_MS = 60_000;

/** Whether the member was restarted, restored or added so recently that it may not have its vote yet. */
function hasJustReturned(member: Member, nowMs: number): boolean {
  const { status, statusSince, probe, maintenance } = member;
  if (status === 'Offline')
    return probe.since.witnessed && hasRespondedSinceStatus(member) && awaitsHeartbeat(probe, nowMs);
  if (status !== 'Online' || probe.state === 'silent' || probe.state === 'wrong') return false;
  const times = [statusSince, probe.since].flatMap(({ atMs, witnessed }) => (witnessed ? [atMs] : []));
  if (maintenance?.kind === 'restore') times.push(maintenance.endedAtMs ?? nowMs);
  return times.some((atMs) => nowMs - atMs <= VOTE_GRACE_MS);
}

/** `null` means that the member is available and nothing explains why it does not vote. */
type Cause = 'returning' | 'evacuated' | 'offline' | 'unreachable' | null;

function causeOf(member: Member, nowMs: number): Cause {
  if (hasJustReturned(member, nowMs)) return 'returning';
  const shape = shapeOf(member.status);
  if (shape === 'evacuated' || shape === 'offline') return shape;
  return member.probe.state === 'silent' ? 'unreachable' : null;
}

/**
 * Returns the members that could fill a vacant vote, or an empty list if no vote is vacant. LXD 6 demotes
 * evacuated and offline voters, and a small cluster has no replacement to promote. An even number of voters
 * always means that one is missing.
 */
function candidatesOf({ members }: ClusterSnapshot, { voters }: Quorum): Member[] {
  if (members.length < 3 || voters === 0 || (voters >= 3 && voters % 2 === 1)) return [];
  return mayVote(members).filter(({ roles }) => !isVoter(roles));
}

/** Returns the members that are back in service and should get a vacant vote within seconds. */
export const awaitingVote = ({ snapshot, quorum, nowMs }: Situation): Member[] =>
  candidatesOf(snapshot, quorum).filter((member) => hasJustReturned(member, nowMs));

function describe(members: readonly Member[], cause: Cause): string {
  const doesNotVote = `${singularOrPlural(members, 'does', 'do')} not vote`;
  if (cause === 'returning') return `${namesWithHave(members)} just come online and ${doesNotVote} yet`;
  if (cause === null) return `${namesWithBe(members)} available but ${doesNotVote}`;
  return `${namesWithBe(members)} ${cause} and ${doesNotVote}`;
}

export const fewVoters: VerdictRule = ({ snapshot, quorum, nowMs, product }) => {
  const { members } = snapshot;
  if (!isMemberListCurrent(snapshot, nowMs) || members.length === 0 || isStandalone(snapshot)) return [];
  const { headroom, voters } = quorum;
  const byCause = Map.groupBy(candidatesOf(snapshot, quorum), (member) => causeOf(member, nowMs));
  if (byCause.size > 0 && !byCause.has(null)) {
    const outcome =
      headroom === 0
        ? `losing ${voters === 1 ? 'the only voter' : 'one more voter'} stops the cluster database`
        : `the cluster database can lose ${headroom} more ${headroom === 1 ? 'voter' : 'voters'}`;
    // Offline and unreachable members are already reported as problems, so their lost vote is only a notice.
    return [...byCause].map(([cause, group]) => {
      const level = headroom === 0 && cause === 'evacuated' ? 'degraded' : 'notice';
      return createReason('few-voters', level, group, `${describe(group, cause)}: ${outcome}.`);
    });
  }
  if (voters >= 3) return [];
  if (voters === 0) {
    const text = `${product} lists no voter of the cluster database.`;
    return [createReason('few-voters', 'degraded', [], text)];
  }
  // A cluster of one or two members cannot have three voters, so this is not a fault.
  const level = members.length < 3 ? 'notice' : 'degraded';
  const only = voters === 1 ? 'Only 1 voter: losing it' : 'Only 2 voters: losing either';
  const causes = [...byCause].map(([cause, group]) => ` ${describe(group, cause)}.`).join('');
  return [createReason('few-voters', level, [], `${only} stops the cluster database.${causes}`)];
};
