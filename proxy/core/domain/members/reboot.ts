import type { PendingReboot } from '#core/wire/host.ts';
import type { ProblemParams } from '#core/wire/problem-params.ts';

/** The evidence of a reboot, which exists only once the host is back. It is not published. */
export type Reboot = PendingReboot & {
  member: string;
  /** The instances that run again, on the member and elsewhere. */
  restarted: string[];
  healed: string[];
  /** The parameters that say how long those instances were down, and Rollcall itself if it runs on the host. */
  downtimes: ProblemParams;
};

/** A host can boot before a probe notices that it was down. */
export const DETECTION_MS = 10_000;
