/**
 * Reads instances (API extension `instances`). Configuration and devices are dropped while parsing, except
 * for addresses and the evacuation origin.
 */
import { z } from 'zod';
import type { Instance } from '../../wire/instance.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { listShortener } from '../shorten-list.ts';
import { inProject, readAllProjects } from './projects.ts';
import {
  type ReadResult,
  responseListOf,
  instant,
  createResponseCache,
  read,
  strings,
  text,
} from './read.ts';

const address = z.string().catch('');
const Device = z
  .object({ 'ipv4.address': address, 'ipv6.address': address })
  .catch({ 'ipv4.address': '', 'ipv6.address': '' });
/** Placeholder values that are not addresses. */
const NO_ADDRESSES: ReadonlySet<string> = new Set(['', 'none', 'auto']);

const addresses = z
  .record(z.string(), Device)
  .catch({})
  .transform((devices) =>
    Object.values(devices)
      .flatMap((device) => Object.values(device))
      .filter((value) => !NO_ADDRESSES.has(value)),
  );

/**
 * The configuration key with the addresses that an OVN interface got at instance start. Other network types
 * have no such key. It remains after the instance stops, but is then invalid. Based on lxd/device/nic_ovn.go
 * and not verified on a server.
 */
const OVN_ADDRESSES_KEY = /^volatile\..+\.last_state\.ip_addresses$/;
const ORIGIN_KEY = 'volatile.evacuate.origin';
const volatileConfig = z.unknown().transform((config) => ({
  leases: Object.entries(Object(config)).flatMap(([key, value]) =>
    OVN_ADDRESSES_KEY.test(key) && typeof value === 'string' && value !== '' ? value.split(',') : [],
  ),
  origin: z.string().catch('').parse(Object(config)[ORIGIN_KEY]),
}));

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
    expanded_devices: addresses,
    config: volatileConfig,
  })
  .transform(({ created_at, last_used_at, expanded_devices, config, ...instance }): Instance => {
    const all = new Set([...expanded_devices, ...(instance.status === 'Running' ? config.leases : [])]);
    return {
      ...instance,
      createdAtMs: created_at,
      lastUsedAtMs: last_used_at,
      ...(all.size === 0 ? {} : { addresses: [...all] }),
      ...(config.origin === '' ? {} : { evacuatedFrom: config.origin }),
    };
  });
const InstanceListSchema = responseListOf(InstanceSchema);
/** Only the response for all projects is cached, not the per-project responses. */
const lastInstances = createResponseCache<Instance[]>('cluster');

/** Strips the unused configuration, which appears twice and makes up most of an instance's JSON. */
const withoutConfiguration = (instance: unknown): object => {
  const { config, devices: _devices, expanded_config: _expanded, ...rest } = Object(instance);
  const entries = Object.entries(Object(config)).filter(
    ([key]) => key === ORIGIN_KEY || OVN_ADDRESSES_KEY.test(key),
  );
  return { ...rest, config: Object.fromEntries(entries) };
};

/** This size limit is enough for 30,000 instances at 2 to 4 kB each. */
const MAX_LIST_BYTES = 128 * 1024 * 1024;

/**
 * `GET /1.0/instances?recursion=1` for one project, or for all projects if `project` is null (API extension
 * `instance_all_projects`). Covers the whole cluster.
 */
const fetchInstances = (
  client: LxdClient,
  origin: string,
  project: string | null,
  options: GetOptions,
): ReadResult<Instance[]> =>
  read(
    client,
    origin,
    `/1.0/instances?recursion=1&${inProject(project)}`,
    InstanceListSchema,
    { ...options, maxBytes: MAX_LIST_BYTES, shortener: () => listShortener(withoutConfiguration) },
    project === null ? lastInstances : undefined,
  );

/** Fetches the instances of all projects that the certificate can access. */
export const fetchAllInstances = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
): ReadResult<Instance[]> =>
  readAllProjects(client, origin, options, (project) => fetchInstances(client, origin, project, options));

/** Fails with kind `not-found` if the instance was deleted. */
export const fetchInstance = (
  client: LxdClient,
  origin: string,
  { project, name }: Pick<Instance, 'project' | 'name'>,
  options: GetOptions,
): ReadResult<Instance> =>
  read(
    client,
    origin,
    `/1.0/instances/${encodeURIComponent(name)}?project=${encodeURIComponent(project)}`,
    InstanceSchema,
    options,
  );
