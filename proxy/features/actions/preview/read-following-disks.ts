/** Finds the local volumes that have `migration.follow_instance`. Only the volume of a VM can have it. */

import { z } from 'zod';
import { isRootDisk, isTrue, isVirtualMachine } from '#core/domain/placement/instance.ts';
import type { PlacementInstance, PlacementState } from '#core/domain/placement/types.ts';
import { responseListOf, stringMap, text } from '#core/lxd/read/read.ts';
import { at } from '../requests.ts';
import type { Read } from './read-capacity.ts';

const Volumes = responseListOf(z.object({ name: z.string(), location: text(), config: stringMap }));

type LocalDisk = { name: string; volume: string | undefined; listPath: string };

function listLocalDisks(instance: PlacementInstance, pools: PlacementState['pools']): LocalDisk[] {
  return Object.entries(instance.expanded_devices).flatMap(([name, device]) => {
    const { type, pool, source = '' } = device;
    const isRemote = pools.some((each) => each.name === pool && each.remote === true);
    if (type !== 'disk' || !pool || isRemote || isRootDisk(device)) return [];
    // The server lists the volumes of `default` for a project that has none of its own.
    const listPath = at`storage-pools/${pool}/volumes/custom?recursion=1&project=${instance.project}`;
    return { name, volume: source.split('/')[0], listPath };
  });
}

/** Adds `followingDisks` to each affected VM that has a local volume. */
export async function withFollowingDisks(
  read: Read,
  instances: readonly PlacementInstance[],
  isAffected: (instance: PlacementInstance) => boolean,
  pools: PlacementState['pools'],
): Promise<PlacementInstance[]> {
  const disksOf = (instance: PlacementInstance): LocalDisk[] =>
    isVirtualMachine(instance) && isAffected(instance) ? listLocalDisks(instance, pools) : [];
  const lists = new Map<string, z.infer<typeof Volumes> | null>();
  for (const { listPath } of instances.flatMap(disksOf))
    if (!lists.has(listPath)) lists.set(listPath, await read(listPath, Volumes));

  return instances.map((instance) => {
    const found = disksOf(instance).map(({ name, volume, listPath }) => ({
      name,
      config: lists.get(listPath)?.find((each) => each.name === volume && each.location === instance.location)
        ?.config,
    }));
    if (found.length === 0) return instance;
    // The list silently omits the volumes that the client may not view.
    if (found.some(({ config }) => config === undefined))
      return { ...instance, followingDisks: 'unreadable' };
    const following = found.filter(({ config }) => isTrue(config?.['migration.follow_instance']));
    return { ...instance, followingDisks: following.map(({ name }) => name) };
  });
}
