/** The latest evacuation or restore of a member, including those started outside Rollcall. */

import * as z from 'zod/mini';

/**
 * Instance counts for an evacuation or restore. `stopped` counts the previously running instances that are
 * now stopped on the evacuated member.
 */
export const MaintenanceProgress = z.object({ total: z.number(), moved: z.number(), stopped: z.number() });
export type MaintenanceProgress = z.infer<typeof MaintenanceProgress>;

export const Maintenance = z.object({
  id: z.string(),
  kind: z.enum(['evacuate', 'restore']),
  /** `unknown` means that the operation has ended but Rollcall did not observe its result. */
  state: z.enum(['running', 'done', 'failed', 'unknown']),
  /** The ID of the cluster operation. Null if Rollcall's certificate is not allowed to see it. */
  operation: z.nullable(z.string()),
  /**
   * The Rollcall user who started the operation, or else the requestor that the cluster reports. Null if
   * unknown.
   */
  by: z.nullable(z.string()),
  startedAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  /** Null if Rollcall cannot track the affected instances. */
  progress: z.nullable(MaintenanceProgress),
  error: z.nullable(z.string()),
});
export type Maintenance = z.infer<typeof Maintenance>;

/** The members that are evacuated and have an active silence of their own. */
export const OutOfServiceMembers = z.object({
  names: z.array(z.string()),
  /** Whether an incident is open only because of these members. */
  explainIncident: z.boolean(),
});
export type OutOfServiceMembers = z.infer<typeof OutOfServiceMembers>;
