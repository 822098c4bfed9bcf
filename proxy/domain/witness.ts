/**
 * Labels for the two sources of a member's state: the status that the cluster reports, and Rollcall's probe.
 */
import { formatDuration } from './duration.ts';
import { isFresh, isProbeFresh } from './freshness.ts';
import type { ClusterIdentity, FailureKind, Member, Probe, SnapshotFrame } from '../wire/snapshot.ts';

/** Defaults to LXD while the product is unknown. */
export const productName = ({ product }: Pick<ClusterIdentity, 'product'>): string =>
  product === 'incus' ? 'Incus' : 'LXD';

/** The icon for a status. */
export type Shape = 'online' | 'offline' | 'evacuated' | 'attention' | 'unknown';

/** The status that the cluster reports. If it is stale, the label is Unknown. */
export type LxdWord = { word: string; shape: Shape; stale: boolean };

const SHAPES: ReadonlyMap<string, Shape> = new Map([
  ['Online', 'online'],
  ['Offline', 'offline'],
  ['Evacuated', 'evacuated'],
  ['Evacuating', 'evacuated'],
  ['Restoring', 'evacuated'],
]);

/** Unrecognized statuses map to `attention`. */
export const shapeOf = (status: string): Shape => SHAPES.get(status) ?? 'attention';

export function lxdWord(member: Member, frame: SnapshotFrame, nowMs: number): LxdWord {
  if (!isFresh(frame.parts.members, frame, nowMs)) return { word: 'Unknown', shape: 'unknown', stale: true };
  return { word: member.status, shape: shapeOf(member.status), stale: false };
}

export type OurWord = {
  state: Probe['state'] | 'unknown';
  word: string;
  /** The member responds much more slowly than usual. */
  slow?: boolean;
};

/** Each label must work both in a table cell and after a colon in a sentence. */
const FAILURE_WORDS: Readonly<Record<FailureKind, string>> = {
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

export const failureWord = (kind: FailureKind): string => FAILURE_WORDS[kind];

/**
 * The member responds to forwarded requests, but this machine has no direct route to it. Its failed probe is
 * therefore not an outage.
 */
export const isOutOfReach = ({ state, failure }: Probe): boolean => state === 'pending' && failure !== null;

export function ourWord(probe: Probe, frame: SnapshotFrame, nowMs: number): OurWord {
  const outOfReach = isOutOfReach(probe);
  const pending = probe.state === 'pending';
  // A probe that has been pending for too long is treated as stale.
  const dated = pending && !outOfReach ? { observedAtMs: probe.since.atMs } : probe;
  if (!isProbeFresh(dated, frame, nowMs)) return { state: 'unknown', word: 'unknown' };
  if (outOfReach) return { state: 'pending', word: 'no route from here' };
  if (pending) return { state: 'pending', word: 'not probed yet' };
  if (probe.state === 'answering')
    return {
      state: 'answering',
      word: formatLatency(probe.latencyMs),
      ...(probe.slow === undefined ? {} : { slow: true }),
    };
  return {
    state: probe.state,
    word: probe.failure === null ? 'no response' : failureWord(probe.failure.kind),
  };
}

/** Formats a latency with a precision that suits a TCP probe: `0.8 ms`, `12 ms`, `1.4 s`. */
export function formatLatency(ms: number | null): string {
  if (ms === null) return 'responding';
  if (ms < 9.95) return `${ms.toFixed(1)} ms`;
  return ms < 999.5 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

/**
 * How long a recovered member may lack a heartbeat. The leader sends one every 10 s and records it a few
 * seconds later.
 */
const NEXT_HEARTBEAT_MS = 30_000;

/** Whether the member started responding too recently for its Offline status to have cleared. */
export const awaitsHeartbeat = ({ state, since }: Probe, nowMs: number): boolean =>
  state === 'answering' && nowMs - since.atMs <= NEXT_HEARTBEAT_MS;

/**
 * Describes a conflict between the reported status and the probe, or returns null if they agree. Evacuated
 * takes precedence over Offline, so only the probe shows whether an evacuated member is down.
 */
export function contradiction(member: Member, frame: SnapshotFrame, nowMs: number): string | null {
  const lxd = lxdWord(member, frame, nowMs);
  const ours = ourWord(member.probe, frame, nowMs);
  if (lxd.stale || ours.state === 'unknown' || ours.state === 'pending') return null;
  const says = `${productName(frame.cluster)} reports ${lxd.word}`;
  if (ours.state === 'wrong') return `${says}; unexpected response: ${ours.word}.`;
  if (ours.state === 'answering') {
    if (lxd.shape !== 'offline') return null;
    if (awaitsHeartbeat(member.probe, nowMs)) return `${says}; it is back, waiting for its next heartbeat.`;
    return `${says}, but it is reachable: its heartbeats do not arrive, or a clock is wrong.`;
  }
  if (lxd.shape === 'offline') return null;
  const { atMs, witnessed } = member.probe.since;
  const lasting = `${witnessed ? '' : 'at least '}${formatDuration(nowMs - atMs)}`;
  return `${says}; unreachable for ${lasting} (${ours.word}).`;
}

/** A score for sorting members worst first. Higher is worse. */
export function trouble(member: Member, frame: SnapshotFrame, nowMs: number): number {
  const { state, slow } = ourWord(member.probe, frame, nowMs);
  return Math.max(troubleOf(lxdWord(member, frame, nowMs).shape, state), slow === true ? SLOW_TROUBLE : 0);
}

const SLOW_TROUBLE = 15;

const TROUBLE_BY_LXD: Readonly<Record<Shape, number>> = {
  offline: 50,
  attention: 30,
  unknown: 20,
  evacuated: 10,
  online: 0,
};
const TROUBLE_BY_US: Readonly<Record<OurWord['state'], number>> = {
  wrong: 45,
  silent: 40,
  unknown: 5,
  pending: 0,
  answering: 0,
};

/** Like `memberSeverity`, but for given states, such as those from the history. */
export const troubleOf = (lxd: Shape, ours: OurWord['state']): number =>
  TROUBLE_BY_LXD[lxd] + TROUBLE_BY_US[ours];
