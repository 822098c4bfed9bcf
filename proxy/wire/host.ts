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
