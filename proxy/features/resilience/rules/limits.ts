/** Lists the factors that the prediction could not take into account. */

import { isRunning } from '#core/domain/placement/instance.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { counted } from '#core/domain/summary/phrases.ts';
import { placementGroupOf } from '#features/actions/rules/placement-groups.ts';
import type { MemberCapacity } from '../wire/resilience.ts';
import type { IndexedCluster } from './cluster.ts';
import type { ResilienceMember } from './types.ts';

const namesOf = (members: readonly ResilienceMember[]): string =>
  nameList(members.map(({ server_name }) => server_name));

export function listLimits(cluster: IndexedCluster, capacity: readonly MemberCapacity[]): string[] {
  const down = cluster.members.filter(({ isDown }) => isDown);
  const unmeasured = cluster.members.filter(({ isDown, memory }) => !isDown && memory === null);
  const estimated = cluster.members.filter(
    ({ isDown, memory }) => !isDown && memory?.guestRam === 'estimated',
  );
  const unsized = capacity.flatMap(({ instances }) => instances.filter(({ bytes }) => bytes === null)).length;
  return [
    !cluster.instancesReadable && 'Instances could not be read, so the effect on them is unknown.',
    down.length > 0 &&
      `${namesOf(down)} ${down.length === 1 ? 'is already down. Its' : 'are already down. Their'} instances are not included.`,
    unmeasured.length > 0 && `The memory of ${namesOf(unmeasured)} could not be read.`,
    estimated.length > 0 &&
      `The memory that VMs use on ${namesOf(estimated)} is estimated from their limits.`,
    unsized > 0 && `Memory figures leave out ${counted(unsized, 'instance')} of unknown size.`,
    ...(cluster.healing.state === 'off' ? [] : healingLimits(cluster)),
  ].filter((limit) => limit !== false);
}

function healingLimits(cluster: IndexedCluster): (string | false)[] {
  const { rules, hasScriptlet } = cluster;
  if (!cluster.instancesReadable && rules.crashesOnDiskWithoutPool)
    return [
      'On this LXD version, healing can crash the leader if an instance has a disk without a pool, such as a host directory.',
    ];
  const running = cluster.instances.filter(isRunning);
  const kinds = Map.groupBy(running, (instance) => cluster.mobilityOf(instance).kind);
  const movable = kinds.get('movable') ?? [];
  const unclear = kinds.get('unknown')?.length ?? 0;
  const unread = unclear > 0 && `It is unknown whether healing can move ${counted(unclear, 'instance')}.`;
  if (movable.length === 0) return [unread];
  return [
    unread,
    'Stored backups are not checked. Healing fails at an instance that has one.',
    cluster.server.product === 'incus' &&
      'Incus does not heal a member whose host still responds to ping. The prediction assumes that the whole host fails.',
    hasScriptlet === true &&
      'A placement scriptlet chooses the targets. Memory figures show the worst case, and the scriptlet may reject an instance.',
    hasScriptlet === null &&
      'It is unknown whether a placement scriptlet chooses the targets. Memory figures apply only if there is none.',
    cluster.projects === null &&
      rules.projectGroups !== 'ignore' &&
      'The projects could not be read. Their restrictions may exclude some targets.',
    cluster.placementGroups === null &&
      rules.hasPlacementGroups &&
      movable.some((instance) => placementGroupOf(instance) !== '') &&
      'The placement groups could not be read. They may leave instances without a target.',
    cluster.networks === null &&
      !rules.migratesPhysicalNetwork &&
      movable.some(({ expanded_devices }) =>
        Object.values(expanded_devices).some(({ network }) => network),
      ) &&
      'The networks could not be read. An instance on a physical network stays down, contrary to the prediction.',
  ];
}
