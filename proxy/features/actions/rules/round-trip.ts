/** Finds the harm that follows from a successful evacuation: lost backups, and a restore that fails. */

import { START_PROTECTED_REASON, isStartProtected, wasRunning } from '#core/domain/placement/instance.ts';
import { rulesFor } from '#core/domain/placement/rules.ts';
import type {
  PlacementInstance,
  PlacementState,
  Plan,
  PlanCause,
  PlannedInstance,
} from '#core/domain/placement/types.ts';
import { backupsOf } from './backups.ts';
import { planReturn } from './restore.ts';

export type RoundTripProblem = { instance: PlacementInstance } & (
  | { kind: 'backups-deleted' }
  | { kind: 'restore-fails' | 'restore-may-fail'; cause: PlanCause | null; reason: string }
);

export function findRoundTripProblems(evacuation: Plan, state: PlacementState): RoundTripProblem[] {
  const rules = rulesFor(state.server);
  return evacuation.instances.flatMap((plan): RoundTripProblem[] => {
    const { instance, possibleTargets, eligible, breaksOperation } = plan;
    const location = possibleTargets[0] ?? eligible[0];
    if (breaksOperation) return [];
    if (location === undefined)
      return isStartProtected(instance) && (plan.outcome === 'stops' || wasRunning(instance))
        ? [{ kind: 'restore-fails', instance, cause: 'start-protected', reason: START_PROTECTED_REASON }]
        : [];
    if (rules.evacuationDeletesBackups && backupsOf(instance).length > 0)
      return [{ kind: 'backups-deleted', instance }];

    const origin = instance.config['volatile.evacuate.origin'] || instance.location;
    const failureWith = (status: string): Pick<PlannedInstance, 'cause' | 'reason'> | null => {
      const back = planReturn({ ...instance, location, status }, origin, state, rules);
      return back.breaksOperation ? { cause: back.cause, reason: back.reason } : null;
    };
    const certain = failureWith(statusAfter(plan));
    if (certain !== null) return [{ kind: 'restore-fails', instance, ...certain }];
    // The guest sets Ready itself, and usually does so again after every start.
    const likely = instance.status === 'Ready' ? failureWith('Ready') : null;
    return likely === null ? [] : [{ kind: 'restore-may-fail', instance, ...likely }];
  });
}

const statusAfter = ({ instance, outcome }: PlannedInstance): string =>
  outcome === 'restarts' || outcome === 'starts' ? 'Running' : instance.status;
