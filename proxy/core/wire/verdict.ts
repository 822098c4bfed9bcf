/** The health assessment of a cluster. */

import * as z from 'zod/mini';

/** The health level of a cluster. The UI must never present `unknown` as healthy or as down. */
export const Level = z.enum(['ok', 'degraded', 'critical', 'unknown']);
export type Level = z.infer<typeof Level>;

export const ReasonCode = z.enum([
  'waiting',
  'unreachable',
  'certificate-mismatch',
  'not-trusted',
  'not-clustered',
  'list-failing',
  'quorum-lost',
  'cut-off',
  'electing',
  'database-silent',
  'all-offline',
  'offline',
  'offline-yet-answering',
  'shutting-down',
  'silent',
  'wrong-answer',
  'evacuated-silent',
  'probe-stale',
  'blocked',
  'unknown-status',
  'few-voters',
  'pool-full',
  'memory-full',
  'no-leader',
  'check-failing',
  'operation-stuck',
  'clock-skew',
  'failure-domain',
  'certificate-expiring',
  'slow',
  'evacuated',
  'out-of-reach',
  'mixed-versions',
  'leader-changed',
  'groups-failing',
  'evacuating',
  'restoring',
  'evacuation-incomplete',
  'down-for-maintenance',
  'pool-unavailable',
  'network-unavailable',
  'instance-stopped',
  'instance-not-restarted',
  'instance-error',
  'instance-restart-loop',
  'instances-unreadable',
  'oom-kills',
  'instance-memory-full',
  'instance-disk-full',
  'workload-down',
  'evacuated-too-long',
  'evacuated-at-shutdown',
  'quorum-recovering',
  'checking-resources',
  'maintenance-failed',
  'healed',
  'rebooted',
  'snapshot-overdue',
  'cluster-down',
  'recording',
  'pool-unreadable',
  'ceph-health',
  'not-monitored',
  'instance-frozen',
  'address-lost',
  'backup-failed',
  'instance-paused',
  'replicator-failing',
  'client-expiring',
]);
export type ReasonCode = z.infer<typeof ReasonCode>;

/** A pool, network or instance that a reason is about. `member` is null for a pool that all members share. */
export const ReasonSubject = z.object({
  kind: z.enum(['pool', 'network', 'instance']),
  name: z.string(),
  project: z.exactOptional(z.string()),
  member: z.nullable(z.string()),
});
export type ReasonSubject = z.infer<typeof ReasonSubject>;

/** A problem or notice found by a health rule. A `notice` does not affect the cluster's health level. */
export const Reason = z.object({
  code: ReasonCode,
  level: z.enum(['notice', 'degraded', 'critical', 'unknown']),
  /** The affected members, in list order. Empty for a cluster-wide reason. */
  members: z.array(z.string()),
  subjects: z.exactOptional(z.array(ReasonSubject)),
  /** A complete sentence for display. */
  text: z.string(),
  /** Null if the start time is unknown. */
  sinceMs: z.nullable(z.number()),
  /** Set to false if Rollcall did not observe the start, so the problem may be older than `sinceMs`. */
  witnessed: z.exactOptional(z.literal(false)),
});
export type Reason = z.infer<typeof Reason>;

/**
 * The quorum status of the cluster database. `electing` is never sent, because an election cannot be told from a
 * partition of the voters. Both are `unknown`. `present` is the number of voters known to be up, and `headroom` is how many of them can
 * fail without losing quorum (at least 0).
 */
export const Quorum = z.object({
  state: z.enum(['holds', 'electing', 'lost', 'unknown']),
  voters: z.number(),
  present: z.number(),
  needed: z.number(),
  headroom: z.number(),
  sentence: z.string(),
});
export type Quorum = z.infer<typeof Quorum>;

export const Verdict = z.object({
  level: Level,
  /** Describes the worst problem, or states that the cluster is healthy. */
  sentence: z.string(),
  quorum: Quorum,
  /** Sorted by severity, highest first. */
  reasons: z.array(Reason),
});
export type Verdict = z.infer<typeof Verdict>;
