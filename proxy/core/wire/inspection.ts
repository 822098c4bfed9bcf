/** Data that takes one request per instance. It is not stored in history. */

import * as z from 'zod/mini';

/** The global addresses of a running instance, IPv4 first. */
export const CurrentAddresses = z.object({ values: z.array(z.string()), observedAtMs: z.number() });
export type CurrentAddresses = z.infer<typeof CurrentAddresses>;

export const SnapshotSummary = z.object({
  schedule: z.string(),
  /** When the newest snapshot was created. Null if there is none, or if `observedAtMs` is null. */
  lastAtMs: z.nullable(z.number()),
  observedAtMs: z.nullable(z.number()),
  nextAtMs: z.nullable(z.number()),
  /** Why the schedule is not monitored. Null if it is. */
  unmonitored: z.nullable(
    z.enum(['ignored', 'unparsable', 'untimed', 'expiry', 'inactive', 'unread', 'timeout']),
  ),
});
export type SnapshotSummary = z.infer<typeof SnapshotSummary>;

export const Inspection = z.object({
  addresses: z.optional(CurrentAddresses),
  snapshots: z.optional(z.object({ lastAtMs: z.nullable(z.number()), observedAtMs: z.number() })),
  snapshotsTimedOut: z.optional(z.literal(true)),
});
export type Inspection = z.infer<typeof Inspection>;
