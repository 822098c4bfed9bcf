/** Finds an endpoint of a configured cluster that responds and trusts the client certificate. */

import type { LxdClient } from '#core/lxd/client.ts';
import { mostRelevantFailure } from '#core/lxd/failure.ts';
import { type ServerInfo, fetchServer } from '#core/lxd/read/cluster.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { ConfiguredCluster } from './configured-cluster.ts';
import { type EnrollFailure, serverFailure } from './failure.ts';

export const REQUEST_OPTIONS = { deadlineMs: 10_000 };

export type TrustingServer = { origin: string; server: ServerInfo };

export async function firstTrusting(
  client: LxdClient,
  origins: readonly string[],
): Promise<Result<TrustingServer, Failure>> {
  const failures: Failure[] = [];
  for (const origin of origins) {
    const server = await fetchServer(client, origin, REQUEST_OPTIONS);
    if (server.ok) return ok({ origin, server: server.value.value });
    failures.push({ ...server.error, message: `${origin}: ${server.error.message}` });
  }
  // A refusal comes from the pinned cluster, whereas another certificate may be that of a former member.
  return err(failures.find(({ kind }) => kind === 'untrusted') ?? mostRelevantFailure(failures));
}

export async function firstResponding(
  client: LxdClient,
  { id, name, origins }: Pick<ConfiguredCluster, 'id' | 'name' | 'origins'>,
): Promise<Result<TrustingServer, EnrollFailure>> {
  const found = await firstTrusting(client, origins);
  if (found.ok) return found;
  const { kind, message } = found.error;
  const removal =
    kind === 'untrusted' ? '' : `, or ${INVOCATION.command} unenroll ${id} if it is gone for good`;
  return err(
    serverFailure(
      `${name} cannot be read: ${message}`,
      `run ${INVOCATION.command} doctor for details${removal}`,
    ),
  );
}
