/** Instances: what runs where. API extension `instances`. Their config and devices are dropped as they are read, but for addresses. */
import { z } from 'zod';
import type { Instance } from '../../wire/instance.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { listShortener } from '../shorten-list.ts';
import { inProject, readAllProjects } from './projects.ts';
import { type ReadResult, answerOf, instant, keepLastAnswers, read, strings, text } from './read.ts';

const address = z.string().catch('');
const Device = z
  .object({ 'ipv4.address': address, 'ipv6.address': address })
  .catch({ 'ipv4.address': '', 'ipv6.address': '' });
/** What stands there in place of an address. */
const NO_ADDRESSES: ReadonlySet<string> = new Set(['', 'none', 'auto']);

const addresses = z
  .record(z.string(), Device)
  .catch({})
  .transform((devices) =>
    Object.values(devices)
      .flatMap((device) => Object.values(device))
      .filter((written) => !NO_ADDRESSES.has(written)),
  );

/**
 * What an interface on an OVN network was given when the instance was started; of other networks the list says nothing. By the
 * source (lxd/device/nic_ovn.go), not seen on a server. It stays when the instance stops, and is nobody's then.
 */
const GIVEN = /^volatile\..+\.last_state\.ip_addresses$/;
const ORIGIN_KEY = 'volatile.evacuate.origin';
const volatileConfig = z.unknown().transform((config) => ({
  leases: Object.entries(Object(config)).flatMap(([key, value]) =>
    GIVEN.test(key) && typeof value === 'string' && value !== '' ? value.split(',') : [],
  ),
  origin: z.string().catch('').parse(Object(config)[ORIGIN_KEY]),
}));

const InstanceAnswer = z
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
const InstancesAnswer = answerOf(InstanceAnswer);
/** Of all projects. */
const lastInstances = keepLastAnswers<Instance[]>('cluster');

/** Nearly all of an instance is configuration, told twice. */
const withoutConfiguration = (instance: unknown): object => {
  const { config, devices: _devices, expanded_config: _expanded, ...rest } = Object(instance);
  const kept = Object.entries(Object(config)).filter(([key]) => key === ORIGIN_KEY || GIVEN.test(key));
  return { ...rest, config: Object.fromEntries(kept) };
};

/** Each instance has 2 to 4 kB: room for 30,000 of them. */
const MAX_LIST_BYTES = 128 * 1024 * 1024;

/**
 * `GET /1.0/instances?recursion=1`: those of the whole cluster in one project, or with `null` in all of them (`all-projects`,
 * API extension `instance_all_projects`). 1.5 to 4 kB for each, nearly all of it configuration.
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
    InstancesAnswer,
    { ...options, maxBytes: MAX_LIST_BYTES, shortener: () => listShortener(withoutConfiguration) },
    project === null ? lastInstances : undefined,
  );

/** Those of all the projects that our certificate may see. */
export const fetchAllInstances = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
): ReadResult<Instance[]> =>
  readAllProjects(client, origin, options, (project) => fetchInstances(client, origin, project, options));

/** One of them, after an event that is about it; a failure of kind `not-found` once it is gone. */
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
    InstanceAnswer,
    options,
  );
