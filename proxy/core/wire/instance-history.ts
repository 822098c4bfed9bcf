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

/**
 * `restarted` needed no request, and `moved` is a restart on `member` by healing. `removed` has a `member` if the
 * instance was lost with it.
 */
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
  state: z.enum(['observed', 'unknown', 'absent']),
  status: z.nullable(z.string()),
  member: z.nullable(z.string()),
  downWithHost: z.exactOptional(z.literal(true)),
  condition: z.enum(['up', 'down', 'planned', 'stopped', 'unknown', 'absent']),
  cause: z.exactOptional(SpanCause),
  ending: z.exactOptional(SpanEnding),
  downtime: z.exactOptional(Span),
});
export type InstanceSpan = z.infer<typeof InstanceSpan>;

/** `lost` ended with the removal of the member. With `unknown`, the instance may or may not have been down. */
export const OmittedOutage = z.extend(Span, { kind: z.enum(['down', 'lost', 'unknown']) });
export type OmittedOutage = z.infer<typeof OmittedOutage>;

/** Response to `GET /api/clusters/:cluster/instance-spans`. */
export const InstanceSpans = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  instances: z.array(
    z.object({
      project: z.string(),
      name: z.string(),
      spans: z.array(InstanceSpan),
      /** The earlier names in the range, newest first. */
      formerNames: z.exactOptional(
        z.array(z.object({ project: z.string(), name: z.string(), fromMs: z.number(), toMs: z.number() })),
      ),
    }),
  ),
  /** How many more instances were down in the range than `MAX_SPAN_INSTANCES`. */
  omitted: z.number(),
  /** The outages of the omitted instances, so that totals can include them. Planned stops are left out. */
  omittedOutages: z.exactOptional(
    z.array(z.object({ project: z.string(), name: z.string(), outages: z.array(OmittedOutage) })),
  ),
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
  value: z.nullable(Instance),
  watched: z.exactOptional(z.boolean()),
  decidedBy: z.exactOptional(WatchDecision.shape.decidedBy),
  choice: WatchDecision.shape.choice,
  userConfig: z.exactOptional(z.record(z.string(), z.string())),
  snapshots: z.exactOptional(SnapshotSummary),
  fromMs: z.number(),
  toMs: z.number(),
  spans: z.array(InstanceSpan),
  /** The data gaps in the range, oldest first. */
  gaps: z.array(DataGap),
  events: z.array(RecordedEvent),
  /** The edits of the instance's profiles at about the times of the `events` that came through a profile. */
  profileEdits: z.exactOptional(z.array(RecordedEvent)),
  /** True if the range has older events than the `MAX_INSTANCE_EVENTS` that are listed. */
  hasMoreEvents: z.boolean(),
  /** The number of stored rows that were omitted because this version of Rollcall cannot parse them. */
  unreadable: z.number(),
});
export type InstanceHistory = z.infer<typeof InstanceHistory>;
