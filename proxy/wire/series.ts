/** Time series of a member's metrics. Gaps are null and are never interpolated. */
import * as z from 'zod/mini';
import { DataGap } from './history-point.ts';

/** The steps are 10 s for `hour`, 3 min for `day`, 15 min for `week` and 1 h for `month` (30 days). */
export const SeriesRange = z.enum(['hour', 'day', 'week', 'month']);
export type SeriesRange = z.infer<typeof SeriesRange>;

const Column = z.array(z.nullable(z.number()));

/**
 * All columns have the same length, and index `i` covers the step that starts at `fromMs + i * stepMs`. The
 * latency columns are the mean and maximum of successful probes, and `answered` is the success rate from 0 to
 * 1. The other columns use the last value in the step. `load` is the one-minute average.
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
  memoryFreeBytes: Column,
  /** Used space of each pool as a share of its total, 0 to 1. */
  pools: z.record(z.string(), Column),
});
export type Series = z.infer<typeof Series>;

/**
 * An interval in which a member's reported status and probe state were constant. It ends at the start of the
 * next one.
 */
export const StatusSpan = z.object({
  fromMs: z.number(),
  /** The reported status. Null if unknown or not recorded. */
  status: z.nullable(z.string()),
  /**
   * The probe state. `unknown` means not recorded. `absent` means not a member of the cluster, and `status`
   * is then null.
   */
  ours: z.enum(['pending', 'answering', 'silent', 'wrong', 'unknown', 'absent']),
  /** The member responded much more slowly than usual. */
  slow: z.exactOptional(z.literal(true)),
});
export type StatusSpan = z.infer<typeof StatusSpan>;

/**
 * Response to `GET /api/clusters/:cluster/trails?from&to`, by default for the last 24 hours. Lists are sorted
 * oldest first. The first item applies at `fromMs` and may start earlier. An empty list means that its data
 * starts after `toMs`.
 */
export const StatusHistory = z.object({
  nowMs: z.number(),
  fromMs: z.number(),
  toMs: z.number(),
  /** The start of the history. Null if the history is empty. */
  firstMs: z.nullable(z.number()),
  /** Keyed by member name. Includes members that left during the range. */
  members: z.record(z.string(), z.array(StatusSpan)),
  /** Data gaps, oldest first. */
  blind: z.array(DataGap),
  /** `member` is null while the leader is unknown. */
  leaders: z.array(z.object({ fromMs: z.number(), member: z.nullable(z.string()) })),
  levels: z.array(
    z.object({
      fromMs: z.number(),
      level: z.enum(['ok', 'degraded', 'critical', 'unknown']),
      /** The verdict sentence. Set only on the first known level, and only if that level is not ok. */
      sentence: z.exactOptional(z.string()),
    }),
  ),
});
export type StatusHistory = z.infer<typeof StatusHistory>;
