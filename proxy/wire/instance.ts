/** An instance as the page of its member lists it. Of its config and devices, only the addresses and the evacuation origin are included. */
import * as z from 'zod/mini';

/** Source: `GET /1.0/instances?recursion=1`, API extension `instances`. */
export const Instance = z.object({
  name: z.string(),
  project: z.string(),
  /** `container` or `virtual-machine`. */
  type: z.string(),
  /** Running, Stopped, Frozen, Error, Starting, ...: an open set. */
  status: z.string(),
  /** The member it is on. */
  location: z.string(),
  architecture: z.string(),
  description: z.string(),
  ephemeral: z.boolean(),
  stateful: z.boolean(),
  profiles: z.array(z.string()),
  createdAtMs: z.nullable(z.number()),
  /** When it was started last; null: never. For a running one its uptime counts from here. */
  lastUsedAtMs: z.nullable(z.number()),
  /** Those that its devices give it; one that it got by itself is not known. */
  addresses: z.exactOptional(z.array(z.string())),
  /** The member that a restore will move it back to (`volatile.evacuate.origin`). */
  evacuatedFrom: z.exactOptional(z.string()),
});
export type Instance = z.infer<typeof Instance>;
