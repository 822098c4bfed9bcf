/** Fetches stored backups. The instance list includes them only together with the state of every instance. */

import { z } from 'zod';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import { responseListOf } from '#core/lxd/read/read.ts';
import { createSemaphore } from '#core/lxd/semaphore.ts';
import type { Action } from '#core/wire/action.ts';
import type { Acting } from '../acting.ts';
import { at } from '../requests.ts';
import { MAX_CONCURRENT_READS } from './read-capacity.ts';

/** Limits the requests for the later members of a maintenance plan. The member at its turn has no limit. */
const MAX_ADVANCE_READS = 500;

const Backups = responseListOf(z.object({ name: z.string() }));

export async function readBackups<T extends Pick<PlacementInstance, 'project' | 'name'>>(
  acting: Acting,
  instances: readonly T[],
): Promise<Map<T, string[] | 'unreadable'>> {
  const turns = createSemaphore(MAX_CONCURRENT_READS);
  const readOne = async (instance: T): Promise<[T, string[] | 'unreadable']> => {
    await turns.acquire();
    const response = await acting
      .read(at`instances/${instance.name}/backups?recursion=1&project=${instance.project}`, Backups)
      .finally(() => turns.release());
    if (response.ok) return [instance, response.value.map(({ name }) => name)];
    // The instance may have been deleted since it was listed.
    return [instance, response.error.kind === 'not-found' ? [] : 'unreadable'];
  };
  return new Map(await Promise.all(instances.map(readOne)));
}

function mayMove(action: Action, { location }: PlacementInstance): boolean {
  if (action.kind === 'evacuate') return action.mode !== 'stop';
  if (action.kind === 'move-back' || (action.kind === 'restore' && action.moveBack))
    return location !== action.member;
  return action.kind === 'move-instances';
}

/** Adds `backups` to each affected instance that the action may move. */
export async function withBackups(
  acting: Acting,
  action: Action,
  instances: readonly PlacementInstance[],
  isAffected: (instance: PlacementInstance) => boolean,
): Promise<PlacementInstance[]> {
  const moving = instances.filter((each) => isAffected(each) && mayMove(action, each));
  const later = moving.filter(({ location }) => action.kind === 'evacuate' && location !== action.member);
  const deferred = new Set(later.slice(MAX_ADVANCE_READS));
  // The instances of an unreachable member are listed without devices, and a request for one takes 10 s to fail.
  const unreachable = new Set(
    moving.filter(
      ({ status, expanded_devices }) => status === 'Error' && Object.keys(expanded_devices).length === 0,
    ),
  );
  const found = await readBackups(
    acting,
    moving.filter((each) => !deferred.has(each) && !unreachable.has(each)),
  );
  return instances.map((instance) => {
    if (deferred.has(instance)) return { ...instance, backups: 'deferred' };
    const backups = unreachable.has(instance) ? 'unreadable' : found.get(instance);
    return backups === undefined ? instance : { ...instance, backups };
  });
}
