/**
 * Schemas for live updates. The proxy sends one full `ClusterView`, followed by incremental `Delta` messages.
 */

import * as z from 'zod/mini';
import { RecordedChange } from './change.ts';
import { RecordedEvent } from './event.ts';
import { Flapping } from './flapping.ts';
import { InstanceProblem } from './instance-problem.ts';
import { MemberMetrics } from './member-metrics.ts';
import { Operation } from './operation.ts';
import { ProblemRecord } from './problem.ts';
import { ClusterSnapshot, Member, Probe, SnapshotFrame } from './snapshot.ts';
import { Warning } from './warning.ts';

/** The latest snapshot of a cluster, with its recent changes and events. */
export const ClusterView = z.object({
  /**
   * A sequence number that increments with each snapshot. Within one proxy process, the same number always
   * means the same content.
   */
  seq: z.number(),
  snapshot: ClusterSnapshot,
  /** The last `MAX_CHANGES` changes, newest first. */
  changes: z.array(RecordedChange),
  /** The last `MAX_EVENTS` lifecycle events, newest first. */
  events: z.array(RecordedEvent),
  flapping: z.array(Flapping),
});
export type ClusterView = z.infer<typeof ClusterView>;

/** A probe's `latencyMs` and `observedAtMs`. */
const ProbeTiming = z.tuple([z.nullable(z.number()), z.nullable(z.number())]);

/** An incremental update from the view with sequence number `from` to the view with sequence number `seq`. */
export const Delta = z.object({
  from: z.number(),
  seq: z.number(),
  frame: SnapshotFrame,
  /** Member names in list order. Null if the membership and order are unchanged. */
  order: z.nullable(z.array(z.string())),
  /** Members that are new or whose entry in the member list changed. */
  members: z.array(Member),
  /** Changed probe results of members that are not in `members`, keyed by member name. */
  probes: z.record(z.string(), Probe),
  /**
   * Probe results in which only the latency and timestamp changed, keyed by member name. They are the most
   * frequent update, so they use a compact format.
   */
  pulses: z.record(z.string(), ProbeTiming),
  /** Changed metrics of members that are not in `members`, by name. */
  vitals: z.record(z.string(), MemberMetrics),
  /** `operations`, `warnings` and `flapping` are null if unchanged. */
  operations: z.nullable(z.array(Operation)),
  warnings: z.nullable(z.array(Warning)),
  /** Omitted if unchanged. Empty if the last problem has ended. */
  instanceProblems: z.exactOptional(z.array(InstanceProblem)),
  /** Omitted if unchanged. */
  problems: z.exactOptional(z.array(ProblemRecord)),
  /** The changes and events recorded since the previous update, newest first. */
  changes: z.array(RecordedChange),
  events: z.array(RecordedEvent),
  flapping: z.nullable(z.array(Flapping)),
});
export type Delta = z.infer<typeof Delta>;
