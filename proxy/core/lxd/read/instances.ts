/**
 * Reads instances (API extension `instances`). Configuration and devices are dropped while parsing, except
 * for the few values that Rollcall shows or monitors, and what it needs to notice an edit.
 */

import { posix } from 'node:path';
import { unescape } from 'node:querystring';
import { z } from 'zod';
import { boundedMap } from '#core/domain/bounded-map.ts';
import type { Settings } from '#core/domain/edits/differences.ts';
import { boundIgnore } from '#core/domain/instances/instance-ignore.ts';
import { frozenInTests } from '#core/util/freeze.ts';
import type { Instance } from '#core/wire/instance.ts';
import type {
  DiskDevice,
  InstancePlacement,
  MonitoredInstance,
  PlacementDevice,
  SnapshotPolicy,
} from '#core/wire/placement.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import type { UserKeys } from '../user-keys.ts';
import { withSettings, reduceSettings } from './instance-settings.ts';
import { type LongListReader, createLongListReader } from './long-list.ts';
import { inProject, readAllProjects } from './projects.ts';
import { type ReadResult, responseListOf, instant, read, strings, text } from './read.ts';

/** Most options are absent, and a default is much cheaper than a caught error. */
const option = z.string().default('').catch('');
const Device = z.object({
  type: option,
  nictype: option,
  pool: option,
  network: option,
  parent: option,
  path: option,
  source: option,
  size: option,
  readonly: option,
  listen: option,
  nat: option,
  hwaddr: option,
  'ipv4.address': option,
  'ipv6.address': option,
  'limits.ingress': option,
  'limits.egress': option,
  'limits.read': option,
  'limits.write': option,
  'limits.max': option,
});
type Device = z.infer<typeof Device> & { name: string };
const devices = z
  .record(z.string(), Device.nullable().catch(null))
  .catch({})
  .transform((byName) =>
    Object.entries(byName).flatMap(([name, device]): Device[] =>
      device === null ? [] : [{ ...device, name }],
    ),
  );

/** Placeholder values that are not addresses. */
const NO_ADDRESSES: ReadonlySet<string> = new Set(['', 'none', 'auto']);

const addressesOf = (device: Device): string[] =>
  [device['ipv4.address'], device['ipv6.address']].filter((value) => !NO_ADDRESSES.has(value));
const isRootDisk = ({ type, path }: Device): boolean => type === 'disk' && path === '/';
const poolOf = ({ type, pool }: Device): string => (type === 'disk' ? pool : '');
/** Older profiles attach to a managed bridge with `parent` instead of `network`. */
const networkOf = ({ type, nictype, network, parent }: Device): string =>
  type === 'nic' ? network || (nictype === 'bridged' ? parent : '') : '';
const volumeOf = ({ type, pool, source }: Device): string =>
  type === 'disk' && pool !== '' && source !== '' ? `${pool}/${source.split('/')[0]}` : '';
const distinctNames = (names: string[]): string[] => [...new Set(names)].filter(Boolean).toSorted();

const MAX_INTERNED = 1000;

/** Returns one shared object for equal values, because thousands of instances have the same few settings. */
function createInterner<T extends object>(): (value: T) => T {
  const known = boundedMap<T>(MAX_INTERNED);
  return (value) => {
    const key = JSON.stringify(value);
    const shared = known.get(key) ?? value;
    known.set(key, shared);
    return shared;
  };
}
const internNames = createInterner<string[]>();
const internLimits = createInterner<NonNullable<Instance['limits']>>();
const internSettings = createInterner<Settings>();
const internPolicy = createInterner<SnapshotPolicy>();
const internPlacement = createInterner<InstancePlacement>();

/** The options that are read from the expanded configuration, which includes the profiles. */
const Options = z.object({
  'boot.autostart': option,
  'boot.autostart.delay': option,
  'boot.autostart.priority': option,
  'user.rollcall.watch': option,
  'user.rollcall.ignore': option,
  'image.description': option,
  'image.os': option,
  'image.release': option,
  'limits.cpu': option,
  'limits.cpu.allowance': option,
  'limits.memory': option,
  'limits.memory.enforce': option,
  'limits.memory.hugepages': option,
  'limits.processes': option,
  'cluster.evacuate': option,
  'placement.group': option,
  'security.protection.start': option,
  'snapshots.schedule': option,
  'snapshots.schedule.stopped': option,
  'snapshots.expiry': option,
});
type Options = z.infer<typeof Options>;
const OPTION_KEYS: ReadonlySet<string> = new Set(Object.keys(Options.shape));

/** Accepts the same spellings as the server. */
const isTrue = (value: string): boolean => /^(?:true|1|yes|on)$/i.test(value);
const isFalse = (value: string): boolean => /^(?:false|0|no|off)$/i.test(value);

/** Without NAT, the proxy connects from inside the container, so its traffic is on `lo`. */
const hidesTraffic = ({ type, listen, nat }: Device): boolean =>
  type === 'proxy' && !listen.startsWith('unix:') && !isTrue(nat);

const RATE_LIMITS = [
  { type: 'nic', key: 'limits.ingress', direction: 'received' },
  { type: 'nic', key: 'limits.egress', direction: 'sent' },
  { type: 'disk', key: 'limits.read', direction: 'read' },
  { type: 'disk', key: 'limits.write', direction: 'written' },
] as const;

/** The server lets `limits.max` override the limits of both directions. */
const rateLimitsOf = (device: Device): NonNullable<Instance['rateLimits']> =>
  RATE_LIMITS.flatMap(({ type, key, direction }) => {
    const value = device['limits.max'] || device[key];
    return type === device.type && value !== '' ? { device: device.name, direction, value } : [];
  });

const MAX_IMAGE_CHARS = 120;

/** Ubuntu's descriptions lack the name of the release, which people search for. */
function imageOf({
  'image.description': description,
  'image.os': os,
  'image.release': release,
}: Options): string {
  const name = description || os;
  const full = name.toLowerCase().includes(release.toLowerCase()) ? name : `${name} ${release}`;
  return full.trim().slice(0, MAX_IMAGE_CHARS).toWellFormed();
}

const GENERATED_SOURCE = /^(?:cloud-init:config|agent:config|tmpfs:|tmpfs-overlay:)/;

function placementDeviceOf({ name, type, pool, network, nictype, parent, source }: Device): PlacementDevice {
  if (type === 'nic')
    return {
      name,
      type,
      ...(network && { network }),
      ...(nictype === 'bridged' && parent && { bridge: parent }),
    };
  if (type !== 'disk') return { name, type };
  const generated = GENERATED_SOURCE.exec(source)?.[0];
  return { name, type, ...(pool && { pool }), ...(generated && { generated }) };
}

function diskDeviceOf({ type, path, source, pool, readonly }: Device): DiskDevice[] {
  if (type !== 'disk' || path === '' || (path === '/' && !isTrue(readonly))) return [];
  return [
    {
      path: posix.resolve('/', path),
      source,
      ...(pool && { pool }),
      ...(isTrue(readonly) && { readonly: true }),
    },
  ];
}

/** Returns null without a root disk, because the server then has not loaded the instance's configuration. */
function placementOf(all: Device[], config: Options | null, clusterGroup: string): InstancePlacement | null {
  const root = all.find(isRootDisk);
  if (root === undefined) return null;
  const others = all.filter((device) => device !== root && device.type !== 'none').map(placementDeviceOf);
  const [evacuate, placementGroup] = [config?.['cluster.evacuate'], config?.['placement.group']];
  const hasBootOrder = Boolean(config?.['boot.autostart.priority'] || config?.['boot.autostart.delay']);
  return internPlacement({
    rootPool: root.pool,
    ...(others.length > 0 && { devices: others }),
    ...(evacuate && evacuate !== 'auto' && { evacuate }),
    ...(isFalse(config?.['boot.autostart'] ?? '') && { noAutostart: true }),
    ...(hasBootOrder && { hasBootOrder }),
    ...(isTrue(config?.['security.protection.start'] ?? '') && { startProtected: true }),
    ...(clusterGroup && { clusterGroup }),
    ...(placementGroup && { placementGroup }),
  });
}

function optionsOf(
  config: Options | null,
  disk: string,
): Pick<
  MonitoredInstance,
  'snapshotPolicy' | 'autostart' | 'autostartDelayS' | 'watch' | 'limits' | 'cpuAllowance'
> {
  if (config === null) return {};
  const { 'user.rollcall.watch': watch, 'limits.cpu': cpu, 'limits.memory': memory } = config;
  const hugePages = isTrue(config['limits.memory.hugepages']);
  const processes = config['limits.processes'];
  const delayS = Number(config['boot.autostart.delay']);
  return {
    ...(isTrue(config['boot.autostart']) && { autostart: true }),
    ...(Number.isSafeInteger(delayS) && delayS > 0 && { autostartDelayS: delayS }),
    ...(config['snapshots.schedule'] !== '' && {
      snapshotPolicy: internPolicy({
        schedule: config['snapshots.schedule'],
        expiry: config['snapshots.expiry'],
        whenStopped: isTrue(config['snapshots.schedule.stopped']),
      }),
    }),
    ...((isTrue(watch) || isFalse(watch)) && { watch: isTrue(watch) }),
    ...(config['limits.cpu.allowance'] !== '' && { cpuAllowance: config['limits.cpu.allowance'] }),
    ...((cpu + memory + disk + processes !== '' || hugePages) && {
      limits: internLimits({
        ...(cpu && { cpu }),
        ...(memory && { memory }),
        ...(hugePages && { hugePages }),
        ...(config['limits.memory.enforce'] === 'soft' && { softMemory: true }),
        ...(disk && { disk }),
        ...(processes && { processes }),
      }),
    }),
  };
}

/**
 * The configuration key with the addresses that an OVN interface got at instance start. Other network types
 * have no such key. It remains after the instance stops, but is then invalid. Based on lxd/device/nic_ovn.go
 * and not verified on a server.
 */
const OVN_ADDRESSES_KEY = /^volatile\..+\.last_state\.ip_addresses$/;
const MAC_KEY = /^volatile\.[^.]+\.hwaddr$/;
const ORIGIN_KEY = 'volatile.evacuate.origin';
const POWER_KEY = 'volatile.last_state.power';
const GROUP_KEY = 'volatile.cluster.group';
const UUID_KEY = 'volatile.uuid';
const VOLATILE_KEYS: ReadonlySet<string> = new Set([ORIGIN_KEY, POWER_KEY, GROUP_KEY, UUID_KEY]);
const volatileConfig = z.unknown().transform((config) => ({
  leases: Object.entries(Object(config)).flatMap(([key, value]) =>
    OVN_ADDRESSES_KEY.test(key) && typeof value === 'string' && value !== '' ? value.split(',') : [],
  ),
  all: Object(config),
  origin: option.parse(Object(config)[ORIGIN_KEY]),
  power: option.parse(Object(config)[POWER_KEY]),
  group: option.parse(Object(config)[GROUP_KEY]),
  uuid: option.parse(Object(config)[UUID_KEY]),
}));

/** Returns the generated and the configured MAC addresses of an instance, in lowercase. */
export function macsOf(config: object, all: readonly { hwaddr?: string }[]): string[] {
  const generated = Object.entries(config).flatMap(([key, value]) =>
    MAC_KEY.test(key) ? option.parse(value) : [],
  );
  return distinctNames(
    [...generated, ...all.map(({ hwaddr = '' }) => hwaddr)].map((mac) => mac.toLowerCase()),
  );
}

/** `withoutConfiguration` adds this field. */
const ReducedUserKeys = z.object({
  userDigests: z.exactOptional(z.string()),
  userConfig: z.exactOptional(z.record(z.string(), z.string())),
});

const InstanceSchema = z
  .object({
    name: z.string(),
    project: text('default'),
    type: text('container'),
    status: text(),
    location: text(),
    architecture: text(),
    description: text(),
    ephemeral: z.boolean().catch(false),
    stateful: z.boolean().catch(false),
    profiles: strings,
    created_at: instant,
    last_used_at: instant,
    expanded_devices: devices,
    expanded_config: Options.nullable().catch(null),
    config: volatileConfig,
    userKeys: ReducedUserKeys.catch({}),
    settings: z.custom<Settings>().optional(),
  })
  .transform(
    ({
      created_at,
      last_used_at,
      expanded_devices,
      expanded_config,
      config,
      userKeys,
      settings,
      ...instance
    }): MonitoredInstance => {
      const leases = instance.status === 'Running' ? config.leases : [];
      const all = new Set([...expanded_devices.flatMap(addressesOf), ...leases]);
      const pools = distinctNames(expanded_devices.map(poolOf));
      const networks = distinctNames(expanded_devices.map(networkOf));
      const volumes = distinctNames(expanded_devices.map(volumeOf));
      const disks = expanded_devices.flatMap(diskDeviceOf);
      const rateLimits = expanded_devices.flatMap(rateLimitsOf);
      const image = expanded_config === null ? '' : imageOf(expanded_config);
      const macs = macsOf(config.all, expanded_devices);
      const placement = placementOf(expanded_devices, expanded_config, config.group);
      const ignore = boundIgnore(expanded_config?.['user.rollcall.ignore'].trim() ?? '');
      // Unchanged instances are recognized by their identity, so nobody may modify one.
      return frozenInTests({
        ...instance,
        createdAtMs: created_at,
        lastUsedAtMs: last_used_at,
        ...(all.size === 0 ? {} : { addresses: [...all] }),
        ...(config.origin === '' ? {} : { evacuatedFrom: config.origin }),
        ...(instance.status === 'Stopped' && config.power === 'RUNNING' && { stoppedWithMember: true }),
        ...optionsOf(expanded_config, expanded_devices.find(isRootDisk)?.size ?? ''),
        ...(rateLimits.length > 0 && { rateLimits }),
        ...(image !== '' && { image }),
        ...(ignore !== '' && { ignore }),
        ...(pools.length > 0 && { pools: internNames(pools) }),
        ...(networks.length > 0 && { networks: internNames(networks) }),
        ...(volumes.length > 0 && { volumes }),
        ...(expanded_devices.some(hidesTraffic) && { hasProxy: true }),
        ...(disks.length > 0 && { disks }),
        ...(macs.length > 0 && { macs }),
        ...(placement && { placement }),
        ...(placement && expanded_config && { hasAllLimits: true }),
        ...(config.uuid === '' ? {} : { uuid: config.uuid }),
        // An instance without a creation time is listed without its configuration.
        ...(created_at !== null && userKeys),
        ...(created_at !== null && placement && settings && withSettings(internSettings(settings))),
      });
    },
  );

/** Strips the unused configuration, which appears twice and makes up most of an instance's JSON. */
const withoutConfiguration = (instance: unknown, userKeys: UserKeys | undefined): object => {
  const { config, devices: _devices, expanded_config: expanded, ...rest } = Object(instance);
  const entries = Object.entries(Object(config)).filter(
    ([key]) => VOLATILE_KEYS.has(key) || MAC_KEY.test(key) || OVN_ADDRESSES_KEY.test(key),
  );
  const options = Object.entries(Object(expanded)).filter(([key]) => OPTION_KEYS.has(key));
  return {
    ...rest,
    config: Object.fromEntries(entries),
    expanded_config: Object.fromEntries(options),
    userKeys: userKeys?.reduce(Object(expanded)),
    // Only the polls pass `userKeys`, and only their readings are compared.
    settings: userKeys && reduceSettings(instance),
  };
};

/** This size limit is enough for 30,000 instances at 2 to 4 kB each. */
const MAX_LIST_BYTES = 128 * 1024 * 1024;

/** By project. Parsed instances depend on the `user.*` settings, so new settings get new readers. */
const listReaders = new WeakMap<UserKeys | LxdClient, Map<string | null, LongListReader<Instance>>>();

/**
 * `GET /1.0/instances?recursion=1` for one project, or for all projects if `project` is null (API extension
 * `instance_all_projects`). Covers the whole cluster.
 */
function fetchInstances(
  client: LxdClient,
  origin: string,
  project: string | null,
  options: GetOptions,
  userKeys: UserKeys | undefined,
): ReadResult<Instance[]> {
  const owner = userKeys ?? client;
  const readers = listReaders.get(owner) ?? new Map<string | null, LongListReader<Instance>>();
  const reader =
    readers.get(project) ??
    createLongListReader(`/1.0/instances?recursion=1&${inProject(project)}`, InstanceSchema, (instance) =>
      withoutConfiguration(instance, userKeys),
    );
  listReaders.set(owner, readers.set(project, reader));
  return reader(client, origin, { ...options, maxBytes: MAX_LIST_BYTES });
}

/** Fetches the instances of all projects that the certificate can access. */
export const fetchAllInstances = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
  userKeys?: UserKeys,
): ReadResult<Instance[]> =>
  readAllProjects(client, origin, options, (project) =>
    fetchInstances(client, origin, project, options, userKeys),
  );

const NameListSchema = responseListOf(
  z
    .string()
    .regex(/^\/1\.0\/instances\/[^/?]+(?:\?.*)?$/)
    .transform((path) => {
      const [file = '', query] = path.split('?');
      return {
        project: new URLSearchParams(query).get('project') ?? 'default',
        name: unescape(file.slice(file.lastIndexOf('/') + 1)),
      };
    }),
);

/** The server answers from its database, without asking any instance for its state. */
export const fetchInstanceNames = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
): ReadResult<Pick<Instance, 'project' | 'name'>[]> =>
  readAllProjects(client, origin, options, (project) =>
    read(client, origin, `/1.0/instances?${inProject(project)}`, NameListSchema, options),
  );

export const instancePath = ({ project, name }: Pick<Instance, 'project' | 'name'>): string =>
  `/1.0/instances/${encodeURIComponent(name)}?project=${encodeURIComponent(project)}`;

/** Fails with kind `not-found` if the instance was deleted. */
export const fetchInstance = (
  client: LxdClient,
  origin: string,
  ref: Pick<Instance, 'project' | 'name'>,
  options: GetOptions,
  userKeys?: UserKeys,
): ReadResult<MonitoredInstance> =>
  read(
    client,
    origin,
    instancePath(ref),
    z.preprocess((instance) => withoutConfiguration(instance, userKeys), InstanceSchema),
    options,
  );
