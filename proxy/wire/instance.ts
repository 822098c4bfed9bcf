/**
 * An instance as shown on the member page. Its configuration and devices are omitted, except for its
 * addresses and the member that it was evacuated from.
 */
import * as z from 'zod/mini';

/** Read from `GET /1.0/instances?recursion=1` (API extension `instances`). */
export const Instance = z.object({
  name: z.string(),
  project: z.string(),
  /** `container` or `virtual-machine`. */
  type: z.string(),
  /** For example Running, Stopped, Frozen, Error or Starting. New values can appear. */
  status: z.string(),
  /** The member that hosts the instance. */
  location: z.string(),
  architecture: z.string(),
  description: z.string(),
  ephemeral: z.boolean(),
  stateful: z.boolean(),
  profiles: z.array(z.string()),
  createdAtMs: z.nullable(z.number()),
  /** The last start time, from which uptime is computed. Null if the instance was never started. */
  lastUsedAtMs: z.nullable(z.number()),
  /** Addresses configured on the instance's devices. Dynamically assigned addresses are not included. */
  addresses: z.exactOptional(z.array(z.string())),
  /**
   * The member that the instance was evacuated from and returns to on restore (`volatile.evacuate.origin`).
   */
  evacuatedFrom: z.exactOptional(z.string()),
});
export type Instance = z.infer<typeof Instance>;
