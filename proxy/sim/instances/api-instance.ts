import { goTimestamp } from '../go-format.ts';
import { hashOf, seededRandom } from '../random.ts';
import type { SimulatedVersion } from '../versions.ts';
import { instanceStatusCodes, isUp } from './instance.ts';
import type { Instance } from './instance.ts';
import { settingsOf } from './settings.ts';
import { memoryBytes } from './usage.ts';

/** Go's zero time, which means never or unknown. */
const never = '0001-01-01T00:00:00Z';
/** Servers report the epoch for an instance that has never run. */
const epoch = '1970-01-01T00:00:00Z';

type ApiInstanceOptions = { seed: number; location: string };

/** An item of `GET /1.0/instances?recursion=1`. */
export function apiInstance(instance: Instance, { seed, location }: ApiInstanceOptions) {
  const { config, devices, expanded_config, expanded_devices } = settingsOf(instance, seed);
  const { name, project, type, status, description, ephemeral, createdAtMs, lastUsedAtMs } = instance;
  return {
    architecture: instance.architecture,
    config,
    devices,
    ephemeral,
    profiles: ['default'],
    stateful: false,
    description,
    created_at: goTimestamp(createdAtMs),
    expanded_config,
    expanded_devices,
    name,
    status,
    status_code: instanceStatusCodes[status],
    last_used_at: lastUsedAtMs === null ? epoch : goTimestamp(lastUsedAtMs),
    location,
    type,
    project,
  };
}

/** The placeholder for an instance on an unreachable member. LXD 5.0 omits even the type. */
export function unreachableInstance(
  { name, project, type }: Instance,
  location: string,
  version: SimulatedVersion,
) {
  return {
    architecture: '',
    config: null,
    devices: null,
    ephemeral: false,
    profiles: null,
    stateful: false,
    description: '',
    created_at: never,
    name,
    status: 'Error',
    status_code: instanceStatusCodes.Error,
    last_used_at: never,
    location,
    type: version.name === 'lxd-5.0' ? '' : type,
    project,
  };
}

/** A minimal version of the fields that `recursion=2` adds. */
export function fullParts(instance: Instance, seed: number) {
  const { status, project, name } = instance;
  const random = seededRandom(hashOf(`${seed}/${project}/${name}/state`));
  const runs = isUp({ status });
  const address =
    settingsOf(instance, seed).expanded_devices['eth0']?.['ipv4.address'] ??
    `10.10.${Math.floor(instance.id / 250)}.${2 + (instance.id % 250)}`;
  const eth0 = { addresses: [{ family: 'inet', address, netmask: '24', scope: 'global' }], state: 'up' };
  const pid = runs ? 2000 + Math.floor(random() * 60_000) : 0;
  const usage = runs ? memoryBytes(instance, seed) : 0;
  const memory = { usage, usage_peak: usage, swap_usage: 0, swap_usage_peak: 0 };
  const state = {
    status,
    status_code: instanceStatusCodes[status],
    pid,
    memory,
    network: runs ? { eth0 } : null,
  };
  const backups = instance.backups?.length ? instance.backups.map((backup) => ({ name: backup })) : null;
  return { backups, state, snapshots: null };
}
