/** Rows of `records` for rolling maintenance. */

import * as z from 'zod/mini';
import { InstanceDowntime, MaintenanceRun, RunMember } from '#core/wire/maintenance-run.ts';
import { MaintenanceHold } from '#core/wire/maintenance-summary.ts';
import { StoredAuthMethod } from './audit.ts';

/** The newest run of each cluster, by cluster. Its `atMs` increases with every write and acts as a revision. */
export const LATEST_RUN_KIND = 'maintenance-latest';

/** Records whose kind has this prefix are deleted when `atMs` is older than the retention of changes. */
export const FINISHED_RUN_PREFIX = 'maintenance/';
export const finishedRunKind = (cluster: string): string => `${FINISHED_RUN_PREFIX}run/${cluster}`;
export const downtimeKind = (cluster: string): string => `${FINISHED_RUN_PREFIX}downtime/${cluster}`;

const text = z.string();
const textOrNull = z.nullable(text);
const numberOrNull = z.nullable(z.number());

const SeenInstance = z.object({ project: text, name: text, status: text, location: text, lastStart: text });

const Baseline = z.object({
  takenAtMs: z.number(),
  kernel: text,
  pid: numberOrNull,
  uptimeS: numberOrNull,
  running: z.nullable(
    z.array(z.extend(SeenInstance, { isEphemeral: z.boolean(), isDisplaced: z.boolean() })),
  ),
});

const Member = z.extend(z.omit(RunMember, { status: true }), {
  /** Identifies the member after a rename. Missing until the run has seen it in a member list. */
  url: z.exactOptional(text),
  /** Its earlier names in this run that no other member has taken. */
  formerNames: z.exactOptional(z.array(text)),
  /** The accepted failures, each a gate ID and a cause on separate lines. They apply to one evacuation and the reboot after it. */
  overrides: z.array(text),
  /** Set if the member was skipped after its evacuation had started, so it must be restored first. */
  isSkipped: z.boolean(),
  /** Null until the first evacuation is requested. */
  turn: z.nullable(
    z.object({
      baseline: Baseline,
      startedAtMs: z.number(),
      /** Readings of the instances after the evacuation and before the restore. */
      sightings: z.array(z.object({ atMs: z.number(), instances: z.array(SeenInstance) })),
      /** Whether the latest evacuation completed. */
      wasEvacuated: z.boolean(),
      verifiedAtMs: numberOrNull,
    }),
  ),
});

const Requester = z.object({ name: textOrNull, by: StoredAuthMethod, address: text });

export const StoredMaintenanceRun = z.object({
  cluster: text,
  id: text,
  requester: Requester,
  /** Who started or last resumed the run. `rules` is a digest of the settings that gave an external user the role. */
  consent: z._default(
    z.nullable(z.object({ requester: Requester, atMs: z.number(), rules: textOrNull })),
    null,
  ),
  /** When a proxy last drove the run, to within a minute. Null if unknown. */
  drivenAtMs: z._default(numberOrNull, null),
  waitFor: MaintenanceRun.shape.waitFor,
  startedAtMs: z.number(),
  end: z.nullable(z.object({ state: z.enum(['done', 'aborted']), atMs: z.number() })),
  pause: MaintenanceRun.shape.pause,
  /** Set in the step `ready` while the gates do not allow a reboot. `reason` is null until they are checked. */
  hold: z._default(z.nullable(MaintenanceHold), null),
  /** When the current step was entered or last resumed. Timeouts count from here. */
  attemptSinceMs: z.number(),
  /** The action that the current step waits for. It is stored before the action starts. */
  request: z.nullable(z.object({ id: text, atMs: z.number(), isFirstEvacuation: z.boolean() })),
  /** The number of actions that have ended. The ID of the next action is derived from it. */
  endedActions: z.number(),
  members: z.array(Member),
  log: MaintenanceRun.shape.log,
});
export type StoredMaintenanceRun = z.infer<typeof StoredMaintenanceRun>;

/** Records that the channels were told about a run that can no longer be shown. Its ID is that of the message. */
export const LOST_RUN_KIND = 'maintenance-lost';
export const StoredLostRun = z.object({ cluster: text });

export const StoredDowntime = z.object({ cluster: text, instances: z.array(InstanceDowntime) });
