/** Represents a finished rolling maintenance run in history, as one action that contains the run's own actions. */

import type { MaintenanceRun } from '#core/wire/maintenance-run.ts';
import type { EndedMaintenanceRun } from '#core/wire/maintenance-summary.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { describeRunResult } from './maintenance-run.ts';

export type RunOutcome = Pick<MaintenanceRun, 'id' | 'by' | 'state' | 'startedAtMs' | 'endedAtMs'> & {
  members: readonly Pick<MaintenanceRun['members'][number], 'name' | 'step'>[];
};

/** Returns null if the run is still active. */
export function endedRunOf(run: RunOutcome): EndedMaintenanceRun | null {
  const { id, by, state, startedAtMs, endedAtMs, members } = run;
  if (endedAtMs === null || (state !== 'done' && state !== 'aborted')) return null;
  const count = (step: string): number => members.filter((member) => member.step === step).length;
  const counts = { total: members.length, done: count('done'), skipped: count('skipped') };
  const interrupted = members.find(({ step }) => !['waiting', 'gates', 'done', 'skipped'].includes(step));
  return { id, by, state, startedAtMs, endedAtMs, ...counts, interrupted: interrupted?.name ?? null };
}

type ActionEvent = Extract<Occurrence, { kind: 'action' }>;

/** A run is an action rather than a new kind of event, so that released API clients can read it. */
export function actionOfRun(run: EndedMaintenanceRun): ActionEvent['action'] {
  const { id, by, startedAtMs, state } = run;
  return {
    id,
    verb: 'run',
    what: `rolling maintenance (${describeRunResult(run)})`,
    by,
    startedAtMs,
    state: state === 'done' ? 'done' : 'failed',
    message: null,
    instances: null,
    maintenanceRun: id,
    ...(state === 'aborted' && { aborted: true }),
  };
}

type RunPart = { id: string; state: string; maintenanceRun?: string | undefined };

export const isWholeRun = ({ id, maintenanceRun }: RunPart): boolean => id === maintenanceRun;

/** Whether the entry of one of these runs stands for the action. Actions that went wrong stay visible. */
export const isFoldedInto = (runs: ReadonlySet<string>, action: RunPart): boolean =>
  runs.has(action.maintenanceRun ?? '') &&
  !isWholeRun(action) &&
  (action.state === 'done' || action.state === 'running');

/** Removes the actions that belong to a run in the same list. */
export function foldRunActions(events: readonly ActionEvent[]): ActionEvent[] {
  const runs = new Set(events.flatMap(({ action }) => (isWholeRun(action) ? action.id : [])));
  return events.filter(({ action }) => !isFoldedInto(runs, action));
}
