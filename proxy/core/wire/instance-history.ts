/** The state and history of one instance. */

import * as z from 'zod/mini';
import { RecordedEvent } from './event.ts';
import { DataGap } from './history-point.ts';
import { SnapshotSummary } from './inspection.ts';
import { WatchDecision } from './instance-watch.ts';
import { Instance } from './instance.ts';
import { PartState } from './snapshot.ts';
import { Span } from './span.ts';

export const MAX_INSTANCE_EVENTS = 200;

export const SpanCause = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('host'),
    member: z.string(),
    rebooted: z.boolean(),
    isShutdown: z.exactOptional(z.literal(true)),
  }),
  z.object({ kind: z.enum(['planned-work', 'failed-work']), member: z.string() }),
  z.object({
    kind: z.literal('operation'),
    description: z.string(),
    by: z.nullable(z.string()),
    error: z.nullable(z.string()),
  }),
  z.object({
    kind: z.enum(['exit', 'error', 'frozen', 'unknown']),
    /** Set if the exit was a reboot from inside. */
    isReboot: z.exactOptional(z.literal(true)),
  }),
]);
export type SpanCause = z.infer<typeof SpanCause>;

/** `restarted` needed no request, and `moved` is a restart on `member` by healing. */
export const SpanEnding = z.object({
  kind: z.enum(['restarted', 'moved', 'started', 'stopped', 'dismissed', 'removed']),
  by: z.exactOptional(z.string()),
  member: z.exactOptional(z.string()),
});
export type SpanEnding = z.infer<typeof SpanEnding>;

/** An interval in which the status, condition and member of an instance did not change. `toMs` is exclusive. */
export const InstanceSpan = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  /**
   * - `observed`: `status` and `member` are set.
   * - `unknown`: the status was not observed, because of a data gap, an unreachable member or a failing
   *   instance list. It counts as neither up nor down. `member` is the last known member, if any.
   * - `absent`: the instance did not exist.
   */
  state: z.enum(['observed', 'unknown', 'absent']),
  status: z.nullable(z.string()),
  member: z.nullable(z.string()),
  /**
   * Set on an `unknown` span of an unreachable member if the instance was afterwards found stopped with its host,
   * or started again. The span then counts as downtime.
   */
  downWithHost: z.exactOptional(z.literal(true)),
  /**
   * What Rollcall concludes. The instance is `down` if it should have run, `planned` during maintenance or an
   * operation, and `stopped` if it was not expected to run.
   */
  condition: z.enum(['up', 'down', 'planned', 'stopped', 'unknown', 'absent']),
  /** Set if the condition is `down` or `planned`. */
  cause: z.exactOptional(SpanCause),
  /** Set on the last such span of an interruption that is over. */
  ending: z.exactOptional(SpanEnding),
  /** Set on the last such span of an interruption: its whole time, as incidents and messages state it. */
  downtime: z.exactOptional(Span),
});
export type InstanceSpan = z.infer<typeof InstanceSpan>;

/** Response to `GET /api/clusters/:cluster/instance-spans`. */
export const InstanceSpans = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  instances: z.array(z.object({ project: z.string(), name: z.string(), spans: z.array(InstanceSpan) })),
  /** How many more instances were down in the range than `MAX_SPAN_INSTANCES`. */
  omitted: z.number(),
});
export type InstanceSpans = z.infer<typeof InstanceSpans>;

/**
 * Response to `GET /api/clusters/:cluster/projects/:project/instances/:instance`. The range ends at `at`, or
 * now, and its length is set by `range`: `hour`, `day` (the default), `week` or `month`.
 */
export const InstanceHistory = z.object({
  project: z.string(),
  name: z.string(),
  /** The state of the instance list. */
  part: PartState,
  /** Null if the instance did not exist at `toMs`, or if the instance list is not available. */
  value: z.nullable(Instance),
  /**
   * Whether and why the instance is watched, under the current configuration and choices of operators. Omitted
   * if `value` is null.
   */
  watched: z.exactOptional(z.boolean()),
  decidedBy: z.exactOptional(WatchDecision.shape.decidedBy),
  choice: WatchDecision.shape.choice,
  /** The values of the keys in the cluster's `visibleUserKeys`. Omitted at earlier times, and if none is set. */
  userConfig: z.exactOptional(z.record(z.string(), z.string())),
  /** Omitted at earlier times, and if the instance has no `snapshots.schedule`. */
  snapshots: z.exactOptional(SnapshotSummary),
  fromMs: z.number(),
  toMs: z.number(),
  /** Oldest first, without holes, from `fromMs` or the start of the history to `toMs`. */
  spans: z.array(InstanceSpan),
  /** The data gaps in the range, oldest first. */
  gaps: z.array(DataGap),
  /** Lifecycle events in the range, newest first. The events of a move are one `instance-migrated` event. */
  events: z.array(RecordedEvent),
  /** True if the range has older events than the `MAX_INSTANCE_EVENTS` that are listed. */
  hasMoreEvents: z.boolean(),
  /** The number of stored rows that were omitted because this version of Rollcall cannot parse them. */
  unreadable: z.number(),
});
export type InstanceHistory = z.infer<typeof InstanceHistory>;
