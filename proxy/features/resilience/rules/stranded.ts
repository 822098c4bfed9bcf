/** Finds running instances that no other member could receive, even if all members were online. */

import { instanceLabel } from '#core/domain/instances/instance.ts';
import { isRunning } from '#core/domain/placement/instance.ts';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { clientOf, commandWithName } from '#core/domain/text/shell.ts';
import type { Exclusion } from '#features/actions/rules/eligibility.ts';
import { methodOf } from '#features/actions/rules/method.ts';
import { applyPlacementGroup, placementGroupOf } from '#features/actions/rules/placement-groups.ts';
import type { ResilienceFinding } from '../wire/resilience.ts';
import type { IndexedCluster } from './cluster.ts';
import { createCandidateLookup } from './moves.ts';

type Stranded = { instance: PlacementInstance; exclusion: Exclusion | 'placement-group'; reason: string };

/** Returns one finding for each reason. */
export function strandedFindings(cluster: IndexedCluster): ResilienceFinding[] {
  if (cluster.isStandalone) return [];
  return [...Map.groupBy(findStranded(cluster), ({ reason }) => reason).values()].flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const names = nameList(group.map(({ instance }) => instanceLabel(instance)));
    return {
      code: 'no-eligible-member',
      members: [...new Set(group.map(({ instance }) => instance.location))],
      text: `${names} ${group.length === 1 ? 'has' : 'have'} no other eligible member. ${first.reason}`,
      ...fixFor(first, clientOf(cluster.server.product)),
    };
  });
}

function findStranded(cluster: IndexedCluster): Stranded[] {
  const members = cluster.members.map((member) => ({ ...member, status: 'Online' }));
  return members.flatMap(({ server_name }) => {
    const lookUp = createCandidateLookup({ ...cluster, members }, cluster);
    const strandedOf = (instance: PlacementInstance): Stranded[] => {
      const { names, exclusion, reason } = lookUp(instance);
      if (exclusion !== null) return [{ instance, exclusion, reason }];
      const group = cluster.rules.hasPlacementGroups ? placementGroupOf(instance) : '';
      if (group === '') return [];
      const peers = { ...cluster, instances: cluster.peersOf(instance) };
      return applyPlacementGroup(instance, names, peers, []).members.length > 0
        ? []
        : [{ instance, exclusion: 'placement-group', reason: `Placement group ${group} is strict.` }];
    };
    return cluster
      .instancesOn(server_name)
      .filter(isRunning)
      .flatMap(strandedOf)
      // An instance that is stopped in place needs no target.
      .filter(({ instance }) => methodOf(instance, 'auto', cluster, cluster.rules).kind !== 'stop');
  });
}

function fixFor(
  { instance, exclusion }: Stranded,
  client: string,
): Pick<ResilienceFinding, 'fix' | 'command'> {
  const { project, architecture, config } = instance;
  const group = config['volatile.cluster.group'] ?? '';
  const fixes: Record<Stranded['exclusion'], [fix: string, args: string[], name: string | null]> = {
    offline: ['Add a member to the cluster.', [], null],
    architecture: [`Add a member that can run ${architecture}.`, [], null],
    'cluster-group': [`Add another member to cluster group ${group}.`, ['cluster', 'group', 'edit'], group],
    project: [
      'Add another member to one of the allowed groups, or extend restricted.cluster.groups.',
      ['project', 'edit'],
      project,
    ],
    scheduler: ['Set scheduler.instance to all on another member.', [], null],
    'placement-group': [
      'Add a member, or make the placement group permissive.',
      ['placement-group', 'edit', '--project', project],
      placementGroupOf(instance),
    ],
  };
  const [fix, args, name] = fixes[exclusion];
  return { fix, command: name === null ? null : commandWithName(client, args, name) };
}
