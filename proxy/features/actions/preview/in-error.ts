import { instanceId, instanceLabel } from '#core/domain/instances/instance.ts';
import { isInError } from '#core/domain/placement/instance.ts';
import type { PlacementState, Plan } from '#core/domain/placement/types.ts';
import { type Effect, listNames, loss } from './findings.ts';

/** Advises a forced stop of the instances in Error. The preview's instance list explains the risk for each. */
export function inErrorEffects(plan: Plan, state: PlacementState): Effect[] {
  const instances = plan.instances.map(({ instance }) => instance).filter(isInError);
  if (instances.length === 0) return [];
  const names = listNames(instances.map((instance) => instanceLabel(instance, state.instances)));
  const text =
    instances.length === 1
      ? `${names} is in Error. Force it to stop first, which loses its unsaved data.`
      : `${names} are in Error. Force them to stop first, which loses their unsaved data.`;
  return [
    loss(
      instances.map((instance) => `in-error ${instanceId(instance)}`),
      text,
    ),
  ];
}
