/** Detects conditions that make an instance move fail after the server has started it. */

import {
  START_PROTECTED_REASON,
  isRunning,
  isStartProtected,
  isTrue,
  isVirtualMachine,
  unavailablePoolOf,
} from '#core/domain/placement/instance.ts';
import type { PlacementRules } from '#core/domain/placement/rules.ts';
import type {
  Caveat,
  Obstacle,
  PlacementInstance,
  PlacementMember,
  PlacementState,
  PlanCause,
} from '#core/domain/placement/types.ts';
import { canRunOn, projectAllows } from './eligibility.ts';
import { carriesVolume, checkDevices } from './method.ts';

export const obstacleOf = (cause: PlanCause, text: string | null): Obstacle | null =>
  text === null ? null : { cause, text };

export const startObstacle = (instance: PlacementInstance): Obstacle | null =>
  isStartProtected(instance) ? { cause: 'start-protected', text: START_PROTECTED_REASON } : null;

export const startObstacleOn = (
  instance: PlacementInstance,
  member: string,
  state: PlacementState,
): Obstacle | null => startObstacle(instance) ?? obstacleOf('target', nameConflict(instance, member, state));

export function liveMigrationObstacle(instance: PlacementInstance, rules: PlacementRules): Obstacle | null {
  if (!isRunning(instance)) return null;
  const cause = 'live-migration';
  // The target receives a live migration by starting the VM.
  if (isVirtualMachine(instance))
    return isTrue(instance.expanded_config['migration.stateful'])
      ? startObstacle(instance)
      : { cause, text: 'A VM needs migration.stateful to be live-migrated.' };
  const text = rules.supportsCriu
    ? 'A container cannot be live-migrated, unless CRIU is set up for it.'
    : 'A container cannot be live-migrated.';
  return { cause, text };
}

/** Returns the reason why the instance cannot leave its current member, regardless of the target. */
export function sourceObstacle(
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): Obstacle | null {
  const source = state.members.find(({ server_name }) => server_name === instance.location);
  const pool = unavailablePoolOf(instance, source);
  if (pool !== undefined)
    return { cause: 'source-pool', text: `Pool ${pool} is unavailable on ${instance.location}.` };
  return rules.missingVolumeFails === 'move'
    ? obstacleOf('local-volume', localVolumeObstacle(instance, state, rules))
    : null;
}

/** Returns the reason why a local storage volume prevents the instance from starting on another member. */
export function localVolumeObstacle(
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): string | null {
  const volume = checkDevices(instance, state, rules).find(
    ({ name, device, canMigrate }) =>
      canMigrate === false &&
      device['type'] === 'disk' &&
      device['pool'] &&
      !carriesVolume(name, instance, rules),
  );
  return volume === undefined ? null : `Device ${volume.label} exists only on ${instance.location}.`;
}

export function targetObstacle(
  instance: PlacementInstance,
  target: PlacementMember,
  state: PlacementState,
  rules: PlacementRules,
  startsThere = isRunning(instance),
): string | null {
  const name = target.server_name;
  if (!canRunOn(instance, target)) return `${name} cannot run ${instance.architecture}.`;
  if (!projectAllows(instance, target, state, rules))
    return `Project ${instance.project} is restricted to cluster groups that do not include ${name}.`;
  const pool = unavailablePoolOf(instance, target);
  if (pool !== undefined) return `Pool ${pool} is unavailable on ${name}.`;
  return startsThere ? nameConflict(instance, name, state) : null;
}

const dnsNameOf = ({ name }: PlacementInstance): string => name.toLowerCase();

/** A plan checks each instance against each member. */
const instancesByName = new WeakMap<readonly PlacementInstance[], Map<string, PlacementInstance[]>>();

/** Returns the managed bridges that give the instance a DNS name, each with its VLAN. */
function dnsBridgesOf(instance: PlacementInstance, { networks, projects }: PlacementState): string[] {
  const project = projects?.find(({ name }) => name === instance.project);
  if (instance.project !== 'default' && isTrue(project?.config['features.networks'])) return [];
  return Object.values(instance.expanded_devices).flatMap(({ type, network, nictype, parent, vlan = '' }) => {
    const name = nictype === 'bridged' ? parent : network;
    const bridge = networks?.find((each) => each.name === name && each.type === 'bridge');
    return type === 'nic' && bridge?.hasDns === true ? `${name} ${vlan}` : [];
  });
}

/**
 * The server checks DNS names for each member, across projects, so the move succeeds and the start fails.
 * See `checkAddressConflict` in lxd/device/nic_bridged.go.
 */
function nameConflict(instance: PlacementInstance, target: string, state: PlacementState): string | null {
  const byName = instancesByName.get(state.instances) ?? Map.groupBy(state.instances, dnsNameOf);
  instancesByName.set(state.instances, byName);
  const other = byName
    .get(dnsNameOf(instance))
    ?.find(
      (each) =>
        each.location === target &&
        each.project !== instance.project &&
        dnsBridgesOf(each, state).some((bridge) => dnsBridgesOf(instance, state).includes(bridge)),
    );
  return other === undefined
    ? null
    : `It cannot start on ${target}, where ${other.project}/${other.name} has the same name on the same bridge.`;
}

/** Returns a warning for a forced migration of an instance that has a host-specific device. */
export function hostDeviceCaveat(
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): Caveat | null {
  const kind = 'host-device';
  const volume = localVolumeObstacle(instance, state, rules);
  if (volume !== null) return { kind, text: `${volume} The instance cannot start without it.` };
  const bound = checkDevices(instance, state, rules).find(({ canMigrate }) => canMigrate === false);
  return bound === undefined
    ? null
    : { kind, text: `Device ${bound.label} must also work on the target, or the move or start fails.` };
}
