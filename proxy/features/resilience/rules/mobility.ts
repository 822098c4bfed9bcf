/** Decides whether healing can move an instance at all, regardless of the available targets. */

import { isRootDisk } from '#core/domain/placement/instance.ts';
import type { PlacementRules } from '#core/domain/placement/rules.ts';
import type { PlacementInstance, PlacementState } from '#core/domain/placement/types.ts';
import { methodOf, ownMode } from '#features/actions/rules/method.ts';
import { localVolumeObstacle } from '#features/actions/rules/obstacles.ts';
import type { DownCause } from '../wire/resilience.ts';

export type Mobility = {
  /** Whether the server looks for a target. It does so before it checks the root disk. */
  seeksTarget: boolean;
} & (
  | { kind: 'movable' }
  | { kind: 'unknown'; reason: string }
  | { kind: 'bound'; cause: DownCause; reason: string }
);

export function mobilityOf(
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): Mobility {
  const pool = Object.values(instance.expanded_devices).find(isRootDisk)?.['pool'];
  if (pool === undefined)
    return { kind: 'unknown', seeksTarget: true, reason: 'The devices of the instance are unknown.' };
  const isRemote = state.pools.find(({ name }) => name === pool)?.remote ?? null;
  const { kind, reason } = methodOf(instance, 'auto', state, rules);
  const seeksTarget = kind !== 'stop';
  if (isRemote === false) {
    const local = `The root disk is in pool ${pool}, which is local to ${instance.location}.`;
    return { kind: 'bound', seeksTarget, cause: 'local-storage', reason: local };
  }
  if (kind === 'stop') return { kind: 'bound', seeksTarget, ...stopCause(instance, reason, state, rules) };
  if (isRemote === null)
    return {
      kind: 'unknown',
      seeksTarget,
      reason: `Rollcall could not read whether pool ${pool} is remote.`,
    };
  return kind === 'unknown' ? { kind, seeksTarget, reason } : { kind: 'movable', seeksTarget };
}

function stopCause(
  instance: PlacementInstance,
  reason: string,
  state: PlacementState,
  rules: PlacementRules,
): { cause: DownCause; reason: string } {
  if (ownMode(instance) !== 'auto') return { cause: 'stop-mode', reason };
  const volume = localVolumeObstacle(instance, state, rules);
  return volume === null ? { cause: 'local-device', reason } : { cause: 'local-storage', reason: volume };
}
