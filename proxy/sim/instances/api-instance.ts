import { goTimestamp } from '../go-format.ts';
import type { SimulatedVersion } from '../versions.ts';
import { type StateContext, apiState } from './api-state.ts';
import { instanceStatusCodes } from './instance.ts';
import type { Instance } from './instance.ts';
import { settingsOf } from './settings.ts';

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

const SENSITIVE_KEY = /^(?:cloud-init|environment|systemd\.credential(?:-binary)?|user)\./;

type Configured = Record<'config' | 'expanded_config', Readonly<Record<string, string>> | null>;

const dropSensitive = (config: Configured['config'] | undefined): Configured['config'] =>
  config ? Object.fromEntries(Object.entries(config).filter(([key]) => !SENSITIVE_KEY.test(key))) : null;

/** Returns an instance as Incus 7.8 shows it to a client without `can_view_sensitive`. */
export const withoutSensitiveKeys = (body: Configured): Configured =>
  body.config === null
    ? body
    : { ...body, config: dropSensitive(body.config), expanded_config: dropSensitive(body.expanded_config) };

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

/** The simulator does not keep the time of a backup, so it uses that of the instance. */
export const backupsOf = ({ backups = [], createdAtMs }: Instance): { name: string; created_at: string }[] =>
  backups.map((name) => ({ name, created_at: new Date(createdAtMs).toISOString() }));

/** A minimal version of the fields that `recursion=2` adds. */
export const fullParts = (instance: Instance, context: StateContext) => ({
  backups: instance.backups?.length ? backupsOf(instance) : null,
  state: apiState(instance, context),
  snapshots: null,
});
