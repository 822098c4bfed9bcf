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
