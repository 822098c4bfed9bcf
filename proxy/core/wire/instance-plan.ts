/** The predicted effect of an action on one instance. */

import * as z from 'zod/mini';

/** The possible outcomes, from most to least severe. */
export const INSTANCE_OUTCOMES = [
  'deleted',
  /** The operation fails on this instance. */
  'fails',
  'unknown',
  /** The instance is running and will be stopped. */
  'stops',
  /** The instance will be stopped and started again, on the `target` member if it moves. */
  'restarts',
  /** The instance is stopped and will be started, on the `target` member if it moves. */
  'starts',
  'live-migrates',
  'moves-stopped',
  /** The instance is not affected, for example because the operation fails before reaching it. */
  'unchanged',
] as const;
export type InstanceOutcome = (typeof INSTANCE_OUTCOMES)[number];

export const InstancePlan = z.object({
  project: z.string(),
  name: z.string(),
  /** The instance's status and location before the action. */
  status: z.string(),
  location: z.string(),
  outcome: z.enum(INSTANCE_OUTCOMES),
  /** A short explanation of the outcome, shown to the user. */
  reason: z.string(),
  /**
   * The member that the instance moves to. Null if it does not move or the server's choice cannot be
   * predicted.
   */
  target: z.nullable(z.string()),
  /** The members that the instance may move to. Empty if it does not move. */
  eligible: z.array(z.string()),
  /** Set if a restore itself starts this stopped instance after moving it back. Otherwise Rollcall starts it. */
  startedByServer: z.exactOptional(z.literal(true)),
});
export type InstancePlan = z.infer<typeof InstancePlan>;
