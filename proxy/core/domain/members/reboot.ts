import type { PendingReboot } from '../../wire/host.ts';

/** The evidence of a reboot, which exists only once the host is back. It is not published. */
export type Reboot = PendingReboot & {
  member: string;
  /** The instances that run again, on the member and elsewhere. */
  restarted: string[];
  healed: string[];
};

/** A host can boot before a probe notices that it was down. */
export const DETECTION_MS = 10_000;
