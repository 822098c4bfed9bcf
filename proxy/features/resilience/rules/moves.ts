/** Finds the members that healing can move each instance of the failed members to. */

import { planned } from '#core/domain/placement/instance.ts';
import type { PlacementInstance, PlacementState, PlannedInstance } from '#core/domain/placement/types.ts';
import { type Candidates, candidatesFor, clusterGroupOf } from '#features/actions/rules/eligibility.ts';
import { inServerOrder } from '#features/actions/rules/order.ts';
import { applyPlacementGroup, placementGroupOf } from '#features/actions/rules/placement-groups.ts';
import { type IndexedCluster, placementGroupKey } from './cluster.ts';
import type { Mobility } from './mobility.ts';

export type Move = {
  instance: PlacementInstance;
  mobility: Mobility;
  /** The eligible members. Moves with the same constraints share one array. */
  candidates: readonly string[];
  /** Why `candidates` is empty. */
  reason: string;
  /** Whether a scriptlet or placement group, rather than the instance count, selects the target. */
  isForced: boolean;
};

type Eligible = Candidates & { names: string[] };

/**
 * Returns a cached `candidatesFor`. The cache ignores the location, so it is valid only for the instances of
 * one member, or of members that are not online in `state`.
 */
export function createCandidateLookup(
  state: PlacementState,
  { rules }: IndexedCluster,
): (instance: PlacementInstance) => Eligible {
  const cache = new Map<string, Eligible>();
  return (instance) => {
    const key = `${instance.architecture}/${instance.project}/${clusterGroupOf(instance)}`;
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const candidates = candidatesFor(instance, state, rules);
    const eligible = { ...candidates, names: candidates.members.map(({ server_name }) => server_name) };
    cache.set(key, eligible);
    return eligible;
  };
}

/** Includes stopped instances, because healing moves them too. The moves are in the server's order. */
export function listMoves(cluster: IndexedCluster, failed: readonly string[]): Move[] {
  const members = cluster.members.filter(
    ({ server_name, isDown }) => !isDown && !failed.includes(server_name),
  );
  const lookUp = createCandidateLookup({ ...cluster, members }, cluster);
  const movedByGroup = new Map<string, PlannedInstance[]>();

  const moveOf = (instance: PlacementInstance): Move => {
    const mobility = cluster.mobilityOf(instance);
    const { names, reason } = lookUp(instance);
    const move = { instance, mobility, candidates: names, reason, isForced: cluster.hasScriptlet === true };
    const group = cluster.rules.hasPlacementGroups ? placementGroupOf(instance) : '';
    if (group === '' || names.length === 0 || mobility.kind === 'bound') return move;

    const moved = movedByGroup.get(placementGroupKey(instance)) ?? [];
    const instances = cluster
      .peersOf(instance)
      .filter((peer) => moved.every((plan) => plan.instance !== peer));
    const { members: possibleTargets } = applyPlacementGroup(
      instance,
      names,
      { ...cluster, instances },
      moved,
    );
    if (possibleTargets.length > 0) {
      const plan = planned(instance, 'restarts', '', { possibleTargets });
      movedByGroup.set(placementGroupKey(instance), [...moved, plan]);
    }
    const blocked = `Placement group ${group} allows no other member.`;
    return { ...move, candidates: possibleTargets, reason: blocked, isForced: true };
  };

  return cluster.members
    .filter(({ server_name, isDown }) => !isDown && failed.includes(server_name))
    .flatMap(({ server_name }) => inServerOrder(cluster.instancesOn(server_name)).map(moveOf));
}
