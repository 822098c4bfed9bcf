import * as z from 'zod/mini';
import { InstanceRef } from './instance-problem.ts';
import { Since } from './since.ts';

export const MAX_DEPENDENT_INSTANCES = 50;

/** A storage pool or network that a member failed to bring up. */
export const UnavailableResource = z.object({
  kind: z.enum(['pool', 'network']),
  name: z.string(),
  /** Set for a network outside the default project. */
  project: z.exactOptional(z.string()),
  since: Since,
  /** Set if the latest check failed, or none has run since the member returned or Rollcall started. */
  stale: z.exactOptional(z.literal(true)),
  /**
   * The member's instances that depend on the resource, or null if Rollcall cannot see instances. `names` has
   * at most `MAX_DEPENDENT_INSTANCES` entries.
   */
  instances: z.nullable(z.object({ count: z.number(), names: z.array(InstanceRef) })),
});
export type UnavailableResource = z.infer<typeof UnavailableResource>;
