/** Reads the current state of single members with the actions certificate. */

import { z } from 'zod';
import type { Cluster } from '#core/cluster/cluster.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { failureLabel, hasNoRoute } from '#core/domain/members/member-status.ts';
import { isTrue } from '#core/domain/placement/instance.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { RESOURCE_LABELS } from '#core/domain/resources/unavailable.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { type ResourceRef, fetchIsUnavailable, fetchManagedNetworks } from '#core/lxd/read/availability.ts';
import { type ServerInfo, fetchServer } from '#core/lxd/read/cluster.ts';
import { read, responseListOf, stringMap } from '#core/lxd/read/read.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { type Acting, NO_CERTIFICATE, actAs } from '#features/actions/acting.ts';
import { at } from '#features/actions/requests.ts';
import type { StepCheck } from './types.ts';

/** The cluster's calls apply their own deadline. */
const OPTIONS = { deadlineMs: 0 };

const Pools = responseListOf(z.object({ name: z.string() }));
const Projects = responseListOf(z.object({ name: z.string(), config: stringMap }));
const Uptime = z.object({ sysinfo: z.object({ uptime: z.number().nonnegative() }) });

const isRoutable = (cluster: Cluster, name: string): boolean =>
  cluster
    .view()
    .snapshot.members.some(({ server_name, probe }) => server_name === name && !hasNoRoute(probe));

const get = async (cluster: Cluster, path: string, via: string | null) =>
  (await cluster.actor()?.get(path, via !== null && isRoutable(cluster, via) ? via : null)) ??
  err(NO_CERTIFICATE);

/** Sends reads to the member `via` if Rollcall has a route to it, and otherwise to any member. */
export const readerOf = (cluster: Cluster, via: string | null = null): Acting =>
  actAs({ get: (path) => get(cluster, path, via), send: () => Promise.resolve(err(NO_CERTIFICATE)) });

const clientOf = (cluster: Cluster, via: string): Pick<LxdClient, 'get'> => ({
  get: (_origin, path) => get(cluster, path, via),
});

/**
 * Asks the member itself, unless `via` names another member that must forward the request. Like a probe, it accepts a
 * name that is not listed, because a renamed LXD 5.0.2 keeps its old one until it restarts.
 */
export async function readServer(
  cluster: Cluster,
  member: string,
  via = member,
): Promise<Result<ServerInfo, Failure>> {
  const isDirect = via === member && isRoutable(cluster, member);
  const response = await fetchServer(clientOf(cluster, via), '', OPTIONS, isDirect ? null : member);
  if (!response.ok) return response;
  const { serverName, clustered } = response.value.value;
  const isListed = cluster.view().snapshot.members.some(({ server_name }) => server_name === serverName);
  return serverName === member || (clustered && !isListed)
    ? ok(response.value.value)
    : err({ kind: 'other-member', message: `${serverName} responded instead of ${member}` });
}

/** Resolves to null if the server does not report its uptime. */
export async function readUptime(
  cluster: Cluster,
  server: ServerInfo,
): Promise<Result<number | null, Failure>> {
  if (!server.apiExtensions.has('cluster_member_state')) return ok(null);
  const member = server.serverName;
  const state = await read(
    clientOf(cluster, member),
    '',
    at`cluster/members/${member}/state`,
    Uptime,
    OPTIONS,
  );
  if (!state.ok) return state;
  // An earlier response is used again only while the same daemon responds.
  const { value, ageMs = 0 } = state.value;
  return ok(value.sysinfo.uptime + Math.floor(ageMs / 1000));
}

export const notResponding = (member: string, { kind }: Failure): string =>
  `${member} is not responding (${failureLabel(kind)}).`;

export const restartForNewName = (member: string, oldName: string | undefined): string =>
  `Restart the daemon of ${member}, which still uses its old name ${oldName}.`;

export const failed = (message: string): StepCheck => ({ ok: false, message });

/** The certificate has no access, or the project was deleted. Retrying would not help. */
const isOutOfReach = ({ kind }: Failure): boolean => kind === 'forbidden' || kind === 'not-found';

/** Lists project by project, which also works on older servers and with a limited identity. */
async function listNetworks(cluster: Cluster, member: string): Promise<Result<ResourceRef[], Failure>> {
  const projects = await readerOf(cluster, member).read(at`projects?recursion=1`, Projects);
  if (!projects.ok && !isOutOfReach(projects.error)) return projects;
  // The other projects use the networks of the default project.
  const owners = (projects.ok ? projects.value : []).flatMap(({ name, config }) =>
    isTrue(config['features.networks']) ? name : [],
  );
  const networks: ResourceRef[] = [];
  for (const project of new Set(['default', ...owners])) {
    const listed = await fetchManagedNetworks(clientOf(cluster, member), '', OPTIONS, project);
    if (listed.ok)
      networks.push(...listed.value.value.map((name) => ({ kind: 'network' as const, name, project })));
    else if (!isOutOfReach(listed.error)) return listed;
  }
  return ok(networks);
}

/** LXD rejects a restore until every storage pool and the networks of all projects have started on the member. */
export async function checkResources(cluster: Cluster, member: string): Promise<StepCheck> {
  const unreadable = ({ message }: Failure): StepCheck =>
    failed(`The pools and networks of ${member} could not be read: ${message}`);
  const client = clientOf(cluster, member);
  const [pools, networks] = await Promise.all([
    readerOf(cluster, member).read(at`storage-pools?recursion=1`, Pools),
    listNetworks(cluster, member),
  ]);
  if (!pools.ok) return unreadable(pools.error);
  if (!networks.ok) return unreadable(networks.error);
  const resources: ResourceRef[] = [
    ...pools.value.map(({ name }) => ({ kind: 'pool' as const, name })),
    ...networks.value,
  ];
  const unavailable: string[] = [];
  // One at a time, because the server lists every instance that uses the resource to build each response.
  for (const resource of resources) {
    const response = await fetchIsUnavailable(client, '', resource, member, OPTIONS);
    if (!response.ok && response.error.kind !== 'not-found') return unreadable(response.error);
    if (response.ok && response.value.value)
      unavailable.push(`${RESOURCE_LABELS[resource.kind].toLowerCase()} ${qualifiedName(resource)}`);
  }
  if (unavailable.length === 0) return { ok: true };
  const verb = unavailable.length === 1 ? 'is' : 'are';
  return failed(
    `On ${member}, ${nameList(unavailable)} ${verb} unavailable. Check the daemon's log on that host.`,
  );
}
