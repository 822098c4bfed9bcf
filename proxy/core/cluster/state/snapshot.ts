/** Pure functions that apply poll results to a cluster snapshot. */

import { isLeader } from '#core/domain/database/roles.ts';
import { isFresh, isProbeFresh } from '#core/domain/freshness.ts';
import { isInService, isJoining } from '#core/domain/members/member-status.ts';
import { predecessorsOf } from '#core/domain/members/predecessors.ts';
import { ELECTION_LIMIT_MS, NEXT_HEARTBEAT_MS, heartbeatLagMs } from '#core/domain/server-timings.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import { IDENTITIES_EXTENSION } from '#core/lxd/read/grant.ts';
import { NO_METRICS } from '#core/wire/member-metrics.ts';
import type {
  ClusterGroup,
  ClusterSnapshot,
  Failure,
  Leadership,
  LxdMember,
  Member,
  PartState,
  Probe,
  SlowPollState,
  SlowPolls,
  Since,
} from '#core/wire/snapshot.ts';
import { NO_TRUST } from '#core/wire/trust.ts';
import { PENDING, failedAt, succeededAt } from './part.ts';

export type PartName = keyof ClusterSnapshot['parts'];

export type PolledClusterInfo = {
  key: string;
  name: string;
  demo: boolean;
  rollCallIntervalMs: number;
  probeIntervalMs: number;
};

/** Creates the snapshot of a cluster that has not responded yet. */
export function firstSnapshot(cluster: PolledClusterInfo, nowMs: number): ClusterSnapshot {
  const { key, name, demo, rollCallIntervalMs, probeIntervalMs } = cluster;
  return {
    cluster: { key, name, demo, product: null, serverVersion: null, answeringMember: null, clustered: null },
    observedAtMs: nowMs,
    watchedSinceMs: nowMs,
    rollCallIntervalMs,
    probeIntervalMs,
    parts: { server: PENDING, cluster: PENDING, members: PENDING, groups: PENDING },
    rings: {
      state: NOT_POLLED,
      resources: NOT_POLLED,
      pools: NOT_POLLED,
      instances: NOT_POLLED,
      operations: NOT_POLLED,
      warnings: NOT_POLLED,
      events: NOT_POLLED,
    },
    groups: [],
    pools: [],
    leadership: null,
    certificates: { clientNotAfterMs: null, serverNotAfterMs: null },
    trust: NO_TRUST,
    recording: { state: 'recording', sinceMs: null, reason: null, firstMs: null },
    members: [],
    operations: [],
    warnings: [],
  };
}

const NOT_POLLED: SlowPollState = { ...PENDING, everyMs: 0 };

const withPart = (snapshot: ClusterSnapshot, part: PartName, state: PartState): ClusterSnapshot => ({
  ...snapshot,
  parts: { ...snapshot.parts, [part]: state },
});

/** Marks one section of the snapshot, such as the member list, as successfully fetched. */
export const withSuccess = (snapshot: ClusterSnapshot, part: PartName, nowMs: number): ClusterSnapshot =>
  withPart(snapshot, part, succeededAt(nowMs));

/** Records why a successfully fetched section of the snapshot is incomplete. */
export const withLeftOut = (
  snapshot: ClusterSnapshot,
  part: PartName,
  leftOut: Failure | null | undefined,
): ClusterSnapshot =>
  leftOut === null || leftOut === undefined
    ? snapshot
    : withPart(snapshot, part, { ...snapshot.parts[part], failure: leftOut });

/** Records that fetching a section of the snapshot failed. Its last value and timestamp are preserved. */
export function withFailure(
  snapshot: ClusterSnapshot,
  part: PartName,
  failure: Failure,
  nowMs: number,
): ClusterSnapshot {
  return withPart(snapshot, part, failedAt(snapshot.parts[part], failure, nowMs));
}

export const withSlowPollState = (
  snapshot: ClusterSnapshot,
  poll: keyof SlowPolls,
  state: SlowPollState,
): ClusterSnapshot => ({ ...snapshot, rings: { ...snapshot.rings, [poll]: state } });

export function withServer(snapshot: ClusterSnapshot, server: ServerInfo, nowMs: number): ClusterSnapshot {
  const { product, version, clustered, apiExtensions } = server;
  const updated = withSuccess(snapshot, 'server', nowMs);
  const { hasIdentities: _before, ...cluster } = updated.cluster;
  return {
    ...updated,
    cluster: {
      ...cluster,
      product,
      serverVersion: version,
      clustered,
      hasHealing: apiExtensions.has('cluster_healing'),
      ...(apiExtensions.has(IDENTITIES_EXTENSION) ? { hasIdentities: true } : {}),
    },
  };
}

/** Applies a member list. `answeringMember` is the member that returned it, or null if unknown. */
export function withMembers(
  snapshot: ClusterSnapshot,
  listed: readonly LxdMember[],
  answeringMember: string | null,
  nowMs: number,
): ClusterSnapshot {
  // After a gap without a fresh list, the exact time of a status change is unknown.
  const list = snapshot.parts.members;
  const witnessed = list.status !== 'pending' && isFresh(list, snapshot, nowMs);
  const predecessor = predecessorsOf(snapshot.members, listed);
  const members = listed.map((member): Member => {
    const known = predecessor(member);
    const since = { atMs: nowMs, witnessed };
    const probe =
      known?.url === member.url
        ? known.probe
        : unprobed({ atMs: nowMs, witnessed: witnessed && known === undefined });
    // A member that went Offline while Rollcall was stopped cannot be assumed to have responded throughout.
    const hasFailedUnseen =
      list.status === 'pending' && member.status === 'Offline' && isInService(known?.status);
    return {
      ...member,
      statusSince: known !== undefined && known.status === member.status ? known.statusSince : since,
      probe: hasFailedUnseen && probe.state === 'answering' ? { ...probe, since } : probe,
      vitals: known?.vitals ?? NO_METRICS,
    };
  });
  const updated = withSuccess(snapshot, 'members', nowMs);
  return {
    ...updated,
    cluster: { ...updated.cluster, answeringMember },
    members,
    leadership: leadershipOf(members, snapshot.leadership, predecessor, {
      atMs: nowMs,
      witnessed: sawElection(snapshot.parts.members, nowMs),
    }),
  };
}

/** An election blocks the member list. If that returns in time, the time of the leader change counts as known. */
const sawElection = ({ status, observedAtMs }: PartState, nowMs: number): boolean =>
  status !== 'pending' && observedAtMs !== null && nowMs - observedAtMs <= ELECTION_LIMIT_MS;

/**
 * No leader is listed during an election, so the previous one is retained until a new one appears. A rename
 * is not a change of leader.
 */
function leadershipOf(
  members: readonly Member[],
  was: Leadership | null,
  predecessor: (member: LxdMember) => Member | undefined,
  since: Since,
): Leadership | null {
  const leader = members.find((member) => isLeader(member.roles));
  if (leader === undefined) return was;
  const { server_name: member } = leader;
  if (member === was?.member) return was;
  if (was !== null && predecessor(leader)?.server_name === was.member) return { ...was, member };
  return { member, since, previous: was?.member ?? null };
}

export const withGroups = (
  snapshot: ClusterSnapshot,
  groups: ClusterGroup[],
  nowMs: number,
): ClusterSnapshot => ({
  ...withSuccess(snapshot, 'groups', nowMs),
  groups,
});

const unprobed = (since: Since): Probe => ({
  state: 'pending',
  latencyMs: null,
  version: null,
  failure: null,
  observedAtMs: null,
  since,
});

/**
 * The result of a probe. `version` is null if the member responded only to an anonymous request, and `url` is
 * set if it responded at an address other than the listed one.
 * An `outOfReach` result means that the member is running but this host has no route to it.
 */
export type ProbeFinding =
  | { latencyMs: number; version: string | null; url?: string }
  | { failure: Failure }
  | { outOfReach: Failure };

/** Failures in which a server responded, but not as this member of this cluster. */
const WRONG_SERVER_FAILURES: ReadonlySet<Failure['kind']> = new Set([
  'pin-mismatch',
  'untrusted',
  'forbidden',
  'not-found',
  'not-implemented',
  'not-clustered',
  'other-member',
  'lxd-error',
  'garbage',
]);

export type TimedProbeFinding = { finding: ProbeFinding; atMs: number };

/** Applies probe results by member URL. Results for URLs that are no longer listed are ignored. */
export const withProbes = (
  snapshot: ClusterSnapshot,
  findings: ReadonlyMap<string, TimedProbeFinding>,
): ClusterSnapshot => ({
  ...snapshot,
  members: snapshot.members.map((member) => {
    const probe = findings.get(member.url);
    return probe === undefined ? member : { ...member, probe: nextProbe(member.probe, probe, snapshot) };
  }),
});

/** A member is listed before it has loaded the cluster's identities, which can take until its first heartbeat. */
const JOINING_FAILURES: ReadonlySet<Failure['kind']> = new Set([
  'untrusted',
  'forbidden',
  'not-clustered',
  'lxd-error',
]);

const isStillJoining = (
  was: Probe,
  { finding, atMs }: TimedProbeFinding,
  { cluster }: ClusterSnapshot,
): boolean =>
  isJoining(was) &&
  'failure' in finding &&
  JOINING_FAILURES.has(finding.failure.kind) &&
  Math.abs(atMs - was.since.atMs) < NEXT_HEARTBEAT_MS + heartbeatLagMs(cluster);

function nextProbe(was: Probe, timed: TimedProbeFinding, frame: ClusterSnapshot): Probe {
  const { finding, atMs: nowMs } = timed;
  if (isStillJoining(was, timed, frame)) return { ...was, observedAtMs: nowMs };
  const failure =
    'failure' in finding ? finding.failure : 'outOfReach' in finding ? finding.outOfReach : null;
  const state = stateOf(finding);
  const ofThisRun = was.observedAtMs !== null && was.observedAtMs >= frame.watchedSinceMs;
  // A member that rejected Rollcall's certificate may have been healthy long before it accepted it again.
  const witnessed = ofThisRun && isProbeFresh(was, frame, nowMs) && was.failure?.kind !== 'untrusted';
  return {
    state,
    latencyMs: 'latencyMs' in finding ? Math.round(finding.latencyMs * 10) / 10 : null,
    version: ('version' in finding ? finding.version : null) ?? was.version,
    failure,
    observedAtMs: nowMs,
    since: was.state === state ? was.since : { atMs: nowMs, witnessed },
    ...('url' in finding && finding.url !== undefined ? { url: finding.url } : {}),
  };
}

export function stateOf(finding: ProbeFinding): Probe['state'] {
  if ('outOfReach' in finding) return 'pending';
  if (!('failure' in finding)) return 'answering';
  return WRONG_SERVER_FAILURES.has(finding.failure.kind) ? 'wrong' : 'silent';
}
