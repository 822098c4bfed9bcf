/** Helpers for inspecting an instance and building its predicted outcome. */

import type { InstanceOutcome } from '#core/wire/instance-plan.ts';
import type { PlacementInstance, PlacementMember, PlannedInstance, StringMap } from './types.ts';

export const isTrue = (value: string | undefined): boolean =>
  ['true', '1', 'yes', 'on'].includes(value?.toLowerCase() ?? '');

/** LXD and Incus also treat Frozen and Ready instances as running. */
export const isRunning = ({ status }: Pick<PlacementInstance, 'status'>): boolean =>
  !['Stopped', 'Error', ''].includes(status);

export const isVirtualMachine = ({ type }: Pick<PlacementInstance, 'type'>): boolean =>
  type === 'virtual-machine';

/** Whether the instance was stopped by an evacuation or a host shutdown rather than by a user. */
export const wasRunning = (instance: PlacementInstance): boolean =>
  !isRunning(instance) && instance.config['volatile.last_state.power'] === 'RUNNING';

export function shouldAutostart(instance: PlacementInstance): boolean {
  const autostart = instance.expanded_config['boot.autostart'] ?? '';
  return isTrue(autostart) || (['', 'last-state'].includes(autostart) && wasRunning(instance));
}

/** A server that lacks this option rejects it, so its presence proves that the server enforces it. */
export const isStartProtected = ({ expanded_config }: Pick<PlacementInstance, 'expanded_config'>): boolean =>
  isTrue(expanded_config['security.protection.start']);

export const START_PROTECTED_REASON = 'security.protection.start prevents the instance from starting.';

/** An instance of an unreachable member is also listed as Error, but without its configuration. */
export const isInError = ({ status, expanded_devices }: PlacementInstance): boolean =>
  status === 'Error' && Object.keys(expanded_devices).length > 0;

export const isRootDisk = ({ type, path }: StringMap): boolean => type === 'disk' && path === '/';

export const poolsOf = ({ expanded_devices }: PlacementInstance): string[] =>
  Object.values(expanded_devices).flatMap(({ type, pool }) => (type === 'disk' && pool ? pool : []));

export const unavailablePoolOf = (
  instance: PlacementInstance,
  member: PlacementMember | undefined,
): string | undefined => poolsOf(instance).find((pool) => member?.unavailablePools.includes(pool));

export const EPHEMERAL_REASON = 'An ephemeral instance is deleted when it stops.';

export const planned = (
  instance: PlacementInstance,
  outcome: InstanceOutcome,
  reason: string,
  details: Partial<PlannedInstance> = {},
): PlannedInstance => ({
  instance,
  outcome,
  reason,
  eligible: [],
  possibleTargets: [],
  breaksOperation: outcome === 'fails',
  keepsRunning: false,
  cause: null,
  caveat: null,
  ...details,
});

/** Returns the plan for an instance that stays on its member and is stopped if it is running. */
export function plannedStop(instance: PlacementInstance, reason: string): PlannedInstance {
  if (!isRunning(instance)) return planned(instance, 'unchanged', `Already stopped. ${reason}`);
  return instance.ephemeral
    ? planned(instance, 'deleted', EPHEMERAL_REASON)
    : planned(instance, 'stops', reason);
}

export const toMember = (member: string): Pick<PlannedInstance, 'eligible' | 'possibleTargets'> => ({
  eligible: [member],
  possibleTargets: [member],
});
