/** Detects conflicts between actions that Rollcall started. */

import { describeAction, memberOfAction, partsOfAction } from '#core/domain/activity/action.ts';
import { apiError } from '#core/http/plugins/errors.ts';
import type { Action, ActionRun } from '#core/wire/action.ts';
import type { ApiError } from '#core/wire/api.ts';
import type { StoredRun } from './stored-run.ts';
import { instanceKey } from './tracked-instances.ts';

/** Returns the members, groups and instances that an action needs exclusive access to. */
export function subjectsOf(action: Action): string[] {
  const member = memberOfAction(action);
  if (member !== null) return [`member ${member}`];
  if ('group' in action) return [`group ${action.group}`];
  return 'instances' in action ? action.instances.map(instanceKey) : [];
}

/** Returns a `busy` error if a running action in `others` involves the same member, group or instance. */
export function findConflict(others: readonly StoredRun[], cluster: string, action: Action): ApiError | null {
  const subjects = new Set(subjectsOf(action));
  const conflict = others.find(
    (other) =>
      other.cluster === cluster &&
      other.run.endedAtMs === null &&
      lockedBy(other).some((subject) => subjects.has(subject)),
  );
  return conflict === undefined ? null : busyError(conflict.run);
}

/**
 * A move-back also locks its instances, because between two of its steps the server has no running operation
 * that would reveal a conflict.
 */
const lockedBy = ({ run, plan }: StoredRun): string[] => [
  ...subjectsOf(run.action),
  ...(run.action.kind === 'move-back' ? plan.map(instanceKey) : []),
];

function busyError({ action, by }: ActionRun): ApiError {
  const sentence = describeAction({ ...partsOfAction(action), by, state: 'running' });
  return apiError('busy', `${sentence}.`, 'Wait for that action to finish.');
}
