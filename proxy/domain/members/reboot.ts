/** The evidence of a reboot, which exists only once the host is back. It is not published. */
export type Reboot = {
  member: string;
  bootAtMs: number;
  /** The last response before the reboot. */
  lastSeenAtMs: number;
  /** When the host went down, or null if that can have been at any time before the boot. */
  downAtMs: number | null;
  /** The first response after the reboot. */
  backAtMs: number;
  /** Whether the host went down together with Rollcall, which did not get to shut down. */
  isWithRollcall: boolean;
  isUnclean: boolean;
  isPlanned: boolean;
  /** The instances that run again, on the member and elsewhere. */
  restarted: string[];
  healed: string[];
};

/** A host can boot before a probe notices that it was down. */
export const DETECTION_MS = 10_000;
