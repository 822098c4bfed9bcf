import { isDatabaseFailing, isMemberListCurrent } from '#core/domain/database/reachability.ts';
import { isInService, isReadable } from '#core/domain/members/member-status.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** The time since which requests should have worked, by member. The empty name stands for the whole cluster. */
export type ReadableSince = ReadonlyMap<string, number>;

/**
 * Tracks which members can serve requests. While a member or the cluster database is down, that outage explains
 * every failed request, and the time does not count toward another problem.
 */
export function trackReadable(): (snapshot: ClusterSnapshot) => ReadableSince {
  let since: ReadableSince = new Map();
  return (snapshot) => {
    const { observedAtMs: nowMs, members } = snapshot;
    const serving = members.filter((member) => isReadable(member) && member.status !== 'Offline');
    // Cluster-wide lists wait for every member that has not been given up yet.
    const isWhole = members.every(({ probe, status }) => probe.state !== 'silent' || !isInService(status));
    const names =
      isMemberListCurrent(snapshot, nowMs) && !isDatabaseFailing(snapshot, nowMs)
        ? [...serving.map(({ server_name }) => server_name), ...(isWhole ? [''] : [])]
        : [];
    if (names.length !== since.size || names.some((name) => !since.has(name)))
      since = new Map(names.map((name) => [name, since.get(name) ?? nowMs]));
    return since;
  };
}
