/** Schemas for rolling maintenance, under `/api/clusters/:cluster/maintenance`. */

import * as z from 'zod/mini';
import { ActionPreview } from './action.ts';
import { HostDowntime, MaintenanceHold, MaintenancePause, MaintenanceStep } from './maintenance-summary.ts';

const name = z.string().check(z.minLength(1), z.maxLength(255));
const names = z.array(name).check(z.minLength(1), z.maxLength(1000));

/** A condition that must be true before a member is evacuated, or while it is ready. */
export const Gate = z.object({
  /** `incident`, `quorum`, `capacity`, `operations`, `rollcall`, or `check:NAME` for a configured HTTP check. */
  id: z.string(),
  label: z.string(),
  state: z.enum(['passed', 'failed', 'unknown', 'overridden']),
  message: z.string(),
  causes: z.exactOptional(z.array(z.string())),
});
export type Gate = z.infer<typeof Gate>;

/** Body of `POST .../maintenance/plan`. */
export const MaintenancePlanRequest = z.object({ members: names });
export type MaintenancePlanRequest = z.infer<typeof MaintenancePlanRequest>;

/** The members in order, leader last. Each is assessed against the current state of the cluster. */
export const MaintenancePlan = z.object({
  observedAtMs: z.number(),
  /** Why the run cannot start. Null if it can. */
  refusal: z.nullable(z.string()),
  /** Risks of the whole run that no gate covers. */
  warnings: z.exactOptional(z.array(z.string())),
  members: z.array(
    z.object({
      name: z.string(),
      isLeader: z.boolean(),
      gates: z.array(Gate),
      /** True if the run would wait for the gates that did not pass, instead of pausing. */
      wouldWait: z.exactOptional(z.boolean()),
      evacuation: ActionPreview,
      /** Set if this member's turn interrupts Rollcall itself. */
      warning: z.exactOptional(z.string()),
    }),
  ),
});
export type MaintenancePlan = z.infer<typeof MaintenancePlan>;

/** Body of `POST .../maintenance`. The client chooses `id`, which makes retries idempotent. */
export const MaintenanceRequest = z.object({
  id: z.uuid(),
  members: names,
  /** `continue` turns off reboot detection, for work that has several reboots or none. */
  waitFor: z._default(z.enum(['reboot', 'continue']), 'reboot'),
});
export type MaintenanceRequest = z.infer<typeof MaintenanceRequest>;

export const MAINTENANCE_COMMANDS = ['pause', 'resume', 'continue', 'override', 'skip', 'abort'] as const;
export const MaintenanceCommandName = z.enum(MAINTENANCE_COMMANDS);
export type MaintenanceCommandName = z.infer<typeof MaintenanceCommandName>;

/** Body of `POST .../maintenance/:id/commands`. */
export const MaintenanceCommand = z.object({
  command: MaintenanceCommandName,
  /**
   * Required for `continue`, `override` and `skip`, so that a repeated request cannot affect the next member.
   * `skip` also accepts a member that is still waiting.
   */
  member: z.exactOptional(name),
  /** The IDs of the gates that `override` applies to. */
  gates: z.exactOptional(names),
  causes: z.exactOptional(z.array(z.string())),
});
export type MaintenanceCommand = z.infer<typeof MaintenanceCommand>;

export const RunMember = z.object({
  name: z.string(),
  status: z.exactOptional(z.string()),
  step: MaintenanceStep,
  stepSinceMs: z.number(),
  /** The result of the latest check. Empty until the member's turn. */
  gates: z.array(Gate),
  /** What ended the step `ready`. Only `uptime` and `kernel` prove a reboot. */
  evidence: z.nullable(z.enum(['uptime', 'kernel', 'daemon-restart', 'continue'])),
  kernelBefore: z.nullable(z.string()),
  kernelAfter: z.nullable(z.string()),
});
export type RunMember = z.infer<typeof RunMember>;

/** The downtime of one instance that was running when its member's turn started. */
export const InstanceDowntime = z.object({
  project: z.string(),
  name: z.string(),
  /** The member that hosted the instance before the run. */
  member: z.string(),
  interruptions: z.number(),
  /** Null if Rollcall could not observe it. */
  downtimeMs: z.nullable(z.number()),
  /** False if an event was missed, in which case `downtimeMs` is an upper bound. */
  isExact: z.boolean(),
  /** The last observed status and location. */
  status: z.string(),
  location: z.string(),
});
export type InstanceDowntime = z.infer<typeof InstanceDowntime>;

export const MaintenanceRun = z.object({
  id: z.string(),
  /** Null for an anonymous user. */
  by: z.nullable(z.string()),
  state: z.enum(['running', 'paused', 'done', 'aborted']),
  waitFor: z.enum(['reboot', 'continue']),
  startedAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  /** Null unless the state is `paused`. */
  pause: z.nullable(MaintenancePause),
  hold: z.exactOptional(MaintenanceHold),
  host: z.exactOptional(HostDowntime),
  warnings: z.exactOptional(z.array(z.string())),
  storeWarning: z.exactOptional(z.string()),
  /** The member whose turn it is. Null after the run has ended. */
  current: z.nullable(z.string()),
  members: z.array(RunMember),
  commands: z.array(MaintenanceCommandName),
  /** Oldest first. `by` is set for the commands of a named user. */
  log: z.array(
    z.object({
      atMs: z.number(),
      by: z.nullable(z.string()),
      text: z.string(),
      error: z.exactOptional(z.string()),
    }),
  ),
});
export type MaintenanceRun = z.infer<typeof MaintenanceRun>;

/** Response to `GET .../maintenance/:id`. `downtime` is sorted longest first. */
export const MaintenanceReport = z.extend(MaintenanceRun, { downtime: z.array(InstanceDowntime) });
export type MaintenanceReport = z.infer<typeof MaintenanceReport>;

/** Response to `GET .../maintenance`, newest first. `refusal` explains why the caller cannot control runs. */
export const MaintenanceRuns = z.object({
  refusal: z.nullable(z.string()),
  runs: z.array(MaintenanceRun),
  next: z.optional(z.nullable(z.string())),
});
export type MaintenanceRuns = z.infer<typeof MaintenanceRuns>;
