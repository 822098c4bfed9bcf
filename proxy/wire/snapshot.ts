/**
 * The result of one poll. Fields from LXD keep their snake_case names, and fields that Rollcall adds are
 * camelCase. Timestamps are Unix time in integer milliseconds, on the proxy's clock.
 */
import * as z from 'zod/mini';
import type { ActionRun } from './action.ts';
import { Maintenance } from './maintenance.ts';
import { Recording } from './history-point.ts';
import { Operation } from './operation.ts';
import { Trust } from './trust.ts';
import { MemberMetrics } from './member-metrics.ts';
import { Warning } from './warning.ts';

/**
 * The start of a state. If `witnessed` is false, the state was first observed at `atMs` and may have started
 * earlier.
 */
export const Since = z.object({ atMs: z.number(), witnessed: z.boolean() });
export type Since = z.infer<typeof Since>;

/**
 * Why a request failed. `blocked` means that the server accepted the request but stalled, as during a leader
 * election. `stale-view` is a response in which the responding member lists itself as Offline, as happens
 * right after an election. `lxd-error` is a 5xx response, as returned without quorum.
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

/** `message` is for display only. Branch on `kind`. */
export const Failure = z.object({ kind: FailureKind, message: z.string() });
export type Failure = z.infer<typeof Failure>;

/**
 * The state of one part of a poll. A part that is not `ok` keeps its last good value, which was read at
 * `observedAtMs` (null if never). `refused` means that Rollcall's certificate lacks permission.
 */
export const PartState = z.object({
  status: z.enum(['pending', 'ok', 'refused', 'unsupported', 'failed']),
  failure: z.nullable(Failure),
  observedAtMs: z.nullable(z.number()),
  failingSinceMs: z.nullable(z.number()),
});
export type PartState = z.infer<typeof PartState>;

/**
 * Rollcall's direct check of a member: a TLS connection and `GET /1.0`. `silent` means no response. `wrong`
 * means an unexpected response, such as a different certificate or name, a removed member or an invalid body.
 * `pending` means not probed yet or, if `failure` is set, that there is no route to the member.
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
});
export type Probe = z.infer<typeof Probe>;

/** A member as LXD lists it. Source: `GET /1.0/cluster/members?recursion=1`, API extensions `clustering` and later. */
export const LxdMember = z.object({
  server_name: z.string(),
  url: z.string(),
  /** True for a leader, voter or stand-by. It does not indicate database health. */
  database: z.boolean(),
  /** Online, Offline, Evacuated, Blocked, Evacuating or Restoring. New values can appear. */
  status: z.string(),
  /** Free text. Comparisons ignore its numbers, which change on every read. */
  message: z.string(),
  architecture: z.string(),
  roles: z.array(z.string()),
  failure_domain: z.string(),
  description: z.string(),
  config: z.record(z.string(), z.string()),
  groups: z.array(z.string()),
});
export type LxdMember = z.infer<typeof LxdMember>;

/** A member with its reported status, probe and metrics. The status and the probe are never merged. */
export const Member = z.extend(LxdMember, {
  statusSince: Since,
  probe: Probe,
  vitals: MemberMetrics,
  /** Set if the cluster evacuated the member automatically after `cluster.healing_threshold`. */
  evacuatedBy: z.exactOptional(z.literal('cluster')),
  /** Removed shortly after the member is back in service. */
  maintenance: z.exactOptional(Maintenance),
  /** For an Evacuated member: instances still running on it, counted after the evacuation ended. Missing if not counted. */
  leftRunning: z.exactOptional(z.number()),
});
export type Member = z.infer<typeof Member>;

/** Source: `GET /1.0/cluster/groups?recursion=1`, API extension `clustering_groups`. */
export const ClusterGroup = z.object({
  name: z.string(),
  description: z.string(),
  members: z.array(z.string()),
});
export type ClusterGroup = z.infer<typeof ClusterGroup>;

/**
 * The state of a slow poll, which runs less often to limit the load on the cluster. `everyMs` is the current
 * interval, which grows when responses are slow.
 */
export const SlowPollState = z.extend(PartState, { everyMs: z.number() });
export type SlowPollState = z.infer<typeof SlowPollState>;

/**
 * `state`, `resources` and `pools` are polled on each member, and these entries hold their cluster-wide
 * state. `events` is the state of the event stream.
 */
export const SlowPolls = z.object({
  state: SlowPollState,
  resources: SlowPollState,
  pools: SlowPollState,
  instances: SlowPollState,
  operations: SlowPollState,
  warnings: SlowPollState,
  events: SlowPollState,
});
export type SlowPolls = z.infer<typeof SlowPolls>;

/**
 * The known space of a pool across the cluster. A remote pool is counted once, and local pools are summed.
 * `members` counts the members that reported it.
 */
export const PoolTotal = z.object({
  name: z.string(),
  driver: z.nullable(z.string()),
  remote: z.nullable(z.boolean()),
  usedBytes: z.number(),
  totalBytes: z.number(),
  members: z.number(),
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
});
export type ClusterIdentity = z.infer<typeof ClusterIdentity>;

/** The database leader. `previous` is null unless this proxy process observed the change. */
export const Leadership = z.object({ member: z.string(), since: Since, previous: z.nullable(z.string()) });
export type Leadership = z.infer<typeof Leadership>;

/** The start time of each problem, keyed by `code/member`. See `proxy/domain/reasons/start-times.ts`. */
export const ProblemStartTimes = z.record(z.string(), Since);
export type ProblemStartTimes = z.infer<typeof ProblemStartTimes>;

/** Not validated, to keep the action schemas out of the initial bundle. */
const UnvalidatedActionRun: z.ZodMiniType<ActionRun> = z.any();

/**
 * A snapshot without its members, operations and warnings. It is small enough to send in full with every
 * delta.
 */
export const SnapshotFrame = z.object({
  cluster: ClusterIdentity,
  /** When the snapshot was assembled. Each part and probe has its own, earlier timestamp. */
  observedAtMs: z.number(),
  /** When this proxy process started polling the cluster. */
  watchedSinceMs: z.number(),
  rollCallIntervalMs: z.number(),
  probeIntervalMs: z.number(),
  parts: z.object({ server: PartState, cluster: PartState, members: PartState, groups: PartState }),
  rings: SlowPolls,
  groups: z.array(ClusterGroup),
  /** Sorted by name. */
  pools: z.array(PoolTotal),
  leadership: z.nullable(Leadership),
  certificates: z.object({
    clientNotAfterMs: z.nullable(z.number()),
    serverNotAfterMs: z.nullable(z.number()),
  }),
  trust: Trust,
  recording: Recording,
  began: ProblemStartTimes,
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
});
export type ClusterSnapshot = z.infer<typeof ClusterSnapshot>;
