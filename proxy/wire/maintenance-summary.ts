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
});
export type MaintenancePause = z.infer<typeof MaintenancePause>;

export const MaintenanceSummary = z.object({
  id: z.string(),
  /** The current member, and its position in the run starting from 1. */
  member: z.string(),
  position: z.number(),
  total: z.number(),
  step: MaintenanceStep,
  stepSinceMs: z.number(),
  pause: z.nullable(MaintenancePause),
});
export type MaintenanceSummary = z.infer<typeof MaintenanceSummary>;
