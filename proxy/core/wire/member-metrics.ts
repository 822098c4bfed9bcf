/**
 * The member metrics shown on the overview page. They are polled at low frequency, and each group has its own
 * timestamp. A value is null if it is unknown or not reported.
 */

import * as z from 'zod/mini';

/** Instance counts by status and by type. `other` covers the remaining statuses, such as Starting. */
export const InstanceCounts = z.object({
  running: z.number(),
  stopped: z.number(),
  frozen: z.number(),
  error: z.number(),
  other: z.number(),
  unknown: z.exactOptional(z.number()),
  lastKnown: z.exactOptional(
    z.object({ running: z.number(), stopped: z.exactOptional(z.number()), atMs: z.number() }),
  ),
  containers: z.number(),
  virtualMachines: z.number(),
});
export type InstanceCounts = z.infer<typeof InstanceCounts>;

export const PoolSpace = z.object({
  name: z.string(),
  usedBytes: z.number(),
  totalBytes: z.number(),
  /** The free space that instances cannot use. Set only in live snapshots, if a container has reported it. */
  reservedBytes: z.exactOptional(z.number()),
});
export type PoolSpace = z.infer<typeof PoolSpace>;

/**
 * `usedBytes` includes the RAM of VMs and the ZFS cache, but not the page cache. `freeBytes` is sysinfo's
 * `free_ram`, which counts the page cache as used and is therefore low even on a healthy host.
 */
const MemoryUsage = z.object({
  totalBytes: z.number(),
  usedBytes: z.nullable(z.number()),
  freeBytes: z.nullable(z.number()),
  /** Set if the RAM of VMs was not measured. `usedBytes` then includes their limits, or omits them. */
  guestRam: z.exactOptional(z.enum(['estimated', 'missing'])),
  /** The used memory without the estimate. Set only in live snapshots, if `guestRam` is `estimated`. */
  measuredBytes: z.exactOptional(z.number()),
  /** The part that the member's instances use. Set only in live snapshots, if the cluster has a ZFS pool. */
  instanceBytes: z.exactOptional(z.number()),
  /** The limits of its running instances, and the usage of those without one. Set only in live snapshots. */
  committedBytes: z.exactOptional(z.number()),
  /** Omitted if none are reserved. The whole reservation is part of the member's `usedBytes`. */
  hugePages: z.exactOptional(z.object({ totalBytes: z.number(), usedBytes: z.number() })),
});

export const MemberMetrics = z.object({
  /** When load, uptime and free memory were last read. Requires the API extension `cluster_member_state`. */
  stateAtMs: z.nullable(z.number()),
  /** Load averages over 1, 5 and 15 minutes. */
  load: z.nullable(z.tuple([z.number(), z.number(), z.number()])),
  /** Uptime of the host, not of the daemon. */
  uptimeS: z.nullable(z.number()),
  /** When used memory and the number of CPUs were read, from `/1.0/resources`. */
  resourcesAtMs: z.nullable(z.number()),
  /** The number of logical CPUs. */
  cpuThreads: z.nullable(z.number()),
  memory: z.nullable(MemoryUsage),
  poolsAtMs: z.nullable(z.number()),
  fullestPool: z.nullable(PoolSpace),
  /** The member's other pools. Omitted if there are none. Use `poolSpacesOf` to get all of them. */
  otherPools: z.exactOptional(z.array(PoolSpace)),
  /** The pools with the root disks of the member's instances, the most used first. */
  rootPools: z.exactOptional(z.array(z.string())),
  instances: z.nullable(InstanceCounts),
  /**
   * Set if the figures come from history, because the member has been down since Rollcall started. It says when they
   * were read. The times above are then null.
   */
  restored: z.exactOptional(
    z.object({ resourcesAtMs: z.nullable(z.number()), poolsAtMs: z.nullable(z.number()) }),
  ),
});
export type MemberMetrics = z.infer<typeof MemberMetrics>;

export const NO_METRICS: MemberMetrics = {
  stateAtMs: null,
  load: null,
  uptimeS: null,
  resourcesAtMs: null,
  cpuThreads: null,
  memory: null,
  poolsAtMs: null,
  fullestPool: null,
  instances: null,
};
