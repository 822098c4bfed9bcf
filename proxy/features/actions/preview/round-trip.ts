/** Describes the problems that an evacuation causes for stored backups and for the later restore. */

import { instanceId, instanceLabel } from '#core/domain/instances/instance.ts';
import type { PlacementState, Plan, PlanCause } from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { backupsOf } from '../rules/backups.ts';
import { type RoundTripProblem, findRoundTripProblems } from '../rules/round-trip.ts';
import { type Effect, listNames, loss, warning } from './findings.ts';

const BACKUP_REMEDY =
  'Download and delete the backups first, or set cluster.evacuate=stop (docs/actions.md).';

/** Accepting the risk for one instance, backup or cause does not accept it for another. */
function keysOf(problem: RoundTripProblem): string[] {
  const id = instanceId(problem.instance);
  return problem.kind === 'backups-deleted'
    ? backupsOf(problem.instance).map((backup) => `${problem.kind} ${id} ${backup}`)
    : [`${problem.kind} ${problem.cause} ${id}`];
}

const REMEDIES: Partial<Record<PlanCause, string>> = {
  backup: BACKUP_REMEDY,
  'start-protected': 'Unset it first.',
};

const groupKey = (problem: RoundTripProblem): string =>
  problem.kind === 'backups-deleted' ? problem.kind : `${problem.kind} ${problem.reason}`;

/** A certain problem has the weight `loss`, and a possible one `warning`. */
export function roundTripEffects(evacuation: Plan, state: PlacementState): Effect[] {
  const labelOf = ({ instance }: RoundTripProblem): string => instanceLabel(instance, state.instances);
  return [...Map.groupBy(findRoundTripProblems(evacuation, state), groupKey).values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const key = group.flatMap(keysOf);
    if (first.kind === 'backups-deleted') {
      const owners = group.map((each) => `${labelOf(each)} (${nameList(backupsOf(each.instance))})`);
      return loss(key, `The evacuation deletes the stored backups of ${listNames(owners)}. ${BACKUP_REMEDY}`);
    }
    const names = listNames(group.map(labelOf));
    if (first.kind === 'restore-may-fail')
      return warning(key, `The later restore may fail at ${names}. ${first.reason}`);
    const remedy = (first.cause && REMEDIES[first.cause]) ?? 'Set cluster.evacuate=stop to avoid the move.';
    return loss(key, `The later restore will fail at ${names}. ${first.reason} ${remedy}`);
  });
}
