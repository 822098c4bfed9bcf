/** The latest evacuation or restore of a member, including those started outside Rollcall. */
import * as z from 'zod/mini';

/** `total`: instances affected. `stopped`: those that were running and are now stopped on the evacuated member. */
export const MaintenanceProgress = z.object({ total: z.number(), moved: z.number(), stopped: z.number() });
export type MaintenanceProgress = z.infer<typeof MaintenanceProgress>;

export const Maintenance = z.object({
  id: z.string(),
  kind: z.enum(['evacuate', 'restore']),
  /** `unknown`: it is no longer running, and its result was not observed. */
  state: z.enum(['running', 'done', 'failed', 'unknown']),
  /** The cluster's operation. Null if the certificate cannot see it. */
  operation: z.nullable(z.string()),
  /** The Rollcall user, or else the operation's requestor. Null if unknown. */
  by: z.nullable(z.string()),
  startedAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  /** Null if the instances cannot be followed. */
  progress: z.nullable(MaintenanceProgress),
  error: z.nullable(z.string()),
});
export type Maintenance = z.infer<typeof Maintenance>;
