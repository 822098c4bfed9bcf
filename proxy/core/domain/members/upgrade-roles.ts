/** What follows from the roles that `upgrade.ts` has given the members. */

import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { UpgradeRole } from '#core/wire/upgrade.ts';
import { ROUTINE_RESTART_MS } from '../server-timings.ts';
import { hasNoRoute } from './member-status.ts';

export const membersIn = ({ members }: ClusterSnapshot, ...roles: UpgradeRole[]): Member[] =>
  members.filter(({ upgrade }) => upgrade !== undefined && roles.includes(upgrade));

export const membersToUpgrade = (snapshot: ClusterSnapshot): Member[] =>
  membersIn(snapshot, 'outdated', 'restarting');

/** Whether the upgrade keeps members from serving requests. */
export const isUpgradeDisruptive = ({ upgrade }: Pick<ClusterSnapshot, 'upgrade'>): boolean =>
  upgrade !== undefined && upgrade.phase !== 'working';

/** Whether the daemon has been down for no longer than its replacement takes. */
export const isBeingReplaced = ({ upgrade, probe }: Member, nowMs: number): boolean =>
  upgrade === 'restarting' && nowMs - probe.since.atMs < ROUTINE_RESTART_MS;

/** Whether the upgrade, and no problem of its own, explains that the member does not respond. */
export const isAwayForUpgrade = (member: Member, { upgrade }: ClusterSnapshot, nowMs: number): boolean =>
  member.upgrade === 'waiting' || (upgrade?.phase === 'waiting' && isBeingReplaced(member, nowMs));

/** No member waits for an evacuated one (`selectNodesVersions` in lxd/db/cluster/query.go, and the same in Incus). */
export const isSkipped = ({ status }: Member): boolean => status === 'Evacuated';

/** Without a route, only the member list shows a failure. */
export const isResponsive = ({ probe, status }: Member): boolean =>
  hasNoRoute(probe) ? status !== 'Offline' : probe.state === 'answering';

/** Returns the members that the upgrade needs, and that neither respond nor wait for it. */
export const missingMembers = (snapshot: ClusterSnapshot): Member[] =>
  snapshot.members.filter((each) => !isResponsive(each) && each.upgrade !== 'waiting' && !isSkipped(each));

/** Returns the evacuated members without which the others have finished an upgrade that had blocked them. */
export function leftBehind(snapshot: ClusterSnapshot): Member[] {
  const { upgrade, cluster } = snapshot;
  // On Incus, Blocked members usually keep working beside the newer ones.
  if (cluster.product === 'incus') return [];
  if (upgrade === undefined || upgrade.phase === 'waiting' || upgrade.blockedAtMs === null) return [];
  return membersToUpgrade(snapshot).filter(isSkipped);
}
