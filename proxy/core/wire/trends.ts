/** Cluster-wide usage over one day. Gaps are null and are never interpolated. */

import * as z from 'zod/mini';

const Column = z.array(z.nullable(z.number()));

/**
 * Response to `GET /api/clusters/:cluster/trends`. Index `i` is the mean of the completed step that starts at
 * `fromMs + i * stepMs`.
 */
export const Trends = z.object({
  fromMs: z.number(),
  stepMs: z.number(),
  /** The one-minute load average per logical CPU. */
  load: Column,
  /** The used fractions of all memory and of the fullest pool. */
  memory: Column,
  fullestPool: Column,
  runningInstances: Column,
});
export type Trends = z.infer<typeof Trends>;

/** Response to `GET /api/clusters/:cluster/load-trends`: the one-minute load average of each member, as in `Trends`. */
export const LoadTrends = z.object({
  fromMs: z.number(),
  stepMs: z.number(),
  members: z.record(z.string(), Column),
});
export type LoadTrends = z.infer<typeof LoadTrends>;
