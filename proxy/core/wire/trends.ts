/** Cluster-wide usage over one day. Gaps are null and are never interpolated. */

import * as z from 'zod/mini';

/** Each column needs its own schema object to have its own OpenAPI description. */
const column = (): z.ZodMiniArray<z.ZodMiniNullable<z.ZodMiniNumber<number>>> =>
  z.array(z.nullable(z.number()));

/**
 * Response to `GET /api/clusters/:cluster/trends`. Index `i` is the mean of the completed step that starts at
 * `fromMs + i * stepMs`.
 */
export const Trends = z.object({
  fromMs: z.number(),
  stepMs: z.number(),
  load: column(),
  memory: column(),
  fullestPool: column(),
  runningInstances: column(),
});
export type Trends = z.infer<typeof Trends>;

/** Response to `GET /api/clusters/:cluster/load-trends`: the one-minute load average of each member, as in `Trends`. */
export const LoadTrends = z.object({
  fromMs: z.number(),
  stepMs: z.number(),
  members: z.record(z.string(), column()),
});
export type LoadTrends = z.infer<typeof LoadTrends>;
