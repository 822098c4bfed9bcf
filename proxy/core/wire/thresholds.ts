/**
 * The configured limits of the health rules. They are part of the snapshot, so that a past state is assessed
 * with the limits that applied then.
 */

import * as z from 'zod/mini';

/** Used fractions, from 0 to 1. */
export const UsageLimits = z.object({ notice: z.number(), degraded: z.number() });
export type UsageLimits = z.infer<typeof UsageLimits>;

export const Thresholds = z.object({
  pool: UsageLimits,
  /** Overrides `pool` for the named pools. */
  pools: z.array(z.extend(UsageLimits, { name: z.string() })),
  memory: UsageLimits,
  /** How long a member can stay evacuated before that is a problem. */
  evacuatedMs: z.number(),
});
export type Thresholds = z.infer<typeof Thresholds>;
