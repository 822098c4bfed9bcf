/** Cluster availability and member reachability over recent days. */

import * as z from 'zod/mini';

/**
 * `up` is the fraction of the recorded time without an outage, and `recorded` is the fraction of the time
 * range that has history. Each is null if its denominator is 0.
 */
const UpShare = z.object({
  up: z.nullable(z.number()),
  recorded: z.nullable(z.number()),
  /** Set if the cluster was unreachable during an incident. Unlike `up`, it counts that time as downtime. */
  upAtLeast: z.exactOptional(z.number()),
});

/**
 * Response to `GET /api/clusters/:cluster/uptime`. Ranges are sorted shortest first, and all end at `nowMs`.
 */
export const Uptime = z.object({
  nowMs: z.number(),
  ranges: z.array(z.object({ days: z.number(), cluster: UpShare, members: z.record(z.string(), UpShare) })),
});
export type Uptime = z.infer<typeof Uptime>;
