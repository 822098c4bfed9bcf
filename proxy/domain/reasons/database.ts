/** Health rules for the availability and fault tolerance of the cluster database. */
import { formatDuration } from '../duration.ts';
import {
  ELECTION_LIMIT_MS,
  electingMs,
  allReportedOffline,
  listFailingMs,
  votersReachable,
} from '../quorum.ts';
import { isLeader, isVoter } from '../roles.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../reachability.ts';
import { isStandalone } from '../standalone.ts';
import type { Quorum } from '../../wire/verdict.ts';
import { failureDomains, isSinglePointOfFailure } from '../voter-spread.ts';
import { shapeOf } from '../member-status.ts';
import { describeElection } from './election.ts';
import { createReason, reasonPerGroup, type VerdictRule } from './situation.ts';
import { singularOrPlural, namesWithBe } from './phrases.ts';

const LEADER_NOTICE_MS = 5 * 60_000;

/**
 * Reports lost quorum, an election or a longer database outage when servers respond but member list requests
 * fail.
 */
export const databaseDown: VerdictRule = (situation) => {
  const { snapshot, quorum, nowMs } = situation;
  if (!isDatabaseFailing(snapshot, nowMs)) return [];
  const { failingSinceMs, failure } = snapshot.parts.members;
  const failingMs = listFailingMs(snapshot, nowMs);
  const electing = electingMs(snapshot, nowMs) <= ELECTION_LIMIT_MS;
  // With no known voters, an election is indistinguishable from lost quorum. `clusterUnreadable` reports the
  // failure instead.
  if (electing && quorum.voters === 0) return [];
  if (quorum.state === 'lost') {
    const text = `Quorum is lost: ${votersReachable(quorum)}, ${quorum.needed} needed.`;
    return [createReason('quorum-lost', 'critical', [], text, failingSinceMs)];
  }
  if (electing) {
    const { text, members } = describeElection(situation);
    return [createReason('electing', 'degraded', members, text, failingSinceMs)];
  }
  if (failure?.kind === 'stale-view') {
    const text =
      'The member list is outdated: it shows even the responding member as Offline. No heartbeats are recorded.';
    return [createReason('all-offline', 'degraded', [], text, failingSinceMs)];
  }
  const reachable =
    quorum.voters > 0 && quorum.present >= quorum.needed ? `, with ${votersReachable(quorum)}` : '';
  const text = `The cluster database has not responded for ${formatDuration(failingMs)}${reachable}.`;
  return [createReason('database-silent', 'critical', [], text, failingSinceMs)];
};

/** Reports that the cluster lists every member as Offline, which means that heartbeat data is missing. */
export const allOffline: VerdictRule = ({ snapshot, nowMs, product }) => {
  const read = isMemberListCurrent(snapshot, nowMs) && !isDatabaseFailing(snapshot, nowMs);
  if (!read || !allReportedOffline(snapshot.members)) return [];
  const text = `${product} shows every member as Offline, even the responding one. No heartbeats are recorded.`;
  return [createReason('all-offline', 'degraded', [], text)];
};

export const noLeader: VerdictRule = ({ snapshot, quorum, product }) => {
  if (quorum.state !== 'holds' || snapshot.members.some((member) => isLeader(member.roles))) return [];
  const text = `${product} lists no leader of the cluster database.`;
  return [createReason('no-leader', 'degraded', [], text)];
};

function absenceOf({ status, probe }: Member): 'evacuated' | 'offline' | 'unreachable' | null {
  const shape = shapeOf(status);
  if (shape === 'evacuated' || shape === 'offline') return shape;
  return probe.state === 'silent' ? 'unreachable' : null;
}

/**
 * Returns the members that would be voters if they were available. LXD 6 demotes evacuated and offline
 * voters, and a small cluster has no replacement to promote. An even number of voters always means that one
 * is missing.
 */
function missingVoters({ members }: ClusterSnapshot, { voters }: Quorum): Member[] {
  if (members.length < 3 || voters === 0 || (voters >= 3 && voters % 2 === 1)) return [];
  const rest = members.filter(({ roles }) => !isVoter(roles));
  return rest.every((member) => absenceOf(member) !== null) ? rest : [];
}

export const fewVoters: VerdictRule = ({ snapshot, quorum, nowMs, product }) => {
  const { members } = snapshot;
  if (!isMemberListCurrent(snapshot, nowMs) || members.length === 0 || isStandalone(snapshot)) return [];
  const missed = missingVoters(snapshot, quorum);
  if (missed.length > 0) {
    const { headroom, voters } = quorum;
    const outcome =
      headroom === 0
        ? `losing ${voters === 1 ? 'the only voter' : 'one more voter'} stops the cluster database`
        : `the cluster database can lose ${headroom} more ${headroom === 1 ? 'voter' : 'voters'}`;
    return reasonPerGroup(
      missed,
      (member) => absenceOf(member) ?? '',
      (group, absence) => {
        const text = `${namesWithBe(group)} ${absence} and ${singularOrPlural(group, 'does', 'do')} not vote: ${outcome}.`;
        // Offline and unreachable members are already reported as problems, so the lost vote is only a
        // notice.
        const level = headroom === 0 && absence === 'evacuated' ? 'degraded' : 'notice';
        return createReason('few-voters', level, group, text);
      },
    );
  }
  if (quorum.voters >= 3) return [];
  if (quorum.voters === 0) {
    const text = `${product} lists no voter of the cluster database.`;
    return [createReason('few-voters', 'degraded', [], text)];
  }
  // A cluster of one or two members cannot have three voters, so this is not a fault.
  const level = members.length < 3 ? 'notice' : 'degraded';
  const only = quorum.voters === 1 ? 'Only 1 voter: losing it' : 'Only 2 voters: losing either';
  return [createReason('few-voters', level, [], `${only} stops the cluster database.`)];
};

/** Reports a failure domain whose loss would break quorum. Applies only if there are several domains. */
export const failureDomain: VerdictRule = ({ snapshot, quorum }) => {
  const domains = failureDomains(snapshot.members);
  if (domains.length < 2 || quorum.voters < 3) return [];
  return domains.flatMap((domain) => {
    if (!isSinglePointOfFailure(domain, quorum.voters)) return [];
    const { name, voters } = domain;
    const text = `Failure domain ${name} holds ${voters.length} of ${quorum.voters} voters: losing it stops the cluster database.`;
    return [createReason('failure-domain', 'notice', voters, text)];
  });
};

export const leaderChanged: VerdictRule = ({ snapshot: { leadership: lead, members }, nowMs }) => {
  if (lead === null || lead.previous === null || nowMs - lead.since.atMs > LEADER_NOTICE_MS) return [];
  const ago = formatDuration(nowMs - lead.since.atMs);
  const leader = members.filter((member) => member.server_name === lead.member);
  const text = `The leader changed ${ago} ago, from ${lead.previous} to ${lead.member}.`;
  return [createReason('leader-changed', 'notice', leader, text, lead.since.atMs)];
};
