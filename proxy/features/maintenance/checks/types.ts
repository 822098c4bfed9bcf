/** The values that the checks of a rolling maintenance run exchange with the engine. */

import { z } from 'zod';
import type { Gate, RunMember } from '#core/wire/maintenance-run.ts';

/** `isTransient` marks a gate that is expected to pass within seconds, without the operator's help. */
export type GateResult = Gate & {
  isTransient?: true;
  /** Marks a failure that normally clears by itself within minutes. */
  canRecover?: true;
};

const SeenInstance = z.object({
  project: z.string(),
  name: z.string(),
  status: z.string(),
  location: z.string(),
  /** The server's `last_used_at`, which changes with every start. */
  lastStart: z.string(),
});
export type SeenInstance = z.infer<typeof SeenInstance>;

/** The state of a baseline's instances at one time. It is stored with the run, so a new field needs a default. */
export const InstanceReading = z.object({ atMs: z.number(), instances: z.array(SeenInstance) });
export type InstanceReading = z.infer<typeof InstanceReading>;

/**
 * The state of a member before its evacuation. It is stored with the run, so a new field needs a default.
 */
export const Baseline = z.object({
  takenAtMs: z.number(),
  kernel: z.string(),
  pid: z.number().nullable(),
  /** Null if the server does not report its uptime. */
  uptimeS: z.number().nullable(),
  /** The instances that were running on the member. Null if the certificate may not read instances. */
  running: z
    .array(
      SeenInstance.extend({
        isEphemeral: z.boolean(),
        /** True if another member's evacuation put it here, in which case a restore does not bring it back. */
        isDisplaced: z.boolean(),
      }),
    )
    .nullable(),
});
export type Baseline = z.infer<typeof Baseline>;

export type Reboot = {
  evidence: Exclude<RunMember['evidence'], 'continue' | null>;
  /** The kernel that the member runs now. */
  kernel: string;
};

/**
 * The result of a check that can be repeated until it passes. `message` gives the reason and the fix. With
 * `needsOperator`, waiting does not help.
 */
export type StepCheck = { ok: true } | { ok: false; message: string; needsOperator?: true };

/** The times of one member's turn, on the proxy's clock. */
export type Turn = {
  member: string;
  baseline: Baseline;
  /** When the first evacuation request was about to be sent. */
  startedAtMs: number;
  /** Taken after the evacuation and before the restore. They narrow the downtime if events are missing. */
  sightings?: readonly InstanceReading[];
  /** When the verification passed. Null if it has not, for example after a skip or an abort. */
  verifiedAtMs: number | null;
};
