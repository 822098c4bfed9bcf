/**
 * Detects the stale member lists that servers return right after an election. They have HTTP status 200 but
 * list healthy members as Offline, because heartbeats stopped with the old leader.
 */

import { allReportedOffline } from '#core/domain/conditions.ts';
import { isLeader, isVoter, quorumOf } from '#core/domain/database/roles.ts';
import { hasNoRoute } from '#core/domain/members/member-status.ts';
import type { Failure, LxdMember, Member } from '#core/wire/snapshot.ts';

/** For this long after a member list request blocked or failed, the following lists may be stale. */
export const UNSETTLED_MS = 20_000;

export type StaleViewContext = {
  /** The member that returned the list. Null if the address belongs to no known member. */
  answeringMember: string | null;
  /** The members of the last accepted list, with their probe results. */
  before: readonly Member[];
  /** When the last accepted member list was fetched. Null if there is none. */
  listedAtMs: number | null;
  /** True if the list request failed or blocked within `UNSETTLED_MS`, which suggests an election. */
  unsettled: boolean;
};

/**
 * Returns the reason that a member list is stale, or null.
 * A responding member cannot be Offline, and a running leader writes its own heartbeat first. A list is
 * therefore stale if it reports all members, the responding member or a reachable leader as Offline.
 * Just after an election, a list is also stale if any reachable member has become Offline, because heartbeats
 * expire at different times. This excludes a member that was really down, which stays Offline until its first
 * heartbeat.
 */
export function detectStaleView(listed: readonly LxdMember[], context: StaleViewContext): Failure | null {
  const offline = listed.filter((member) => member.status === 'Offline');
  if (offline.length === 0) return null;
  const { isReachable, wasUp } = knownStates(context);
  const stale = (who: string): Failure => ({
    kind: 'stale-view',
    message: `stale member list: it reports ${who} as Offline`,
  });
  if (allReportedOffline(listed)) return stale('every member');
  const own = offline.find((member) => member.server_name === context.answeringMember && wasUp(member));
  if (own !== undefined) return stale(`${own.server_name}, which returned it,`);
  const leader = offline.find((member) => isLeader(member.roles) && isReachable(member));
  if (leader !== undefined) return stale(`the leader ${leader.server_name}, which is reachable,`);
  // No probe can contradict the status of a member without a route, but the list itself proves quorum.
  const unrouted = new Set(
    context.before.flatMap((each) => (hasNoRoute(each.probe) ? each.server_name : [])),
  );
  const voters = listed.filter(({ roles }) => isVoter(roles));
  const lost = voters.filter((member) => offline.includes(member));
  if (
    voters.length - lost.length < quorumOf(voters.length) &&
    lost.some((each) => unrouted.has(each.server_name) && wasUp(each))
  )
    return stale('most voters');
  const [fallen] = context.unsettled ? newlyOffline(offline, context) : [];
  return fallen === undefined ? null : stale(`${fallen.server_name}, which is reachable,`);
}

/** Returns the members that have become Offline although they stayed reachable. */
export function newlyOffline(listed: readonly LxdMember[], context: StaleViewContext): LxdMember[] {
  const { isReachable, wasUp } = knownStates(context);
  return listed.filter((member) => member.status === 'Offline' && isReachable(member) && wasUp(member));
}

function knownStates({
  before,
  listedAtMs,
}: StaleViewContext): Record<'isReachable' | 'wasUp', (member: LxdMember) => boolean> {
  const known = new Map(before.map((member) => [member.server_name, member]));
  return {
    isReachable: ({ server_name }) => known.get(server_name)?.probe.state === 'answering',
    wasUp({ server_name }) {
      const member = known.get(server_name);
      return member?.status !== 'Offline' && (member?.probe.since.atMs ?? 0) <= (listedAtMs ?? 0);
    },
  };
}
