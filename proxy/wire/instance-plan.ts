/** The predicted effect of an action on one instance. */
import * as z from 'zod/mini';

/** Ordered from worst to most harmless. */
export const INSTANCE_OUTCOMES = [
  'deleted',
  /** The operation fails at this instance. */
  'fails',
  'unknown',
  /** Was running, and ends up stopped. */
  'stops',
  /** Is stopped and started again, on `target` if it moves. */
  'restarts',
  /** Was stopped, and ends up running, on `target` if it moves. */
  'starts',
  'live-migrates',
  'moves-stopped',
  /** Is left as it is, for example because the operation fails before it gets this far. */
  'unchanged',
] as const;
export type InstanceOutcome = (typeof INSTANCE_OUTCOMES)[number];

export const InstancePlan = z.object({
  project: z.string(),
  name: z.string(),
  /** Status and member before the action. */
  status: z.string(),
  location: z.string(),
  outcome: z.enum(INSTANCE_OUTCOMES),
  /** One or two sentences for display. */
  reason: z.string(),
  /** The member it moves to. Null if it does not move, or if the server's choice among `eligible` is unpredictable. */
  target: z.nullable(z.string()),
  /** The members it may move to. Empty if it does not move. */
  eligible: z.array(z.string()),
});
export type InstancePlan = z.infer<typeof InstancePlan>;
