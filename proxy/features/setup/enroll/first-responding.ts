/** Finds an endpoint of a configured cluster that responds and trusts the client certificate. */

import type { LxdClient } from '../../../core/lxd/client.ts';
import { type ServerInfo, fetchServer } from '../../../core/lxd/read/cluster.ts';
import { INVOCATION } from '../../../core/util/invocation.ts';
import { type Result, err, ok } from '../../../core/util/result.ts';
import type { ConfiguredCluster } from './configured-cluster.ts';
import { type EnrollFailure, serverFailure } from './failure.ts';

export const REQUEST_OPTIONS = { deadlineMs: 10_000 };

export async function firstResponding(
  client: LxdClient,
  { name, endpoints }: Pick<ConfiguredCluster, 'name' | 'endpoints'>,
): Promise<Result<{ origin: string; server: ServerInfo }, EnrollFailure>> {
  let reason = '';
  for (const origin of endpoints) {
    const server = await fetchServer(client, origin, REQUEST_OPTIONS);
    if (server.ok) return ok({ origin, server: server.value.value });
    reason = server.error.message;
  }
  return err(
    serverFailure(`${name} cannot be read: ${reason}`, `run ${INVOCATION.command} doctor for details`),
  );
}
