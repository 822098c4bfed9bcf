/** Rejects manual actions that would interfere with a run. */

import { apiError } from '#core/http/plugins/errors.ts';
import type { Action } from '#core/wire/action.ts';
import type { ApiError } from '#core/wire/api.ts';
import { instanceKey } from '../actions/tracked-instances.ts';
import { type RollingMember, type RollingRun, currentMember } from './run.ts';

/** A paused run rejects nothing, because the operator may need an action to repair the cluster. */
export function conflictWithRun(run: RollingRun | null, action: Action): ApiError | null {
  if (run === null || run.end !== null || run.pause !== null) return null;
  const member = currentMember(run);
  if (member === undefined || !interferes(action, member)) return null;
  return apiError(
    'busy',
    `Rolling maintenance is in progress on ${member.name}.`,
    'Pause the run first, or wait for it to end.',
  );
}

function interferes(action: Action, { name, turn }: RollingMember): boolean {
  switch (action.kind) {
    case 'evacuate':
    case 'restore':
    case 'move-back':
    case 'rename-member':
    case 'remove-member':
    case 'move-instances':
      return true;
    case 'edit-member':
      return action.member === name;
    case 'change-instances': {
      const tracked = new Set(turn?.baseline.running?.map(instanceKey));
      return action.instances.some((instance) => tracked.has(instanceKey(instance)));
    }
    default:
      return false;
  }
}
