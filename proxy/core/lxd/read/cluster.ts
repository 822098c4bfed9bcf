/** The endpoints used by the member list poll. Each schema covers only the fields that Rollcall uses. */

import { z } from 'zod';
import { boundedMap } from '#core/domain/bounded-map.ts';
import { err, ok } from '#core/util/result.ts';
import type { ServerFacts } from '#core/wire/detail.ts';
import type { ClusterGroup, LxdMember } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import {
  type ReadResult,
  responseListOf,
  createResponseCache,
  listOf,
  orNull,
  read,
  stringMap,
  strings,
  text,
} from './read.ts';

const Environment = z.object({
  server: text('lxd'),
  server_name: text(),
  server_version: text(),
  server_clustered: z.boolean().nullish(),
  server_pid: orNull(z.number()),
  server_event_mode: orNull(z.string()),
  server_lts: orNull(z.boolean()),
  kernel: text(),
  kernel_version: text(),
  kernel_architecture: text(),
  kernel_features: stringMap,
  lxc_features: stringMap,
  os_name: text(),
  os_version: text(),
  architectures: strings,
  addresses: strings,
  driver: text(),
  driver_version: text(),
  instance_types: strings,
  firewall: text(),
  project: text(),
  storage: text(),
  storage_version: text(),
  storage_supported_drivers: listOf(
    z.object({ Name: text(), Version: text(), Remote: z.boolean().catch(false) }),
  ),
  certificate_fingerprint: text(),
});

/**
 * Deduplicates the API extension lists in memory. They contain hundreds of names and are the same on all
 * members. A small cache is enough, because a cluster runs at most two versions at a time.
 */
const extensionLists = boundedMap<{ list: string[]; set: ReadonlySet<string> }>(8);
function internExtensions(list: string[]): { list: string[]; set: ReadonlySet<string> } {
  const names = list.join();
  const same = extensionLists.get(names) ?? { list, set: new Set(list) };
  extensionLists.set(names, same);
  return same;
}

const ServerSchema = z
  .object({
    auth: z.string(),
    api_extensions: strings,
    api_status: text(),
    api_version: text(),
    auth_methods: strings,
    environment: Environment.nullish(),
    config: orNull(z.object({ 'user.microcloud': text() })).catch(null),
  })
  .transform(({ auth, environment, config, ...open }) => {
    if (environment === null || environment === undefined) return { auth, info: null };
    const { server_clustered, ...facts } = environment;
    const extensions = internExtensions(open.api_extensions);
    const info: ServerInfo = {
      product: environment.server === 'incus' ? 'incus' : 'lxd',
      serverName: environment.server_name,
      version: environment.server_version,
      clustered: server_clustered === true,
      ...(config?.['user.microcloud'] ? { isMicroCloud: true } : {}),
      apiExtensions: extensions.set,
      facts: { ...open, ...facts, api_extensions: extensions.list },
    };
    return { auth, info };
  });
/** The parsed response is cached, because every probe requests this endpoint. */
const lastServers = createResponseCache<z.infer<typeof ServerSchema>>('server');

/** The result of `GET /1.0`. That endpoint needs no database, so it also responds without quorum. */
export type ServerInfo = {
  product: 'lxd' | 'incus';
  serverName: string;
  version: string;
  clustered: boolean;
  /** Set if the configuration has MicroCloud's key. See `identifiesMicroCloud` for what its absence proves. */
  isMicroCloud?: true;
  apiExtensions: ReadonlySet<string>;
  /** Server details for the member page. */
  facts: ServerFacts;
};

const ClusterSchema = z.object({ server_name: z.string(), enabled: z.boolean() });
export type ClusterInfo = z.infer<typeof ClusterSchema>;

const MemberSchema: z.ZodType<LxdMember> = z.object({
  server_name: text(),
  url: text(),
  database: z.boolean().catch(false),
  status: text('Unknown'),
  message: text(),
  architecture: text(),
  // Older servers omit these fields. They require the API extensions `clustering_edit_roles`,
  // `clustering_failure_domains`, `clustering_description`, `clustering_config` and `clustering_groups`.
  roles: strings,
  failure_domain: text('default'),
  description: text(),
  config: stringMap,
  groups: strings,
});

const Named = z.object({ server_name: z.string().min(1) });

/**
 * A nameless member invalidates the whole list, because dropping it would look like a removal from the
 * cluster.
 */
const MemberListSchema = z
  .array(z.unknown())
  .refine((members) => members.every((member) => Named.safeParse(member).success), {
    error: 'a member without server_name',
  })
  .pipe(z.array(MemberSchema));

const lastMembers = createResponseCache<LxdMember[]>('cluster');

const GroupSchema: z.ZodType<ClusterGroup> = z.object({
  name: z.string(),
  description: text(),
  members: strings,
});
const GroupListSchema = responseListOf(GroupSchema);
const lastGroups = createResponseCache<ClusterGroup[]>('cluster');

/**
 * `GET /1.0`. An untrusted client also gets status 200, but no environment. If `target` is set, the request
 * is forwarded to that member, which requires the database.
 */
export async function fetchServer(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
  target: string | null = null,
): ReadResult<ServerInfo> {
  const path = target === null ? '/1.0' : `/1.0?target=${encodeURIComponent(target)}`;
  const response = await read(
    client,
    origin,
    path,
    ServerSchema,
    options,
    target === null ? lastServers : undefined,
  );
  if (!response.ok) return response;
  const { auth, info } = response.value.value;
  if (auth !== 'trusted') return err({ kind: 'untrusted', message: `GET /1.0: auth is "${auth}"` });
  if (info === null) return err({ kind: 'garbage', message: 'GET /1.0: metadata.environment is missing' });
  return ok({ ...response.value, value: info });
}

/** `GET /1.0/cluster`. `enabled` is false on a server that was removed from the cluster. */
export const fetchCluster = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
): ReadResult<ClusterInfo> => read(client, origin, '/1.0/cluster', ClusterSchema, options);

/**
 * `GET /1.0/cluster/members?recursion=1`, in join order. Any member returns the full list, but only if there
 * is a database leader.
 */
export const fetchMembers = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
): ReadResult<LxdMember[]> =>
  read(client, origin, '/1.0/cluster/members?recursion=1', MemberListSchema, options, lastMembers);

/** `GET /1.0/cluster/groups?recursion=1`; API extension `clustering_groups`. */
export const fetchGroups = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
): ReadResult<ClusterGroup[]> =>
  read(client, origin, '/1.0/cluster/groups?recursion=1', GroupListSchema, options, lastGroups);
