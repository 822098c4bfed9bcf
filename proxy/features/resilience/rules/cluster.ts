/** Indexes the input once, so that predicting a failure only visits the instances of the failed members. */

import { type PlacementRules, rulesFor } from '#core/domain/placement/rules.ts';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import { placementGroupOf } from '#features/actions/rules/placement-groups.ts';
import type { Healing } from '../wire/resilience.ts';
import { type Mobility, mobilityOf } from './mobility.ts';
import type { ResilienceInput } from './types.ts';

export type IndexedCluster = ResilienceInput & {
  rules: PlacementRules;
  mobilityOf: (instance: PlacementInstance) => Mobility;
  instancesOn: (member: string) => readonly PlacementInstance[];
  /** Returns the instances in the same placement group, including the given one. */
  peersOf: (instance: PlacementInstance) => readonly PlacementInstance[];
};

const UNSUPPORTED: Healing = { state: 'off', source: 'version', thresholdMs: null };

export const placementGroupKey = (instance: PlacementInstance): string =>
  `${instance.project}/${placementGroupOf(instance)}`;

export function indexCluster(input: ResilienceInput): IndexedCluster {
  const rules = rulesFor(input.server);
  const instances = input.instancesReadable ? input.instances : [];
  const byMember = Map.groupBy(instances, ({ location }) => location);
  const grouped = instances.filter((instance) => placementGroupOf(instance) !== '');
  const byGroup = Map.groupBy(grouped, placementGroupKey);
  const mobilities = new Map<PlacementInstance, Mobility>();
  return {
    ...input,
    instances,
    rules,
    healing: input.canHeal && !input.isStandalone ? input.healing : UNSUPPORTED,
    hasScriptlet: rules.hasScriptlet ? input.hasScriptlet : false,
    mobilityOf(instance) {
      const mobility = mobilities.get(instance) ?? mobilityOf(instance, input, rules);
      mobilities.set(instance, mobility);
      return mobility;
    },
    instancesOn: (member) => byMember.get(member) ?? [],
    peersOf: (instance) => byGroup.get(placementGroupKey(instance)) ?? [],
  };
}
