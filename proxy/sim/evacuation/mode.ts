import type { Device, Instance } from '../instances/instance.ts';
import { settingsOf } from '../instances/settings.ts';
import { isTrue } from '../permissions.ts';
import type { Volume } from '../storage/volumes.ts';
import { rulesOf } from './context.ts';
import type { Context } from './context.ts';

const isDiskWithoutPool = (device: Device): boolean =>
  device['type'] === 'disk' && device['path'] !== '/' && !device['pool'];

const ownMode = ({ config }: Instance): string => config['cluster.evacuate'] || 'auto';

const devicesOf = (instance: Instance, { seed }: Context): Device[] =>
  Object.values(settingsOf(instance, seed).expanded_devices);

/**
 * Older LXD versions crash on a disk without a pool while determining the instance's evacuation mode. This
 * happens before the mode in the request is applied.
 */
export const crashesDaemon = (instance: Instance, context: Context): boolean =>
  rulesOf(context).crashesOnDiskWithoutPool &&
  ownMode(instance) === 'auto' &&
  devicesOf(instance, context).some(isDiskWithoutPool);

const localVolumes = (instance: Instance, context: Context): Device[] =>
  devicesOf(instance, context).filter(
    ({ type, path, pool = '' }) =>
      type === 'disk' && path !== '/' && context.pools.find(pool)?.isShared === false,
  );

export const hasLocalVolume = (instance: Instance, context: Context): boolean =>
  localVolumes(instance, context).length > 0;

const volumeOf = (
  { pool, source }: Device,
  { project, memberId }: Instance,
  { volumes }: Context,
): Volume | undefined =>
  volumes
    .list()
    .find(
      (each) =>
        each.pool === pool && each.name === source && each.project === project && each.memberId === memberId,
    );

const isCarried = (device: Device, instance: Instance, context: Context): boolean =>
  rulesOf(context).carriesDependentVolumes &&
  (isTrue(device['dependent'] ?? null) || volumeOf(device, instance, context)?.followsInstance === true);

export const carriedVolumes = (instance: Instance, context: Context): Volume[] =>
  localVolumes(instance, context).flatMap((device) =>
    isCarried(device, instance, context) ? (volumeOf(device, instance, context) ?? []) : [],
  );

export const leavesVolumeBehind = (instance: Instance, context: Context): boolean =>
  localVolumes(instance, context).some((device) => !isCarried(device, instance, context));

export const isStatefulVm = ({ type, config }: Instance): boolean =>
  type === 'virtual-machine' && isTrue(config['migration.stateful'] ?? null);

/**
 * Returns the effective evacuation mode: `migrate`, `live-migrate` or one of the stop modes. `requested`
 * overrides the instance's `cluster.evacuate` setting.
 */
export function modeOf(instance: Instance, requested: string, context: Context): string {
  const mode = requested === '' || requested === 'auto' ? ownMode(instance) : requested;
  if (mode !== 'auto') return mode;
  if (!devicesOf(instance, context).every((device) => canMigrate(device, instance, context))) return 'stop';
  return isStatefulVm(instance) ? 'live-migrate' : 'migrate';
}

function canMigrate(device: Device, instance: Instance, context: Context): boolean {
  if (device['type'] === 'disk') return canMigrateDisk(device, instance, context);
  if (device['type'] === 'nic') return canMigrateNic(device, instance.project, context);
  return device['type'] === 'tpm' || device['type'] === 'none';
}

function canMigrateDisk(device: Device, instance: Instance, context: Context): boolean {
  const { path, pool, source = '' } = device;
  if (path === '/') return true;
  // Only a file system has a path, and it cannot follow a live migration.
  if (pool && isCarried(device, instance, context) && !(path && isStatefulVm(instance))) return true;
  if (pool) return context.pools.find(pool)?.isShared === true;
  return rulesOf(context).portableDiskSources.some((prefix) => source.startsWith(prefix));
}

function canMigrateNic(
  { network, nictype, parent = '' }: Device,
  project: string,
  context: Context,
): boolean {
  const rules = rulesOf(context);
  if (network) {
    const found = context.networks.find(project, network);
    return found !== undefined && (found.type !== 'physical' || rules.migratesPhysicalNetwork);
  }
  if (nictype !== 'bridged' || !rules.migratesNicWithManagedParent) return false;
  const bridge = context.networks.find('default', parent);
  return bridge?.type === 'bridge' && bridge.managed;
}

export const isStartProtected = ({ config }: Instance): boolean =>
  isTrue(config['security.protection.start'] ?? null);

export function shouldAutostart(instance: Instance, context: Context): boolean {
  if (isStartProtected(instance) && rulesOf(context).autostartSkipsProtected) return false;
  const { config, lastPower } = instance;
  return config['boot.autostart'] ? isTrue(config['boot.autostart']) : lastPower === 'RUNNING';
}
