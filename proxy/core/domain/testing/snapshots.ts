/** Test factories for snapshots. By default, all data is healthy and was observed at `NOW_MS`. */

import type { RecordedEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import { NO_METRICS, type MemberMetrics } from '#core/wire/member-metrics.ts';
import type { Operation } from '#core/wire/operation.ts';
import type {
  ClusterSnapshot,
  FailureKind,
  Member,
  PartState,
  Probe,
  SlowPollState,
} from '#core/wire/snapshot.ts';
import { NO_TRUST, type Trust } from '#core/wire/trust.ts';
import type { Warning } from '#core/wire/warning.ts';
import { nextUpgrade, withUpgrade } from '../members/upgrade.ts';

/** Trust state in which the named members present a different certificate. */
export const presentedBy = (...by: string[]): Trust => ({
  pin: PIN,
  grant: null,
  others: [{ fingerprint: OTHER_PIN, notAfterMs: null, by, sinceMs: NOW_MS - MINUTE }],
});
export const PIN = `aaaaaaaaaaaa${'0'.repeat(52)}`;
export const OTHER_PIN = `bbbbbbbbbbbb${'0'.repeat(52)}`;

export const NOW_MS = Date.UTC(2026, 10, 23, 3, 12, 7);
export const POLL_INTERVAL_MS = 2000;
export const SECOND = 1000;
export const MINUTE = 60_000;
export const DAY = 86_400_000;

/** The maximum age that still counts as fresh. */
export const STILL_FRESH_MS = 3 * POLL_INTERVAL_MS;
export const TOO_OLD_MS = STILL_FRESH_MS + 1;

/** The default start time of every state. */
const LONG_AGO_MS = NOW_MS - DAY;

const failureOf = (kind: FailureKind) => ({ kind, message: `${kind} happened` });

export const ok = (ageMs = 0): PartState => ({
  status: 'ok',
  failure: null,
  observedAtMs: NOW_MS - ageMs,
  failingSinceMs: null,
});

export const pendingPart: PartState = {
  status: 'pending',
  failure: null,
  observedAtMs: null,
  failingSinceMs: null,
};

/** A part that has failed for `forMs`. `ageMs` is the age of its last value, or null if it never had one. */
export const failed = (kind: FailureKind, ageMs: number | null, forMs = ageMs ?? 0): PartState => ({
  status: 'failed',
  failure: failureOf(kind),
  observedAtMs: ageMs === null ? null : NOW_MS - ageMs,
  failingSinceMs: NOW_MS - forMs,
});

/** `forMs` is the duration of the probe's state, and `ageMs` is the age of the last probe. */
type Ages = { forMs?: number; ageMs?: number; witnessed?: boolean };

const probeOf = (state: Probe['state'], { forMs = DAY, ageMs = 0, witnessed = true }: Ages): Probe => ({
  state,
  latencyMs: null,
  version: '6.1',
  failure: null,
  observedAtMs: NOW_MS - ageMs,
  since: { atMs: NOW_MS - forMs, witnessed },
});

export const answering = (ages: Ages = {}): Probe => ({ ...probeOf('answering', ages), latencyMs: 2.4 });
export const silent = (ages: Ages = {}, kind: FailureKind = 'timeout'): Probe => ({
  ...probeOf('silent', ages),
  failure: failureOf(kind),
});
export const wrong = (kind: FailureKind, ages: Ages = {}): Probe => ({
  ...probeOf('wrong', ages),
  failure: failureOf(kind),
});
export const notProbed = (forMs = 0): Probe => ({
  ...probeOf('pending', { forMs, witnessed: false }),
  version: null,
  observedAtMs: null,
});

export const GIB = 2 ** 30;

/** Metrics of a healthy, lightly loaded member. */
export const vitals = (overrides: Partial<MemberMetrics> = {}): MemberMetrics => ({
  stateAtMs: NOW_MS,
  load: [0.5, 0.4, 0.3],
  uptimeS: 41 * 86_400,
  resourcesAtMs: NOW_MS,
  cpuThreads: 8,
  memory: { totalBytes: 64 * GIB, usedBytes: 16 * GIB, freeBytes: 40 * GIB },
  poolsAtMs: NOW_MS,
  fullestPool: { name: 'local', usedBytes: 200 * GIB, totalBytes: 1000 * GIB },
  instances: { running: 3, stopped: 1, frozen: 0, error: 0, other: 0, containers: 3, virtualMachines: 1 },
  ...overrides,
});

export const operation = (id: string, overrides: Partial<Operation> = {}): Operation => ({
  id,
  class: 'task',
  description: 'Creating instance',
  status: 'Running',
  status_code: 103,
  location: 'node-1',
  may_cancel: false,
  err: '',
  createdAtMs: NOW_MS - MINUTE,
  updatedAtMs: NOW_MS - SECOND,
  progress: null,
  subjects: ['/1.0/instances/web-1'],
  requestor: null,
  ...overrides,
});

export const warning = (uuid: string, overrides: Partial<Warning> = {}): Warning => ({
  uuid,
  location: 'node-1',
  project: '',
  type: 'Offline cluster member',
  severity: 'low',
  status: 'new',
  count: 1,
  last_message: 'Failed to send heartbeat request',
  entity_url: '',
  firstSeenAtMs: NOW_MS - MINUTE,
  lastSeenAtMs: NOW_MS,
  ...overrides,
});

/** The leader's warning about an offline member, which is identified only by its address. */
export const heartbeatWarning = (uuid: string, about: string, overrides: Partial<Warning> = {}): Warning =>
  warning(uuid, {
    last_message: `Failed to send heartbeat request: Put "https://${about}.example:8443/internal/database": context deadline exceeded`,
    ...overrides,
  });

/** A running container. */
export const instance = (name: string, location: string, overrides: Partial<Instance> = {}): Instance => ({
  name,
  project: 'default',
  type: 'container',
  status: 'Running',
  location,
  architecture: 'x86_64',
  description: '',
  ephemeral: false,
  stateful: false,
  profiles: ['default'],
  createdAtMs: 1,
  lastUsedAtMs: 2,
  ...overrides,
});

export const lifecycle = (id: number, overrides: Partial<RecordedEvent> = {}): RecordedEvent => ({
  id,
  atMs: NOW_MS + id,
  action: 'instance-started',
  source: '/1.0/instances/web-1',
  subject: 'web-1',
  project: 'default',
  location: 'node-1',
  requestor: { username: 'ops', protocol: 'tls', address: '10.0.0.9' },
  ...overrides,
});

/** The member is a voter by default. */
export function member(name: string, overrides: Partial<Member> = {}): Member {
  const { roles = ['database'] } = overrides;
  return {
    server_name: name,
    url: `https://${name}.example:8443`,
    database: roles.some((role) => role.startsWith('database')),
    status: 'Online',
    message: 'Fully operational',
    architecture: 'x86_64',
    roles,
    failure_domain: 'default',
    description: '',
    config: {},
    groups: ['default'],
    statusSince: { atMs: LONG_AGO_MS, witnessed: true },
    probe: answering(),
    vitals: NO_METRICS,
    ...overrides,
  };
}

export const online = (name: string, roles?: string[], overrides: Partial<Member> = {}): Member =>
  member(name, roles === undefined ? overrides : { ...overrides, roles });

/** A member that changed from Online to `status`, `forMs` ago. */
const withStatus = (
  name: string,
  status: string,
  message: string,
  forMs: number,
  overrides: Partial<Member>,
): Member =>
  member(name, { status, message, statusSince: { atMs: NOW_MS - forMs, witnessed: true }, ...overrides });

export const NO_HEARTBEAT = 'No heartbeat for 20.465676514s (2026-11-23 03:07:46.534323486 +0000 UTC)';
export const offline = (name: string, forMs = 4 * MINUTE, overrides: Partial<Member> = {}): Member =>
  withStatus(name, 'Offline', NO_HEARTBEAT, forMs, { probe: silent({ forMs }), ...overrides });

export const evacuated = (name: string, forMs = 4 * MINUTE, overrides: Partial<Member> = {}): Member =>
  withStatus(name, 'Evacuated', 'Unavailable due to maintenance', forMs, overrides);

export const blocked = (name: string, message: string, overrides: Partial<Member> = {}): Member =>
  withStatus(name, 'Blocked', message, 4 * MINUTE, overrides);

/** Three healthy voters. The first is the leader. */
export const threeHealthy = (): Member[] => [
  online('node-1', ['database-leader', 'database']),
  online('node-2'),
  online('node-3'),
];

/** Creates `node-1` to `node-N` by calling `create` with each name and its 1-based number. */
export const memberRow = (count: number, create: (name: string, number: number) => Member): Member[] =>
  Array.from({ length: count }, (_, index) => create(`node-${index + 1}`, index + 1));

/** A slow poll with a 10 s interval that last succeeded `ageMs` ago. */
export const pollState = (ageMs = 0): SlowPollState => ({ ...ok(ageMs), everyMs: 10 * SECOND });

type Parts = Partial<ClusterSnapshot['parts']>;
type SlowPollOverrides = Partial<ClusterSnapshot['rings']>;
export type SnapshotOverrides = Partial<Omit<ClusterSnapshot, 'parts' | 'rings'>> & {
  parts?: Parts;
  rings?: SlowPollOverrides;
};

function withInferredUpgrade(snapshot: ClusterSnapshot): ClusterSnapshot {
  if (snapshot.upgrade !== undefined) return snapshot;
  const decision = nextUpgrade(undefined, {
    snapshot,
    previous: () => undefined,
    currentVersion: ({ probe }) => (probe.state === 'answering' ? probe.version : null),
  });
  return decision === null ? snapshot : withUpgrade(snapshot, decision);
}

/** Creates a healthy snapshot with the given overrides. */
export function snapshotOf({
  parts = {},
  rings: slowPolls = {},
  ...overrides
}: SnapshotOverrides = {}): ClusterSnapshot {
  return withInferredUpgrade({
    cluster: {
      key: 'prod',
      name: 'prod',
      demo: false,
      product: 'lxd',
      serverVersion: '6.1',
      answeringMember: 'node-1',
      clustered: true,
    },
    observedAtMs: NOW_MS,
    watchedSinceMs: LONG_AGO_MS,
    rollCallIntervalMs: POLL_INTERVAL_MS,
    probeIntervalMs: POLL_INTERVAL_MS,
    parts: { server: ok(), cluster: ok(), members: ok(), groups: ok(), ...parts },
    rings: {
      state: pollState(),
      resources: pollState(),
      pools: pollState(),
      instances: pollState(),
      operations: pollState(),
      warnings: pollState(),
      events: pollState(),
      ...slowPolls,
    },
    groups: [{ name: 'default', description: '', members: [] }],
    pools: [],
    leadership: { member: 'node-1', since: { atMs: LONG_AGO_MS, witnessed: false }, previous: null },
    recording: { state: 'recording', sinceMs: null, reason: null, firstMs: null },
    certificates: { clientNotAfterMs: null, serverNotAfterMs: null },
    trust: NO_TRUST,
    members: threeHealthy(),
    operations: [],
    warnings: [],
    ...overrides,
  });
}

export function shuttingDownFor(ms: number): NonNullable<Member['disruption']> {
  const atMs = NOW_MS - ms;
  const start = { atMs, witnessed: true };
  const outage = {
    since: start,
    lastSeenAtMs: atMs,
    shutDownAtMs: atMs,
    contact: 'responding',
    silentSince: null,
    backAtMs: null,
    restarted: false,
    rebooted: null,
    bootAtMs: null,
    planned: false,
    withRollcall: false,
  } as const;
  return {
    cause: 'failure',
    phase: 'stopping',
    since: start,
    phaseAtMs: atMs,
    quietAtMs: null,
    healed: false,
    outage,
  };
}
