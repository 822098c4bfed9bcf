/** The values that the checks of a rolling maintenance run exchange with the engine. */
import { z } from 'zod';
import type { RunMember } from '../../../../wire/maintenance-run.ts';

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
  running: z.array(z.object({ project: z.string(), name: z.string() })).nullable(),
});
export type Baseline = z.infer<typeof Baseline>;

export type Reboot = {
  evidence: Exclude<RunMember['evidence'], 'continue' | null>;
  /** The kernel that the member runs now. */
  kernel: string;
};

/** The result of a check that can be repeated until it passes. `message` gives the reason and the fix. */
export type Outcome = { ok: true } | { ok: false; message: string };

/** The times of one member's turn, on the proxy's clock. */
export type Turn = {
  member: string;
  baseline: Baseline;
  /** When the first evacuation request was about to be sent. */
  startedAtMs: number;
  /** When the verification passed. Null if it has not, for example after a skip or an abort. */
  verifiedAtMs: number | null;
};
