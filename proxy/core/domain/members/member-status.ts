/**
 * Labels for the two sources of a member's state: the status that the cluster reports, and Rollcall's probe.
 */

import type {
  ClusterIdentity,
  ClusterSnapshot,
  FailureKind,
  Member,
  Probe,
  SnapshotFrame,
} from '#core/wire/snapshot.ts';
import { isFresh, isProbeFresh } from '../freshness.ts';
import { NEXT_HEARTBEAT_MS, heartbeatLagMs, offlineWithinMs } from '../server-timings.ts';
import { isStandalone } from './standalone.ts';

/** Defaults to LXD while the product is unknown. */
export const productName = ({ product }: Pick<ClusterIdentity, 'product'>): string =>
  product === 'incus' ? 'Incus' : 'LXD';

/** Names the source of member statuses. A standalone server reports none, so Rollcall derives it. */
export const statusSourceName = (snapshot: Pick<ClusterSnapshot, 'cluster' | 'members'>): string =>
  isStandalone(snapshot) ? 'Rollcall' : productName(snapshot.cluster);

/** Selects the icon that is shown for a member status. */
export type StatusShapeKind = 'online' | 'offline' | 'evacuated' | 'attention' | 'unknown';

/** The status that the cluster reports. If it is stale, the label is Unknown. */
export type ReportedStatus = { word: string; shape: StatusShapeKind; stale: boolean };

const SHAPES: ReadonlyMap<string, StatusShapeKind> = new Map([
  ['Online', 'online'],
  ['Offline', 'offline'],
  ['Evacuated', 'evacuated'],
  ['Evacuating', 'evacuated'],
  ['Restoring', 'evacuated'],
]);

/** Unrecognized statuses map to `attention`. */
export const shapeOf = (status: string): StatusShapeKind => SHAPES.get(status) ?? 'attention';

/** A member that is Blocked has a heartbeat, and keeps working unless it is the one that waits for an upgrade. */
export const isInService = (status: string | undefined): boolean =>
  status === 'Online' || status === 'Blocked';

export function reportedStatusOf(member: Member, frame: SnapshotFrame, nowMs: number): ReportedStatus {
  // A standalone server reports no status. It counts as Online only while it responds.
  const hasStopped =
    frame.cluster.clustered === false &&
    frame.parts.members.status === 'failed' &&
    member.probe.state !== 'answering';
  if (hasStopped || !isFresh(frame.parts.members, frame, nowMs))
    return { word: 'Unknown', shape: 'unknown', stale: true };
  return { word: member.status, shape: shapeOf(member.status), stale: false };
}

export type ProbeStatus = {
  state: Probe['state'] | 'unknown';
  word: string;
  /** True if the member responds much more slowly than usual. */
  slow?: boolean;
};

/** Each label must work both in a table cell and after a colon in a sentence. */
const FAILURE_LABELS: Readonly<Record<FailureKind, string>> = {
  refused: 'connection refused',
  unreachable: 'network unreachable',
  dns: 'name not found',
  timeout: 'no response',
  'tls-timeout': 'no response, TLS handshake timed out',
  reset: 'connection broken',
  'pin-mismatch': 'not the pinned certificate',
  untrusted: "Rollcall's certificate is not trusted",
  forbidden: "Rollcall's certificate is denied access",
  'not-found': 'cluster API not found',
  'not-implemented': 'not supported by this server',
  'not-clustered': 'not part of a cluster',
  'other-member': 'a different member responded',
  'lxd-error': 'the server returned an error',
  garbage: 'invalid response',
  blocked: 'the request is stalled on the server',
  'stale-view': 'outdated view',
};

/** Whether the host gave no sign of life, as opposed to refusing or breaking the connection. */
export const isSilence = (failure: Probe['failure']): boolean =>
  failure?.kind === 'timeout' || failure?.kind === 'tls-timeout' || failure?.kind === 'unreachable';

/** Whether the last member list had a heartbeat from after the member fell silent. Only the route to it had failed then. */
export const isHeardByCluster = (
  { probe, status, upgrade }: Member,
  { parts, cluster }: Pick<ClusterSnapshot, 'parts' | 'cluster'>,
): boolean =>
  probe.state === 'silent' &&
  isSilence(probe.failure) &&
  status === 'Online' &&
  // Incus lists an upgraded member as Online while it waits for the others.
  upgrade !== 'waiting' &&
  (parts.members.observedAtMs ?? 0) - probe.since.atMs > offlineWithinMs(cluster);

export const failureLabel = (kind: FailureKind): string => FAILURE_LABELS[kind];

/**
 * Whether Rollcall has no direct network route to a member that responds to forwarded requests. The failed
 * probe of such a member is not an outage.
 */
export const hasNoRoute = ({ state, failure }: Probe): boolean => state === 'pending' && failure !== null;

export const isUnresolved = ({ failure }: Probe): boolean => failure?.kind === 'dns';

/** Whether requests for the member's own figures should succeed, directly or through another member. */
export const isReadable = ({ probe, status }: Pick<Member, 'probe' | 'status'>): boolean =>
  probe.state === 'answering' || (hasNoRoute(probe) && isInService(status));

/** Whether the member was seen to appear in the member list, and has not accepted a probe yet. */
export const isJoining = ({ state, failure, since }: Probe): boolean =>
  state === 'pending' && failure === null && since.witnessed;

/** Whether an evacuated member responds, but cannot reach the cluster database. Any other would be listed as Offline. */
export const isPartitioned = ({ probe }: Pick<Member, 'probe'>): boolean =>
  probe.database?.state === 'failed';

/** Whether the member waits for the others to be upgraded. Its probes keep this current, even without a list. */
export const isWaiting = ({ upgrade, probe }: Member, frame: SnapshotFrame, nowMs: number): boolean =>
  upgrade === 'waiting' && isProbeFresh(probe, frame, nowMs);

/** Replaces the probe result of a waiting member, which would read as a fault. */
export const WAITING_LABEL = 'waiting for the upgrade';

/** After a restart, the member list can arrive while the probe result is still the one from history. */
const awaitsFirstProbe = ({ state, observedAtMs }: Probe, frame: SnapshotFrame, nowMs: number): boolean =>
  state === 'answering' &&
  (observedAtMs ?? 0) < frame.watchedSinceMs &&
  frame.parts.members.status !== 'pending' &&
  isProbeFresh({ observedAtMs: frame.watchedSinceMs }, frame, nowMs);

export function probeStatusOf(probe: Probe, frame: SnapshotFrame, nowMs: number): ProbeStatus {
  const noRoute = hasNoRoute(probe);
  const pending = probe.state === 'pending';
  // A probe that has been pending for too long is treated as stale.
  const dated = pending && !noRoute ? { observedAtMs: probe.observedAtMs ?? probe.since.atMs } : probe;
  if (!isProbeFresh(dated, frame, nowMs))
    return awaitsFirstProbe(probe, frame, nowMs)
      ? { state: 'pending', word: 'not probed yet' }
      : { state: 'unknown', word: 'unknown' };
  if (noRoute)
    return { state: 'pending', word: isUnresolved(probe) ? FAILURE_LABELS.dns : 'no route from here' };
  if (pending) return { state: 'pending', word: isJoining(probe) ? 'joining' : 'not probed yet' };
  if (probe.state === 'answering')
    return {
      state: 'answering',
      word: formatLatency(probe.latencyMs),
      ...(probe.slow === undefined ? {} : { slow: true }),
    };
  return {
    state: probe.state,
    word: probe.failure === null ? 'no response' : failureLabel(probe.failure.kind),
  };
}

/** Formats a latency with a precision that suits a TCP probe: `0.8 ms`, `12 ms`, `1.4 s`. */
export function formatLatency(ms: number | null): string {
  if (ms === null) return 'responding';
  if (ms < 9.95) return `${ms.toFixed(1)} ms`;
  return ms < 999.5 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

/**
 * Whether the member has responded since it got its current status. An earlier response says nothing about a
 * member that turned Offline: it may have failed since, with the next probe still waiting for its timeout.
 */
export const hasRespondedSinceStatus = ({ probe, statusSince }: Member): boolean =>
  probe.state === 'answering' && (probe.observedAtMs ?? 0) >= statusSince.atMs;

/** Whether the member recovered so recently that the cluster may still report it as Offline. */
export const awaitsHeartbeat = (
  { state, since }: Probe,
  nowMs: number,
  cluster: Pick<ClusterIdentity, 'offlineThresholdMs'>,
): boolean => state === 'answering' && nowMs - since.atMs <= NEXT_HEARTBEAT_MS + heartbeatLagMs(cluster);

/** A score for sorting members worst first. Higher is worse. */
export function memberSeverity(member: Member, frame: SnapshotFrame, nowMs: number): number {
  if (isWaiting(member, frame, nowMs)) return WAITING_SEVERITY;
  const { state, slow } = probeStatusOf(member.probe, frame, nowMs);
  return Math.max(
    STATUS_SEVERITY[reportedStatusOf(member, frame, nowMs).shape] + PROBE_SEVERITY[state],
    slow === true ? SLOW_SEVERITY : 0,
  );
}

const SLOW_SEVERITY = 15;
/** Below a member that has failed, and above a Blocked one that works. */
const WAITING_SEVERITY = 35;

const STATUS_SEVERITY: Readonly<Record<StatusShapeKind, number>> = {
  offline: 50,
  attention: 30,
  unknown: 20,
  evacuated: 10,
  online: 0,
};
const PROBE_SEVERITY: Readonly<Record<ProbeStatus['state'], number>> = {
  wrong: 45,
  silent: 40,
  unknown: 5,
  pending: 0,
  answering: 0,
};
