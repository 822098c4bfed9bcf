/** Finds the harm that follows from a successful evacuation: lost backups, and a restore that fails. */
import { backupsOf } from './backups.ts';
import { planReturn } from './restore.ts';
import { rulesFor } from './rules.ts';
import type { PlacementInstance, PlacementState, Plan, PlannedInstance } from './types.ts';

export type RoundTripProblem = { instance: PlacementInstance } & (
  | { kind: 'backups-deleted' }
  | { kind: 'restore-fails' | 'restore-may-fail'; reason: string }
);

export function findRoundTripProblems(evacuation: Plan, state: PlacementState): RoundTripProblem[] {
  const rules = rulesFor(state.server);
  return evacuation.instances.flatMap((plan): RoundTripProblem[] => {
    const { instance, possibleTargets, eligible, breaksOperation } = plan;
    const location = possibleTargets[0] ?? eligible[0];
    if (location === undefined || breaksOperation) return [];
    if (rules.evacuationDeletesBackups && backupsOf(instance).length > 0)
      return [{ kind: 'backups-deleted', instance }];

    const origin = instance.config['volatile.evacuate.origin'] || instance.location;
    const failureWith = (status: string): string | null => {
      const back = planReturn({ ...instance, location, status }, origin, state, rules);
      return back.breaksOperation ? back.reason : null;
    };
    const certain = failureWith(statusAfter(plan));
    if (certain !== null) return [{ kind: 'restore-fails', instance, reason: certain }];
    // The guest sets Ready itself, and usually does so again after every start.
    const likely = instance.status === 'Ready' ? failureWith('Ready') : null;
    return likely === null ? [] : [{ kind: 'restore-may-fail', instance, reason: likely }];
  });
}

const statusAfter = ({ instance, outcome }: PlannedInstance): string =>
  outcome === 'restarts' || outcome === 'starts' ? 'Running' : instance.status;
