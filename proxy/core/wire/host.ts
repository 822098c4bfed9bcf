import * as z from 'zod/mini';

/** Identifies the running daemon and kernel of a member, so that restarts are detected across data gaps. */
export const HostIdentity = z.object({
  pid: z.nullable(z.number()),
  kernel: z.string(),
  /** Null if the server does not report its uptime. It changes only when the host has rebooted. */
  bootAtMs: z.nullable(z.number()),
  /** Set if these values changed while Rollcall was not running: when the previous ones were last observed. */
  changedAfterMs: z.exactOptional(z.number()),
});
export type HostIdentity = z.infer<typeof HostIdentity>;

/** A reboot that is not yet recorded as a problem. It is stored, because Rollcall can stop before then. */
export const PendingReboot = z.object({
  bootAtMs: z.number(),
  /** The last response before the reboot. */
  lastSeenAtMs: z.number(),
  /** When the host went down, or null if that can have been at any time before the boot. */
  downAtMs: z.nullable(z.number()),
  /** The first response after the reboot. */
  backAtMs: z.number(),
  /** Whether the host went down together with Rollcall, which did not get to shut down. */
  isWithRollcall: z.boolean(),
  /** The cluster's voters at that time. Empty unless `isWithRollcall` is set. */
  voters: z.array(z.string()),
  isUnclean: z.boolean(),
  isPlanned: z.boolean(),
  /** Set if Rollcall saw the daemon stop its instances. */
  isShutdown: z.exactOptional(z.literal(true)),
});
export type PendingReboot = z.infer<typeof PendingReboot>;
