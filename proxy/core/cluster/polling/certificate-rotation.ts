/**
 * Decides whether a new cluster certificate can be pinned automatically. Either a member announced it over a
 * connection that matched the old pin (as after an ACME renewal), or a configured CA issued it. In both cases
 * all reachable members must present it, because a removed member has its own certificate.
 */

import type { Authority } from '#core/lxd/authority.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { fetchServer } from '#core/lxd/read/cluster.ts';

/** `by` records whether the cluster announced the certificate or the configured CA issued it. */
export type RotatedCertificate = { fingerprint: string; by: 'cluster' | 'authority' };

export type RotationContext = {
  client: Pick<LxdClient, 'get' | 'pin' | 'fetchVerifiedFingerprint'>;
  /** The fingerprint that each origin has just presented on a new connection. */
  seen: ReadonlyMap<string, string>;
  /**
   * The new certificate fingerprint that a member last reported over a trusted connection. Null if none has
   * been reported since the current certificate was pinned.
   */
  announced: string | null;
  authority: Authority | null;
};

/** Timeout for each server. The servers are queried in parallel, so it also limits the whole check. */
const TIMEOUT_MS = 3000;
const MAX_SERVERS = 8;

/** Returns the new cluster certificate if it is safe to pin, otherwise null. */
export async function findRotatedCertificate(context: RotationContext): Promise<RotatedCertificate | null> {
  const { client, seen, announced, authority } = context;
  const [fingerprint, ...others] = new Set(seen.values());
  if (fingerprint === undefined || others.length > 0 || fingerprint === client.pin()) return null;
  const origins = [...seen.keys()].slice(0, MAX_SERVERS);
  if (announced === fingerprint || (await isAnnounced(client, origins, fingerprint)))
    return { fingerprint, by: 'cluster' };
  const [first] = origins;
  if (authority === null || first === undefined) return null;
  return (await client.fetchVerifiedFingerprint(first, authority)) === fingerprint
    ? { fingerprint, by: 'authority' }
    : null;
}

/**
 * Only servers with an existing connection can respond, because a new connection would fail the pin check.
 */
async function isAnnounced(
  client: Pick<LxdClient, 'get' | 'pin'>,
  origins: readonly string[],
  fingerprint: string,
): Promise<boolean> {
  const responses = await Promise.all(
    origins.map((origin) => fetchServer(client, origin, { deadlineMs: TIMEOUT_MS })),
  );
  return responses.some((response) => {
    if (!response.ok) return false;
    const { clustered, facts } = response.value.value;
    return clustered && facts.certificate_fingerprint === fingerprint;
  });
}
