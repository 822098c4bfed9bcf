/** Discovers a cluster's product, member addresses and granted access once the certificate is trusted. */

import type { LxdClient } from '#core/lxd/client.ts';
import { type ListedMember, originOf } from '#core/lxd/endpoints.ts';
import { findMember } from '#core/lxd/find-member.ts';
import { type ServerInfo, fetchMembers, fetchServer } from '#core/lxd/read/cluster.ts';
import { IDENTITIES_EXTENSION, fetchGrant } from '#core/lxd/read/grant.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { Grant } from '#core/wire/grant.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import { fingerprintOf } from './client-pair.ts';

export type DiscoveredCluster = Pick<ServerInfo, 'product' | 'version'> & {
  /**
   * The origin of every member, starting with the one that was contacted. A standalone server has only one.
   */
  endpoints: string[];
  /** The host names that do not resolve, of members that respond at no other address. */
  unresolved: string[];
  /** The certificate's access level, or null if the server does not report it. */
  grant: Grant | null;
  extensions: ReadonlySet<string>;
  /** Whether the server supports fine-grained authorization. */
  hasIdentities: boolean;
};

/** Enrollment uses a longer connect timeout, because waiting is better than making the user start over. */
export const ENROLL_CLIENT_OPTIONS = { connectTimeoutMs: 5000 };

const OPTIONS = { deadlineMs: 10_000 };
/** A member may take a few seconds to start trusting a new certificate. */
const MAX_ATTEMPTS = 10;
const RETRY_DELAY_MS = 1000;
/** Probing this many members is enough, because Rollcall discovers the rest at runtime. */
const MAX_PROBED = 16;
const PROBE_TIMEOUT_MS = 2000;

export async function discoverCluster(
  client: LxdClient,
  origin: string,
  clientCertPem: string,
  pause: (ms: number) => Promise<void>,
): Promise<Result<DiscoveredCluster, Failure>> {
  let server = await fetchServer(client, origin, OPTIONS);
  for (let tries = 1; tries < MAX_ATTEMPTS && !server.ok && server.error.kind === 'untrusted'; tries += 1) {
    await pause(RETRY_DELAY_MS);
    server = await fetchServer(client, origin, OPTIONS);
  }
  if (!server.ok) return server;
  const { product, version, clustered, serverName, apiExtensions: extensions } = server.value.value;
  const members = clustered ? await fetchMembers(client, origin, OPTIONS) : null;
  if (members?.ok === false) return members;
  const listed = (members?.value.value ?? []).filter(({ server_name }) => server_name !== serverName);
  const { origins, unresolved } = await locateMembers(client, origin, listed);
  const endpoints = [...new Set([origin, ...origins])];
  const fingerprint = fingerprintOf(clientCertPem);
  const grant = await fetchGrant(client, origin, { fingerprint, extensions }, OPTIONS);
  return ok({
    product,
    version,
    endpoints,
    unresolved,
    grant: grant.ok ? grant.value.value : null,
    extensions,
    hasIdentities: extensions.has(IDENTITIES_EXTENSION),
  });
}

/**
 * Finds a reachable origin for each member, whose listed address may be on a private network. Falls back to the
 * listed address. `known` are further origins at which a member may respond.
 */
export async function locateMembers(
  client: LxdClient,
  via: string,
  members: readonly ListedMember[],
  known: readonly string[] = [],
): Promise<{ origins: string[]; unresolved: string[] }> {
  const locate = async (
    member: ListedMember,
    index: number,
  ): Promise<{ origin: string | null; unresolved?: string }> => {
    const origin = originOf(member.url);
    if (index >= MAX_PROBED) return { origin };
    const response =
      origin === null ? null : await fetchServer(client, origin, { deadlineMs: PROBE_TIMEOUT_MS });
    if (response?.ok) return { origin };
    const { direct } = await findMember(
      client,
      member.server_name,
      { via: [via], others: () => Promise.resolve(known) },
      { signal: AbortSignal.timeout(OPTIONS.deadlineMs) },
    );
    if (direct !== null) return { origin: direct.origin };
    return { origin, ...(response?.error.kind === 'dns' && { unresolved: new URL(member.url).hostname }) };
  };
  const found = await Promise.all(members.map(locate));
  return {
    origins: found.flatMap(({ origin }) => origin ?? []),
    unresolved: found.flatMap(({ unresolved }) => unresolved ?? []),
  };
}
