/** Assesses database quorum. dqlite (LXD) and cowsql (Incus) follow the same rule. */

import type { ClusterSnapshot, Member, Since } from '#core/wire/snapshot.ts';
import type { Quorum } from '#core/wire/verdict.ts';
import { quorumWithout, votersOf } from '../conditions.ts';
import { hasNoRoute } from '../members/member-status.ts';
import { isStandalone } from '../members/standalone.ts';
import { ELECTION_LIMIT_MS } from '../server-timings.ts';
import { databaseRecord, hiddenMembers, namesHiddenBy } from './cut-off.ts';
import { isDatabaseFailing, isMemberListCurrent } from './reachability.ts';
import { isVoter, quorumOf } from './roles.ts';

/** How long requests for the member list have been failing, or 0 if they succeed. */
export function listFailingMs(snapshot: ClusterSnapshot, nowMs: number): number {
  const { failingSinceMs } = snapshot.parts.members;
  return failingSinceMs === null ? 0 : nowMs - failingSinceMs;
}

/**
 * Returns how long a leader election may have been running. This is the time for which member list requests
 * have failed while a majority of voters responded, so it restarts from 0 when quorum is regained.
 */
export const electingMs = (snapshot: ClusterSnapshot, nowMs: number): number =>
  Math.min(listFailingMs(snapshot, nowMs), nowMs - (majoritySince(votingMembers(snapshot))?.atMs ?? 0));

const votingMembers = ({ members }: ClusterSnapshot): Member[] =>
  members.filter(({ roles }) => isVoter(roles));

/** Returns when each of the members with this probe result got it, oldest first. */
const probeStarts = (members: readonly Member[], isResponding: boolean): Since[] =>
  members
    .filter(({ probe }) => probe.state !== 'pending' && (probe.state === 'answering') === isResponding)
    .map(({ probe }) => probe.since)
    .toSorted((a, b) => a.atMs - b.atMs);

/** Returns since when the responding voters have formed a majority, or undefined if they do not. */
const majoritySince = (voters: readonly Member[]): Since | undefined =>
  probeStarts(voters, true)[quorumOf(voters.length) - 1];

/** Returns when the probe failed that left too few voters responding, or undefined if enough may be up. */
const decisiveFailure = (voters: readonly Member[]): Since | undefined =>
  probeStarts(voters, false)[voters.length - quorumOf(voters.length)];

/** Whether the database is failing only because it has not yet recovered from the loss of its majority. */
export function isRegainingQuorum(snapshot: ClusterSnapshot, nowMs: number): boolean {
  const { failingSinceMs, failure } = snapshot.parts.members;
  const voters = votingMembers(snapshot);
  const regained = majoritySince(voters);
  // A stale list proves quorum, and can arrive before the probe of the voter that returned.
  if (regained === undefined) return failure?.kind === 'stale-view' && decisiveFailure(voters) !== undefined;
  if (failingSinceMs === null || !regained.witnessed) return false;
  if (nowMs - regained.atMs > ELECTION_LIMIT_MS) return false;
  // A voter that failed later is the cause of a new election.
  if (probeStarts(voters, false).some(({ atMs }) => atMs > regained.atMs)) return false;
  // LXD 5.21 returns a few valid member lists after the election, and then stale ones.
  return regained.atMs > failingSinceMs || failure?.kind === 'stale-view';
}

/**
 * Returns the time of the first evidence of lost quorum. Probes fail at once, while a member list request
 * counts as failed only after it has stalled. The last successful request proves that quorum still held.
 */
export function quorumLostSince(snapshot: ClusterSnapshot): number | null {
  const { failingSinceMs, observedAtMs } = snapshot.parts.members;
  const decisive = decisiveFailure(votingMembers(snapshot));
  if (failingSinceMs === null || decisive?.witnessed !== true) return failingSinceMs;
  return Math.min(failingSinceMs, Math.max(decisive.atMs, observedAtMs ?? 0));
}

/** Whether the database fails for lack of voters that may be up on the other side of a partition. */
export const isCutOff = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  isDatabaseFailing(snapshot, nowMs) &&
  majoritySince(votingMembers(snapshot)) === undefined &&
  hiddenMembers(snapshot, nowMs).length > 0;

/** A list that was discarded as stale still proves quorum. */
export const isListOutdated = ({ parts }: ClusterSnapshot): boolean =>
  parts.members.failure?.kind === 'stale-view';

export const LIST_OUTDATED = 'The cluster database responds, but its member list is outdated.';

const lacksVoters = (snapshot: ClusterSnapshot, nowMs: number): boolean =>
  quorumWithout(votersOf(snapshot, nowMs), []).state === 'lost' && !isListOutdated(snapshot);

/**
 * Whether the database has failed for no longer than an election takes, while enough voters may be up. Voters that
 * cannot reach each other look the same, so Rollcall waits for an election but never claims one.
 */
export function mayBeElecting(snapshot: ClusterSnapshot, nowMs: number): boolean {
  if (!isDatabaseFailing(snapshot, nowMs) || votingMembers(snapshot).length === 0) return false;
  if (isCutOff(snapshot, nowMs) || lacksVoters(snapshot, nowMs)) return false;
  // A cluster from which Rollcall's host was cut off may never have lost its leader.
  const record = databaseRecord(snapshot);
  if (record && !record.end && namesHiddenBy(record).length > 0) return false;
  return electingMs(snapshot, nowMs) <= ELECTION_LIMIT_MS;
}

export function assessQuorum(snapshot: ClusterSnapshot, nowMs: number): Quorum {
  const { state: _outlook, doubtful: _doubtful, ...counts } = quorumWithout(votersOf(snapshot, nowMs), []);
  const state = stateOf(snapshot, nowMs, counts.voters);
  if (isStandalone(snapshot))
    return { state, ...counts, sentence: 'Standalone server: quorum does not apply.' };
  if (!mayBeElecting(snapshot, nowMs))
    return { state, ...counts, sentence: quorumSentence(state, counts, snapshot) };
  const sentence = isListOutdated(snapshot)
    ? LIST_OUTDATED
    : `The cluster database does not respond: ${votersReachable(counts, snapshot)}, ${counts.needed} needed.`;
  return { state, ...counts, sentence };
}

type QuorumState = Exclude<Quorum['state'], 'electing'>;

/**
 * A successful member list request proves quorum regardless of probe results. If that request fails while `/1.0`
 * responds, quorum is lost if too few voters can be up. LXD itself takes 10 s or more to report lost quorum.
 */
function stateOf(snapshot: ClusterSnapshot, nowMs: number, voters: number): QuorumState {
  if (voters === 0 || isCutOff(snapshot, nowMs)) return 'unknown';
  if (isDatabaseFailing(snapshot, nowMs)) return lacksVoters(snapshot, nowMs) ? 'lost' : 'unknown';
  return isMemberListCurrent(snapshot, nowMs) ? 'holds' : 'unknown';
}

type Counts = Pick<Quorum, 'voters' | 'present' | 'needed' | 'headroom'>;

export const DATABASE_STOPPED = 'The cluster database has stopped.';

function quorumSentence(state: QuorumState, counts: Counts, snapshot: ClusterSnapshot): string {
  const { voters, needed } = counts;
  switch (state) {
    case 'lost':
      return `Quorum is lost: ${votersReachable(counts, snapshot)}, ${needed} needed. ${DATABASE_STOPPED}`;
    case 'unknown':
      return voters === 0
        ? 'Quorum unknown: no voter is known.'
        : `Quorum unknown; ${needed} of ${formatVoters(voters)} needed.`;
    case 'holds':
      return holdsSentence(counts);
  }
}

/** Formats text such as "2 of 3 voters reachable", for use when only probe results are available. */
export function votersReachable(
  { voters, present }: Pick<Quorum, 'voters' | 'present'>,
  snapshot: ClusterSnapshot,
): string {
  const unknown = votingMembers(snapshot).filter(
    ({ probe, status }) => hasNoRoute(probe) && status !== 'Offline',
  ).length;
  if (unknown === 0) return `${present} of ${formatVoters(voters)} reachable`;
  return present === 0
    ? `${unknown} of ${formatVoters(voters)} in an unknown state`
    : `${present} of ${formatVoters(voters)} reachable and ${unknown} unknown`;
}

const formatVoters = (voters: number): string => `${voters} ${voters === 1 ? 'voter' : 'voters'}`;

function holdsSentence({ voters, present, needed, headroom }: Counts): string {
  const ofVoters = `${present} of ${formatVoters(voters)}`;
  if (present < needed) {
    return `Quorum holds, since the member list is available, but only ${ofVoters} ${present === 1 ? 'is' : 'are'} certain to be up.`;
  }
  const more = present < voters ? ' more' : '';
  const outcome =
    headroom === 0
      ? `losing ${voters === 1 ? 'it' : `one${more}`} stops the cluster database`
      : `can lose ${headroom}${more}`;
  return `Quorum holds, ${ofVoters} up: ${outcome}.`;
}
