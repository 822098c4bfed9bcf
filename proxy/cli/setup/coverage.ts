/** Reads what Rollcall's own certificate can see on a cluster. */
import type { ClusterConfig } from '../../config/config.ts';
import { ENROLL_CLIENT_OPTIONS } from '../../features/enroll/discover.ts';
import { REQUEST_OPTIONS, firstResponding } from '../../features/enroll/first-responding.ts';
import { createLxdClient } from '../../lxd/client.ts';
import { type ServerInfo, fetchMembers } from '../../lxd/read/cluster.ts';
import { fetchGrant } from '../../lxd/read/grant.ts';
import { fetchAllInstances } from '../../lxd/read/instances.ts';
import { type PermissionReport, checkPermissions } from '../../lxd/read/permissions.ts';
import type { ReadResult } from '../../lxd/read/read.ts';
import { INVOCATION } from '../../util/invocation.ts';
import type { Grant } from '../../wire/grant.ts';
import type { Instance } from '../../wire/instance.ts';
import { SetupError, orThrow } from './error.ts';

/** `grant` and `instances` are null if the certificate may not read them. */
export type Coverage = {
  server: ServerInfo;
  /** Null for a standalone server. */
  memberCount: number | null;
  grant: Grant | null;
  instances: Instance[] | null;
  rights: PermissionReport;
};

export async function readCoverage(cluster: ClusterConfig): Promise<Coverage> {
  const client = createLxdClient(cluster, ENROLL_CLIENT_OPTIONS);
  async function unlessDenied<T>(request: ReadResult<T>): Promise<T | null> {
    const response = await request;
    if (response.ok) return response.value.value;
    const { kind, message } = response.error;
    if (kind === 'forbidden' || kind === 'not-found') return null;
    throw new SetupError(
      `${cluster.name} cannot be read: ${message}; run ${INVOCATION.command} doctor for details`,
    );
  }
  try {
    const { origin, server } = orThrow(await firstResponding(client, cluster));
    const identity = { fingerprint: client.clientFingerprint(), extensions: server.apiExtensions };
    const members = server.clustered
      ? await unlessDenied(fetchMembers(client, origin, REQUEST_OPTIONS))
      : null;
    return {
      server,
      memberCount: members?.length ?? null,
      grant: await unlessDenied(fetchGrant(client, origin, identity, REQUEST_OPTIONS)),
      instances: await unlessDenied(fetchAllInstances(client, origin, REQUEST_OPTIONS)),
      rights: await checkPermissions(client, origin, server.apiExtensions),
    };
  } finally {
    await client.close();
  }
}
