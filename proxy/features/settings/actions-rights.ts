/** Reads the rights of an actions certificate from its cluster, with GET requests only. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterCalls } from '#core/cluster/calls.ts';
import type { LxdClient } from '#core/lxd/client.ts';
import { fetchServer } from '#core/lxd/read/cluster.ts';
import { fetchGrant, fetchPermissions } from '#core/lxd/read/grant.ts';
import type { ActionsRights } from '#core/wire/settings.ts';
import type { Failure } from '#core/wire/snapshot.ts';

export async function readRights(
  calls: Pick<ClusterCalls, 'get'>,
  fingerprint: string,
  now: () => number,
): Promise<ActionsRights> {
  // `calls` chooses the member and the deadline.
  const client: Pick<LxdClient, 'get'> = { get: (_origin, path) => calls.get(path) };
  const options = { deadlineMs: 0 };
  const unreadable = ({ kind, message }: Failure): ActionsRights => ({
    state: 'unreadable',
    checkedAtMs: now(),
    reason: kind === 'untrusted' ? 'the cluster does not trust this certificate' : message,
  });

  const server = await fetchServer(client, '', options);
  if (!server.ok) return unreadable(server.error);
  const result = await fetchGrant(
    client,
    '',
    { fingerprint, extensions: server.value.value.apiExtensions },
    options,
  );
  if (!result.ok) return unreadable(result.error);
  const grant = result.value.value;
  const granted = grant.kind === 'identity' ? await fetchPermissions(client, '', options) : null;
  if (granted?.ok === false) return unreadable(granted.error);
  const permissions =
    granted?.value?.map(({ entitlement, entity_type, url }) => ({
      entitlement,
      entityType: entity_type,
      url,
    })) ?? null;
  return { state: 'read', checkedAtMs: now(), grant, permissions };
}

const REFRESH_AFTER_MS = 30_000;
/** An older result is not shown while the next one is being read. */
const MAX_AGE_MS = 90_000;
/** An unresponsive cluster must not hold up the settings. */
const MAX_WAIT_MS = 500;

type Entry = { fingerprint: string; rights: ActionsRights | null; reading: Promise<void> | null };
type RightsCache = (
  cluster: string,
  fingerprint: string,
  read: () => Promise<ActionsRights>,
) => Promise<ActionsRights | null>;

/** Keeps the load on a cluster independent of the number of viewers. Returns null until there is a recent result. */
export function createRightsCache(now: () => number): RightsCache {
  const entries = new Map<string, Entry>();
  return async (cluster, fingerprint, read) => {
    const known = entries.get(cluster);
    const entry = known?.fingerprint === fingerprint ? known : { fingerprint, rights: null, reading: null };
    entries.set(cluster, entry);
    // The clock can also move backward.
    const ageMs = (): number => Math.abs(now() - (entry.rights?.checkedAtMs ?? -Infinity));
    const refresh = async (): Promise<void> => {
      entry.rights = await read().catch(() => ({
        state: 'unreadable' as const,
        checkedAtMs: now(),
        reason: 'the request failed',
      }));
      entry.reading = null;
    };
    if (entry.reading === null && ageMs() >= REFRESH_AFTER_MS) {
      entry.reading = refresh();
      await Promise.race([entry.reading, sleep(MAX_WAIT_MS, undefined, { ref: false })]);
    }
    return ageMs() <= MAX_AGE_MS ? entry.rights : null;
  };
}
