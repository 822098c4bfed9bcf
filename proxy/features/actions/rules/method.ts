/** Decides whether the server migrates or stops an instance. Mirrors `CanMigrate` in LXD and Incus. */

import { isRootDisk, isTrue, isVirtualMachine } from '#core/domain/placement/instance.ts';
import type { PlacementRules } from '#core/domain/placement/rules.ts';
import type {
  EvacuationMode,
  PlacementInstance,
  PlacementState,
  StringMap,
} from '#core/domain/placement/types.ts';
import { joinArgs } from '#core/domain/text/shell.ts';

export type Method = { kind: 'migrate' | 'live-migrate' | 'stop' | 'unknown'; reason: string };

const METHODS: ReadonlyMap<string, Method['kind']> = new Map([
  ['migrate', 'migrate'],
  // The instance is copied while it runs, but still stops for the last transfer.
  ['refresh-migrate', 'migrate'],
  ['live-migrate', 'live-migrate'],
  ['stop', 'stop'],
  ['stateful-stop', 'stop'],
  ['force-stop', 'stop'],
]);

export const ownMode = (instance: PlacementInstance): string =>
  instance.expanded_config['cluster.evacuate'] || 'auto';

const isStatefulVm = (instance: PlacementInstance): boolean =>
  isVirtualMachine(instance) && isTrue(instance.expanded_config['migration.stateful']);

export function methodOf(
  instance: PlacementInstance,
  mode: EvacuationMode,
  state: PlacementState,
  rules: PlacementRules,
): Method {
  if (mode !== 'auto')
    return { kind: METHODS.get(mode) ?? 'unknown', reason: `The evacuation mode is ${mode}.` };
  const own = ownMode(instance);
  if (own !== 'auto') {
    const kind = METHODS.get(own);
    return kind === undefined
      ? { kind: 'unknown', reason: `Rollcall has no rule for cluster.evacuate=${own}.` }
      : { kind, reason: `Configured with cluster.evacuate=${own}.` };
  }
  const devices = checkDevices(instance, state, rules);
  const bound = devices.find(({ canMigrate }) => canMigrate === false);
  if (bound !== undefined)
    return { kind: 'stop', reason: `Device ${bound.label} cannot move to another member.` };
  const unclear = devices.find(({ canMigrate }) => canMigrate === null);
  if (unclear !== undefined)
    return { kind: 'unknown', reason: `Rollcall could not read whether device ${unclear.label} can move.` };
  if (!isVirtualMachine(instance)) return { kind: 'migrate', reason: 'All devices can move.' };
  return isStatefulVm(instance)
    ? { kind: 'live-migrate', reason: 'A VM with migration.stateful is moved while it runs.' }
    : { kind: 'migrate', reason: 'All devices can move, but migration.stateful is off.' };
}

/**
 * Whether evacuating this instance triggers a server bug that crashes the daemon. The faulty check runs
 * before the requested evacuation mode is applied, so no mode avoids it.
 */
export const crashesDaemon = (instance: PlacementInstance, rules: PlacementRules): boolean =>
  rules.crashesOnDiskWithoutPool &&
  ownMode(instance) === 'auto' &&
  Object.values(instance.expanded_devices).some(
    (device) => device['type'] === 'disk' && !isRootDisk(device) && !device['pool'],
  );

/** An explicit mode skips the faulty check. Returns null if a name cannot be entered in a terminal. */
export const crashPreventionCommand = (
  { name, project }: PlacementInstance,
  mode: 'stop' | 'migrate',
): string | null =>
  joinArgs(['lxc', 'config', 'set', name, `cluster.evacuate=${mode}`, '--project', project]);

/** `canMigrate` is null if it depends on a pool or network that could not be read. */
type DeviceCheck = { name: string; label: string; device: StringMap; canMigrate: boolean | null };

export const checkDevices = (
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): DeviceCheck[] =>
  Object.entries(instance.expanded_devices).map(([name, device]) => ({
    name,
    label: `${name} (${describeDevice(device)})`,
    device,
    canMigrate: deviceCanMigrate(name, device, instance, state, rules),
  }));

/** Whether the server moves the local volume of this disk with the instance. Null if that could not be read. */
export function carriesVolume(
  name: string,
  instance: PlacementInstance,
  rules: PlacementRules,
): boolean | null {
  const { expanded_devices: devices, followingDisks = [] } = instance;
  if (!rules.migratesOwnVolumes) return false;
  if (isTrue(devices[name]?.['dependent'])) return true;
  return followingDisks === 'unreadable' ? null : followingDisks.includes(name);
}

function describeDevice({ type = 'unknown type', pool }: StringMap): string {
  if (type !== 'disk') return type;
  return pool ? `volume in pool ${pool}` : 'disk without a pool';
}

function deviceCanMigrate(
  deviceName: string,
  device: StringMap,
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): boolean | null {
  const { type, pool, source = '', network, nictype, parent } = device;
  if (type === 'none' || type === 'tpm' || isRootDisk(device)) return true;
  if (type === 'disk') {
    if (!pool) return rules.generatedDisks.some((prefix) => source.startsWith(prefix));
    const isRemote = state.pools.find(({ name }) => name === pool)?.remote ?? null;
    // Only a file system has a path, and it cannot follow a live migration.
    const isCarried =
      device['path'] && isStatefulVm(instance) ? false : carriesVolume(deviceName, instance, rules);
    return isRemote === false ? isCarried : isCarried || isRemote;
  }
  if (type !== 'nic') return false;
  if (network) {
    const project = state.projects?.find(({ name }) => name === instance.project);
    // Projects with their own networks can only have OVN networks.
    if (instance.project !== 'default' && isTrue(project?.config['features.networks'])) return true;
    const isPhysical = state.networks?.some((each) => each.name === network && each.type === 'physical');
    return isPhysical !== true || rules.migratesPhysicalNetwork;
  }
  if (nictype !== 'bridged' || !rules.migratesManagedParent) return false;
  return state.networks?.some(({ name, managed }) => name === parent && managed) ?? null;
}
