/** Restricts the target members of an instance according to its placement group (LXD 6). */

import type { PlacementInstance, PlacementState, PlannedInstance } from '#core/domain/placement/types.ts';

export const placementGroupOf = ({ expanded_config }: PlacementInstance): string =>
  expanded_config['placement.group'] ?? '';

/**
 * `isForced` is true if the placement group, rather than the instance count, determines which of `members` is
 * chosen.
 */
type Narrowed = { members: string[]; isForced: boolean };

/** `earlier` contains the plans of the instances that the evacuation processes before this one. */
export function applyPlacementGroup(
  instance: PlacementInstance,
  candidates: string[],
  state: PlacementState,
  earlier: readonly PlannedInstance[],
): Narrowed {
  const name = placementGroupOf(instance);
  const group = state.placementGroups?.find(
    (each) => each.project === instance.project && each.name === name,
  );
  if (group === undefined) return { members: candidates, isForced: name !== '' };

  const isPeer = (other: PlacementInstance): boolean =>
    other.project === instance.project && placementGroupOf(other) === name;
  const moved = earlier.filter((plan) => isPeer(plan.instance) && plan.possibleTargets.length > 0);
  const undecided = moved.filter(({ possibleTargets }) => possibleTargets.length > 1);
  const locations = [
    ...state.instances.flatMap((other) =>
      isPeer(other) && other.location !== instance.location ? other.location : [],
    ),
    ...moved.flatMap(({ possibleTargets }) => (possibleTargets.length === 1 ? possibleTargets : [])),
  ];
  const peersOn = (member: string): number => locations.filter((location) => location === member).length;
  const isStrict = group.config['rigor'] === 'strict';
  const isForced = undecided.length > 0;

  if (group.config['policy'] === 'compact') {
    const [first] = undecided;
    if (locations.length === 0) return { members: first ? [...first.possibleTargets] : candidates, isForced };
    const most = Math.max(...locations.map(peersOn));
    const members = candidates.filter((member) => peersOn(member) === most);
    return members.length > 0 || isStrict ? { members, isForced: true } : { members: candidates, isForced };
  }
  if (isStrict) {
    const free = candidates.filter((member) => peersOn(member) === 0);
    return { members: free.length > undecided.length ? free : [], isForced };
  }
  const fewest = Math.min(...candidates.map(peersOn));
  return {
    members: isForced ? candidates : candidates.filter((member) => peersOn(member) === fewest),
    isForced,
  };
}
