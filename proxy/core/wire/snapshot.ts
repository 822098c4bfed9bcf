/**
 * A snapshot is the state of a cluster after one poll. Fields from LXD keep their snake_case names, and
 * fields that Rollcall adds are camelCase. Timestamps are Unix time in integer milliseconds, on the proxy's
 * clock.
 */

import * as z from 'zod/mini';
import type { ActionRun } from './action.ts';
import { Disruption } from './disruption.ts';
import { Recording } from './history-point.ts';
import { HostIdentity, PendingReboot } from './host.ts';
import { LiveIncident, SilenceScope } from './incident.ts';
import { InstanceProblem } from './instance-problem.ts';
import { EndedMaintenanceRun, MaintenanceSummary } from './maintenance-summary.ts';
import { Maintenance, OutOfServiceMembers } from './maintenance.ts';
import { MemberMetrics } from './member-metrics.ts';
import { Operation } from './operation.ts';
import { OwnHost } from './own-host.ts';
import { ProblemRecord } from './problem.ts';
import { Since } from './since.ts';
import { Thresholds } from './thresholds.ts';
import { Trust } from './trust.ts';
import { UnavailableResource } from './unavailable.ts';
import { Upgrade, UpgradeRole } from './upgrade.ts';
import { Warning } from './warning.ts';

export { Since };

/**
 * Why a request failed.
 * - `blocked`: the server accepted the request but stalled, for example during a leader election.
 * - `stale-view`: the responding member listed itself as Offline, which happens right after an election.
 * - `lxd-error`: the server returned a 5xx response, for example because quorum is lost.
 */
export const FailureKind = z.enum([
  'refused',
  'unreachable',
  'dns',
  'timeout',
  'tls-timeout',
  'reset',
  'pin-mismatch',
  'untrusted',
  'forbidden',
  'not-found',
  'not-implemented',
  'not-clustered',
  'other-member',
  'lxd-error',
  'garbage',
  'blocked',
  'stale-view',
]);
export type FailureKind = z.infer<typeof FailureKind>;

/** `message` is for display only. Branch on `kind`. `wasSent` is set if a request timed out on an open connection. */
export const Failure = z.object({
  kind: FailureKind,
  message: z.string(),
  wasSent: z.exactOptional(z.literal(true)),
});
export type Failure = z.infer<typeof Failure>;

/**
 * The status of one polled resource, such as the member list. If a request fails, the last good value is
 * kept, and `observedAtMs` is the time it was read (null if never). `refused` means that Rollcall's
 * certificate lacks permission.
 */
export const PartState = z.object({
  status: z.enum(['pending', 'ok', 'refused', 'unsupported', 'failed']),
  failure: z.nullable(Failure),
  observedAtMs: z.nullable(z.number()),
  failingSinceMs: z.nullable(z.number()),
});
export type PartState = z.infer<typeof PartState>;

/**
 * Whether a member can read the cluster database. It is `failed` only if another member could read it meanwhile, and
 * `unknown` until the first request has had a result.
 */
export const DatabaseReading = z.object({
  state: z.enum(['served', 'failed', 'unknown']),
  since: Since,
  observedAtMs: z.number(),
});
export type DatabaseReading = z.infer<typeof DatabaseReading>;

/**
 * The result of Rollcall's direct health check of a member, which sends `GET /1.0` over TLS.
 * - `silent`: the member did not respond.
 * - `wrong`: the certificate, name or body was unexpected, or the member was removed.
 * - `pending`: the member has not been probed yet or is still joining. If `failure` is set, there is no route to it.
 */
export const Probe = z.object({
  state: z.enum(['pending', 'answering', 'silent', 'wrong']),
  /** Time until the full response arrived. Null unless the state is `answering`. */
  latencyMs: z.nullable(z.number()),
  /** `environment.server_version` from the last response. */
  version: z.nullable(z.string()),
  failure: z.nullable(Failure),
  /** When the last probe finished. Null before the first probe. */
  observedAtMs: z.nullable(z.number()),
  since: Since,
  /**
   * The URL at which the member responded, if it differs from the listed `url`, which may be on a private
   * network.
   */
  url: z.exactOptional(z.string()),
  /** Set while the member consistently responds much more slowly than usual. */
  slow: z.exactOptional(z.object({ usualMs: z.number(), sinceMs: z.number() })),
  /** Set while the member is evacuated and responds, because its status then hides its heartbeat. */
  database: z.exactOptional(DatabaseReading),
});
export type Probe = z.infer<typeof Probe>;

/**
 * A member as returned by `GET /1.0/cluster/members?recursion=1` (API extension `clustering` and its
 * successors).
 */
export const LxdMember = z.object({
  server_name: z.string(),
  url: z.string(),
  /** True for a leader, voter or stand-by. It does not indicate database health. */
  database: z.boolean(),
  /** Online, Offline, Evacuated, Blocked, Evacuating or Restoring. New values can appear. */
  status: z.string(),
  /**
   * Free text from the server. Change detection ignores the numbers in it, because they differ on every read.
   */
  message: z.string(),
  architecture: z.string(),
  roles: z.array(z.string()),
  failure_domain: z.string(),
  description: z.string(),
  config: z.record(z.string(), z.string()),
  groups: z.array(z.string()),
});
export type LxdMember = z.infer<typeof LxdMember>;

/**
 * A member with the status that the cluster reports, Rollcall's probe result and its metrics. The status and
 * the probe result are always kept separate.
 */
export const Member = z.extend(LxdMember, {
  statusSince: Since,
  probe: Probe,
  vitals: MemberMetrics,
  /** Set if the cluster evacuated the member automatically after `cluster.healing_threshold`. */
  evacuatedBy: z.exactOptional(z.literal('cluster')),
  /** The latest evacuation or restore. It is cleared shortly after the member is back in service. */
  maintenance: z.exactOptional(Maintenance),
  /**
   * The number of instances still running on an Evacuated member after the evacuation ended. Omitted if they
   * were not counted.
   */
  leftRunning: z.exactOptional(z.number()),
  /** Omitted until the member has responded. */
  host: z.exactOptional(HostIdentity),
  /** The current or the latest disruption. `evacuatedBy` and `pendingReboot` derive from it. */
  disruption: z.exactOptional(Disruption),
  pendingReboot: z.exactOptional(PendingReboot),
  /** Set if the member evacuated itself when its host shut down. Nothing restores it automatically. */
  evacuatedAtShutdown: z.exactOptional(z.literal(true)),
  /** The pools and networks that were unavailable when the member was last checked. Omitted if none were. */
  unavailable: z.exactOptional(z.array(UnavailableResource)),
  awaitsCheck: z.exactOptional(z.literal(true)),
  /** Set during an upgrade, if the member's part in it is known. */
  upgrade: z.exactOptional(UpgradeRole),
});
export type Member = z.infer<typeof Member>;

/** A group as returned by `GET /1.0/cluster/groups?recursion=1` (API extension `clustering_groups`). */
export const ClusterGroup = z.object({
  name: z.string(),
  description: z.string(),
  members: z.array(z.string()),
});
export type ClusterGroup = z.infer<typeof ClusterGroup>;

/**
 * The status of a resource that is polled at low frequency to limit the load on the cluster. `everyMs` is the
 * current polling interval, which increases when responses are slow.
 */
export const SlowPollState = z.extend(PartState, { everyMs: z.number() });
export type SlowPollState = z.infer<typeof SlowPollState>;

/**
 * The status of each low-frequency poll. `state`, `resources` and `pools` are polled per member and
 * aggregated here. `events` is the status of the event stream. If it is `ok` with a `failure`, the stream covers
 * only the default project.
 */
export const SlowPolls = z.object({
  state: SlowPollState,
  resources: SlowPollState,
  pools: SlowPollState,
  instances: z.extend(SlowPollState, {
    outdated: z.optional(z.literal(true)),
  }),
  operations: SlowPollState,
  warnings: SlowPollState,
  events: SlowPollState,
});
export type SlowPolls = z.infer<typeof SlowPolls>;

/**
 * The total space of a storage pool across the cluster. A remote pool is counted once, and local pools are
 * summed. `members` is the number of members that reported the pool.
 */
export const PoolTotal = z.object({
  name: z.string(),
  driver: z.nullable(z.string()),
  remote: z.nullable(z.boolean()),
  usedBytes: z.number(),
  totalBytes: z.number(),
  members: z.number(),
  lastReadAtMs: z.exactOptional(z.number()),
});
export type PoolTotal = z.infer<typeof PoolTotal>;

/** Nullable fields are null until the cluster has reported them. */
export const ClusterIdentity = z.object({
  /** The cluster's ID in URLs, which is its name in the configuration. */
  key: z.string(),
  name: z.string(),
  /** True for a simulated cluster. Every page must label it as such. */
  demo: z.boolean(),
  product: z.nullable(z.enum(['lxd', 'incus'])),
  serverVersion: z.nullable(z.string()),
  /** The `environment.server_name` of the member that returned the member list. */
  answeringMember: z.nullable(z.string()),
  clustered: z.nullable(z.boolean()),
  /** The server supports read-only TLS identities (LXD API extension `access_management_tls`). */
  hasIdentities: z.exactOptional(z.literal(true)),
  /** Whether the server has the API extension `cluster_healing`. Omitted if that was not recorded. */
  hasHealing: z.exactOptional(z.boolean()),
  /** The base URL of the server's own web UI, if configured. */
  uiUrl: z.exactOptional(z.string()),
  /** The operator chose a certificate with write access and turned off the warning about it. */
  allowWriteAccess: z.exactOptional(z.literal(true)),
  /** Set if the configuration has a `ceph` section for the cluster. */
  monitorsCeph: z.exactOptional(z.literal(true)),
  /** `cluster.offline_threshold`, as read or configured. Omitted if it is the default, or unknown. */
  offlineThresholdMs: z.exactOptional(z.number()),
  /** Omitted if Rollcall runs outside this cluster, or has not found itself in it. */
  ownHost: z.exactOptional(OwnHost),
});
export type ClusterIdentity = z.infer<typeof ClusterIdentity>;

/** The database leader. `previous` is null unless this proxy process observed the change. */
export const Leadership = z.object({ member: z.string(), since: Since, previous: z.nullable(z.string()) });
export type Leadership = z.infer<typeof Leadership>;

/** Skips validation, so that the action schemas stay out of the initial browser bundle. */
const UnvalidatedActionRun: z.ZodMiniType<ActionRun> = z.any();

/**
 * A snapshot without its members, operations and warnings. It is small enough to send in full with every
 * update.
 */
export const SnapshotFrame = z.object({
  cluster: ClusterIdentity,
  /** When the snapshot was assembled. Each polled resource and each probe has its own, earlier timestamp. */
  observedAtMs: z.number(),
  /** When this proxy process started polling the cluster. */
  watchedSinceMs: z.number(),
  rollCallIntervalMs: z.number(),
  probeIntervalMs: z.number(),
  parts: z.object({ server: PartState, cluster: PartState, members: PartState, groups: PartState }),
  /** The state of each slow poll. The name is part of the API. */
  rings: SlowPolls,
  groups: z.array(ClusterGroup),
  /** Sorted by name. */
  pools: z.array(PoolTotal),
  leadership: z.nullable(Leadership),
  /** Set from the first new version to the last. */
  upgrade: z.exactOptional(Upgrade),
  certificates: z.object({
    clientNotAfterMs: z.nullable(z.number()),
    serverNotAfterMs: z.nullable(z.number()),
    /** Set if a metrics certificate is configured. */
    metricsNotAfterMs: z.exactOptional(z.number()),
  }),
  trust: Trust,
  recording: Recording,
  /** Omitted if the defaults apply. */
  thresholds: z.exactOptional(Thresholds),
  /** The open incident. It is set only in live snapshots. */
  incident: z.exactOptional(LiveIncident),
  /** Set only in live snapshots, and only if a member is out of service. The name is part of the API. */
  parked: z.exactOptional(OutOfServiceMembers),
  /** The silences that are in effect. Set only in live snapshots, and only if there are any. */
  silences: z.exactOptional(z.array(SilenceScope)),
  /** How many instances ran when history last saw them. Set only in live snapshots, until a list has been read. */
  lastRunning: z.exactOptional(z.number()),
  /** The active rolling maintenance run. */
  maintenanceRun: z.exactOptional(MaintenanceSummary),
  /** The latest run that ended within a day. */
  endedMaintenanceRun: z.exactOptional(EndedMaintenanceRun),
  /** Running and recently finished actions, newest first. */
  actions: z.exactOptional(z.array(UnvalidatedActionRun)),
});
export type SnapshotFrame = z.infer<typeof SnapshotFrame>;

/**
 * Members are in join order, as LXD lists them. Operations are sorted running first, then newest first.
 * Warnings are sorted worst first.
 */
export const ClusterSnapshot = z.extend(SnapshotFrame, {
  members: z.array(Member),
  operations: z.array(Operation),
  warnings: z.array(Warning),
  /** Open problems, those of watched instances first. Omitted if there are none. */
  instanceProblems: z.exactOptional(z.array(InstanceProblem)),
  /**
   * The open problems and those that ended in the last 10 minutes, sorted by key. Omitted in data gaps.
   */
  problems: z.exactOptional(z.array(ProblemRecord)),
});
export type ClusterSnapshot = z.infer<typeof ClusterSnapshot>;
