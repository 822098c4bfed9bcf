/** The values from a Ceph manager's metrics. They are stored across restarts, and are not part of the API. */

import * as z from 'zod/mini';

const CephPool = z.object({
  name: z.string(),
  /** It is erasure-coded and not known to serve object storage, so it can hold the data of another pool. */
  isDataPool: z.boolean(),
  /** Some of its placement groups serve no I/O. */
  isStopped: z.boolean(),
  /** Some of its data has fewer copies than configured. */
  isDegraded: z.boolean(),
  isClean: z.boolean(),
  /** It has reached a quota, or has no space left. */
  isAtLimit: z.boolean(),
});
export type CephPool = z.infer<typeof CephPool>;

export const CephReading = z.object({
  /** The health checks that fail, by Ceph's names, such as `OSD_DOWN`. */
  checks: z.array(z.object({ name: z.string(), level: z.enum(['muted', 'warning', 'error']) })),
  pools: z.array(CephPool),
  /** The OSDs that are down and still hold data. */
  downOsds: z.array(z.object({ host: z.string() })),
});
export type CephReading = z.infer<typeof CephReading>;
