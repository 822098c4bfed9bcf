/** Data that takes one request per instance. History stores only the size, with the usage. */

import * as z from 'zod/mini';

/** The global addresses of a running instance, IPv4 first. */
export const CurrentAddresses = z.object({ values: z.array(z.string()), observedAtMs: z.number() });
export type CurrentAddresses = z.infer<typeof CurrentAddresses>;

/** An instance's newest snapshot or backup. `value` is null if it has none. */
export const NewestReading = z.object({
  value: z.nullable(z.object({ name: z.string(), createdAtMs: z.number() })),
  observedAtMs: z.number(),
});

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
  /** The guest's names for each of the instance's NICs. */
  nics: z.optional(z.array(z.readonly(z.array(z.string())))),
  /** What the root disk holds. `bytes` is null if the pool does not measure it. */
  size: z.optional(
    z.object({
      bytes: z.nullable(z.number()),
      observedAtMs: z.number(),
      measure: z.exactOptional(z.number()),
    }),
  ),
  snapshots: z.optional(z.object({ lastAtMs: z.nullable(z.number()), observedAtMs: z.number() })),
  newestSnapshot: z.optional(NewestReading),
  newestBackup: z.optional(NewestReading),
  snapshotsTimedOut: z.optional(z.literal(true)),
});
export type Inspection = z.infer<typeof Inspection>;
