/** The part of a rolling maintenance run that every snapshot includes. */

import * as z from 'zod/mini';

/**
 * The steps of one member, in order. `ready` lasts until a reboot is detected or an operator continues, and
 * `returning` until the member can be restored.
 */
export const MaintenanceStep = z.enum([
  'waiting',
  'gates',
  'evacuating',
  'ready',
  'returning',
  'restoring',
  'verifying',
  'done',
  'skipped',
]);
export type MaintenanceStep = z.infer<typeof MaintenanceStep>;

/** `blocked` means that a package upgrade has blocked a member until all members are upgraded. */
export const MaintenancePause = z.object({
  kind: z.enum(['operator', 'gate', 'failure', 'blocked']),
  message: z.string(),
  atMs: z.number(),
  needsConsent: z.exactOptional(z.literal(true)),
  /** The error of a failed evacuation or restore. `message` includes it. */
  error: z.exactOptional(z.string()),
});
export type MaintenancePause = z.infer<typeof MaintenancePause>;

export const MaintenanceHold = z.object({ reason: z.nullable(z.string()), sinceMs: z.number() });

export const HostDowntime = z.enum(['down', 'overdue', 'back']);
export type HostDowntime = z.infer<typeof HostDowntime>;

export const MaintenanceSummary = z.object({
  id: z.string(),
  startedAtMs: z.number(),
  /** The current member, and its position in the run starting from 1. */
  member: z.string(),
  position: z.number(),
  total: z.number(),
  step: MaintenanceStep,
  stepSinceMs: z.number(),
  pause: z.nullable(MaintenancePause),
  hold: z.exactOptional(MaintenanceHold),
  host: z.exactOptional(HostDowntime),
  /** Set if Rollcall runs on the current member. */
  isOwnHost: z.exactOptional(z.literal(true)),
});
export type MaintenanceSummary = z.infer<typeof MaintenanceSummary>;

export const EndedMaintenanceRun = z.object({
  id: z.string(),
  by: z.nullable(z.string()),
  state: z.enum(['done', 'aborted']),
  startedAtMs: z.number(),
  endedAtMs: z.number(),
  /** Numbers of members. */
  total: z.number(),
  done: z.number(),
  skipped: z.number(),
  /** The member whose maintenance an abort interrupted. */
  interrupted: z.nullable(z.string()),
});
export type EndedMaintenanceRun = z.infer<typeof EndedMaintenanceRun>;
