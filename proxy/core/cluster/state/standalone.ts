/** Applies the response of a standalone server to a snapshot. */

import { isFresh } from '#core/domain/freshness.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import type { ServerInfo } from '#core/lxd/read/cluster.ts';
import type { ClusterSnapshot, LxdMember } from '#core/wire/snapshot.ts';
import { withMembers, withServer } from './snapshot.ts';

/**
 * Whether a standalone server can be the subject of this snapshot. After a member list has been read, such a
 * server is a removed member, which continues to respond with its own empty database.
 */
export const mayBeStandalone = (snapshot: ClusterSnapshot): boolean =>
  snapshot.members.length === 0 || isStandalone(snapshot);

/** Stores the server as the only member. Its status is Online for as long as it responds. */
export function withStandaloneServer(
  before: ClusterSnapshot,
  server: ServerInfo,
  url: string,
  nowMs: number,
): ClusterSnapshot {
  const member: LxdMember = {
    server_name: server.serverName || new URL(url).hostname,
    url,
    database: false,
    status: 'Online',
    message: '',
    architecture: server.facts.kernel_architecture,
    roles: [],
    failure_domain: '',
    description: '',
    config: {},
    groups: [],
  };
  const after = withMembers(withServer(before, server, nowMs), [member], member.server_name, nowMs);
  if (before.parts.members.status !== 'failed') return after;
  // The stored status stays Online during an outage, so its duration must restart here.
  const statusSince = { atMs: nowMs, witnessed: isFresh(before, before, nowMs) };
  return { ...after, members: after.members.map((each) => ({ ...each, statusSince })) };
}
