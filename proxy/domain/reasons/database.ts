/** Health rules for the availability and fault tolerance of the cluster database. */
import { formatDuration } from '../duration.ts';
import {
  ELECTION_LIMIT_MS,
  electingMs,
  allReportedOffline,
  isRegainingQuorum,
  listFailingMs,
  quorumLostSince,
  votersReachable,
} from '../quorum.ts';
import { isLeader } from '../roles.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../reachability.ts';
import { failureDomains, isSinglePointOfFailure } from '../voter-spread.ts';
import { describeElection } from './election.ts';
import { createReason, type VerdictRule } from './situation.ts';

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
    return [createReason('quorum-lost', 'critical', [], text, quorumLostSince(snapshot))];
  }
  if (electing && isRegainingQuorum(snapshot, nowMs)) {
    const progress =
      quorum.present < quorum.needed
        ? 'it responds again, but its member list is outdated'
        : `${votersReachable(quorum)} again, ${quorum.needed} needed`;
    const text = `The cluster database is recovering: ${progress}.`;
    return [createReason('quorum-recovering', 'degraded', [], text, failingSinceMs)];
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
