/** Reads what Rollcall's own certificate can see on a cluster. */

import { isIP } from 'node:net';
import { createEndpointCache } from '#core/cluster/endpoint-cache.ts';
import type { ClusterConfig } from '#core/config/config.ts';
import { createLxdClient } from '#core/lxd/client.ts';
import { knownOrigins } from '#core/lxd/endpoints.ts';
import { type ServerInfo, fetchMembers } from '#core/lxd/read/cluster.ts';
import { fetchGrant } from '#core/lxd/read/grant.ts';
import { fetchAllInstances } from '#core/lxd/read/instances.ts';
import { type PermissionReport, checkPermissions } from '#core/lxd/read/permissions.ts';
import type { ReadResult } from '#core/lxd/read/read.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import type { Grant } from '#core/wire/grant.ts';
import type { Instance } from '#core/wire/instance.ts';
import { ENROLL_CLIENT_OPTIONS, locateMembers } from '../enroll/discover.ts';
import { REQUEST_OPTIONS, firstResponding } from '../enroll/first-responding.ts';
import { SetupError, orThrow } from './error.ts';

/** `grant` and `instances` are null if the certificate may not read them. */
export type Coverage = {
  server: ServerInfo;
  /** Null for a standalone server. */
  memberCount: number | null;
  /** The host names that do not resolve, of members that respond at no other address. */
  unresolved: string[];
  grant: Grant | null;
  instances: Instance[] | null;
  rights: PermissionReport;
};

const hasHostName = (url: string): boolean =>
  isIP(URL.parse(url)?.hostname.replaceAll(/[[\]]/g, '') ?? '') === 0;

export async function readCoverage(cluster: ClusterConfig, dataDir: string): Promise<Coverage> {
  const { key: id, name } = cluster;
  const origins = knownOrigins(cluster, await createEndpointCache(dataDir, () => {}).load(id));
  await using client = createLxdClient(cluster, ENROLL_CLIENT_OPTIONS);
  async function unlessDenied<T>(request: ReadResult<T>): Promise<T | null> {
    const response = await request;
    if (response.ok) return response.value.value;
    const { kind, message } = response.error;
    if (kind === 'forbidden' || kind === 'not-found') return null;
    throw new SetupError(
      `${cluster.name} cannot be read: ${message}; run ${INVOCATION.command} doctor for details`,
    );
  }
  const { origin, server } = orThrow(await firstResponding(client, { id, name, origins }));
  const identity = { fingerprint: client.clientFingerprint(), extensions: server.apiExtensions };
  const members = server.clustered ? await unlessDenied(fetchMembers(client, origin, REQUEST_OPTIONS)) : null;
  const named = (members ?? []).filter(
    ({ server_name, url }) => cluster.members?.[server_name] === undefined && hasHostName(url),
  );
  return {
    server,
    memberCount: members?.length ?? null,
    unresolved: (await locateMembers(client, origin, named, origins)).unresolved,
    grant: await unlessDenied(fetchGrant(client, origin, identity, REQUEST_OPTIONS)),
    instances: await unlessDenied(fetchAllInstances(client, origin, REQUEST_OPTIONS)),
    rights: await checkPermissions(client, origin, server.apiExtensions),
  };
}
