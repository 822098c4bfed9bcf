/** Converts action runs to and from history records of kind `action`. */

import { DAY_MS } from '#core/domain/time.ts';
import type { StoredRecord } from '#core/history/store.ts';
import type { StoredActionRun } from '#core/history/stored/action-run.ts';
import type { ActionRun } from '#core/wire/action.ts';
import { hasStepPerInstance } from './steps.ts';
import type { TrackedInstance } from './tracked-instances.ts';

export const RECORD_KIND = 'action';
/** How long a run is stored and listed after it has ended. */
export const RETENTION_MS = DAY_MS;

export type Requester = StoredActionRun['asker'];

export type StoredRun = {
  cluster: string;
  run: ActionRun;
  requester: Requester;
  /** The instances that the action affects. Cleared when the run ends. */
  plan: TrackedInstance[];
  /**
   * The number of required steps after the current one. The steps themselves are not stored, so they are not
   * executed after a restart.
   */
  stepsLeft: number;
  /** The member's status after an unsuccessful evacuation, restore or move-back. Null if it is not known. */
  memberStatus: string | null;
};

export function toRecord({ requester, ...stored }: StoredRun): StoredRecord {
  const { id, startedAtMs, endedAtMs } = stored.run;
  const untilMs = endedAtMs === null ? null : endedAtMs + RETENTION_MS;
  const body = { ...stored, asker: requester } satisfies StoredActionRun;
  return { kind: RECORD_KIND, id, atMs: startedAtMs, untilMs, body };
}

export function fromRecord(body: StoredActionRun): StoredRun {
  const { cluster, run, asker: requester, plan = [], stepsLeft, memberStatus } = body;
  return {
    cluster,
    run,
    requester,
    plan,
    stepsLeft: stepsLeft ?? stepsLeftByProgress(run),
    memberStatus,
  };
}

const stepsLeftByProgress = ({ action, progress }: ActionRun): number =>
  hasStepPerInstance(action) && progress !== null ? Math.max(0, progress.total - progress.done - 1) : 0;
