/** Time series of a member's metrics. Gaps are null and are never interpolated. */

import * as z from 'zod/mini';
import { DataGap } from './history-point.ts';
import { ProblemRecord } from './problem.ts';

/** The finest resolution is 10 s for `hour`, 3 min for `day`, 15 min for `week` and 1 h for `month` (30 days). */
export const SeriesRange = z.enum(['hour', 'day', 'week', 'month']);
export type SeriesRange = z.infer<typeof SeriesRange>;

/** A preset, or a number of minutes such as `95m`. */
export type ChartRange = SeriesRange | `${number}m`;

const Column = z.array(z.nullable(z.number()));

/**
 * All arrays have the same length, and index `i` covers the interval that starts at `fromMs + i * stepMs`.
 * Latency is the mean and maximum of the successful probes, and `answered` is the probe success rate from 0
 * to 1. Memory also has its extremes. The other metrics use the last sample in the interval, or its mean if
 * they come from the history. `load` is the one-minute load average.
 */
export const Series = z.object({
  nowMs: z.number(),
  stepMs: z.number(),
  fromMs: z.number(),
  latencyMs: Column,
  latencyMaxMs: Column,
  answered: Column,
  load: Column,
  memoryUsedBytes: Column,
  memoryUsedMaxBytes: Column,
  memoryFreeBytes: Column,
  memoryFreeMinBytes: Column,
  /** The used fraction of each storage pool, from 0 to 1. */
  pools: z.record(z.string(), Column),
});
export type Series = z.infer<typeof Series>;

/**
 * An interval in which a member's status and probe state did not change. It ends when the next interval
 * starts.
 */
export const StatusSpan = z.object({
  fromMs: z.number(),
  /** The status that the cluster reported. Null if unknown or not recorded. */
  status: z.nullable(z.string()),
  /**
   * The result of Rollcall's probe. `unknown` means that none was recorded. `absent` means that the server
   * was not a cluster member, in which case `status` is null.
   */
  ours: z.enum(['pending', 'answering', 'silent', 'wrong', 'unknown', 'absent']),
  /** The member responded much more slowly than usual. */
  slow: z.exactOptional(z.literal(true)),
  /** The member responded, but could not reach the cluster database. */
  isPartitioned: z.exactOptional(z.literal(true)),
  /** The member ran a newer version, and served no requests until the others had been upgraded. */
  isWaiting: z.exactOptional(z.literal(true)),
});
export type StatusSpan = z.infer<typeof StatusSpan>;

const MemberRename = z.object({
  atMs: z.number(),
  before: z.string(),
  after: z.string(),
  /** When another machine with the name `before` was removed. Earlier records of that name are not this member's. */
  namesakeRemovedAtMs: z.exactOptional(z.number()),
});
export type MemberRename = z.infer<typeof MemberRename>;

/**
 * Response to `GET /api/clusters/:cluster/trails`, which covers the last 24 hours by default. Each list is
 * sorted oldest first, and its first item may start before `fromMs`. A list is empty if recording started
 * after `toMs`.
 */
export const StatusHistory = z.object({
  nowMs: z.number(),
  fromMs: z.number(),
  toMs: z.number(),
  /** The start of the history. Null if the history is empty. */
  firstMs: z.nullable(z.number()),
  /** Set if the size limit has deleted the records of short-lived instances before this time. */
  shortLivedFromMs: z.exactOptional(z.number()),
  /** Keyed by member name. Includes members that left during the range. */
  members: z.record(z.string(), z.array(StatusSpan)),
  /** The data gaps: the periods for which history is missing, oldest first. */
  blind: z.array(DataGap),
  /** The problems that overlap the range, with their full duration. For a single member, its own and the cluster's. */
  problems: z.exactOptional(z.array(ProblemRecord)),
  /** The recorded periods in which no server responded and for which an incident was opened. Their level is `unknown`. */
  unreachable: z.exactOptional(z.array(z.object({ fromMs: z.number(), toMs: z.nullable(z.number()) }))),
  /** The renames in the range, oldest first. `members` has the last names, and `problems` those of their time. */
  renames: z.exactOptional(z.array(MemberRename)),
  /** `member` is null while the leader is unknown. */
  leaders: z.array(z.object({ fromMs: z.number(), member: z.nullable(z.string()) })),
  levels: z.array(
    z.object({
      fromMs: z.number(),
      level: z.enum(['ok', 'degraded', 'critical', 'unknown']),
      /**
       * The status summary. It is included only for the first known level, and only if that level is not
       * `ok`.
       */
      sentence: z.exactOptional(z.string()),
    }),
  ),
});
export type StatusHistory = z.infer<typeof StatusHistory>;
