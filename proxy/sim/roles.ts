import type { SimulatedVersion } from './versions.ts';

/**
 * A member's role in the cluster database. A `standby` replicates the database without voting, and a `spare`
 * has no copy.
 */
export type DatabaseRole = 'voter' | 'standby' | 'spare';

export type RoleHolder = {
  id: number;
  role: DatabaseRole;
  /** Whether the leader has received a heartbeat within the offline threshold. */
  online: boolean;
  failureDomain: string;
};

/**
 * The target role counts with `cluster.max_voters=3` and `cluster.max_standby=2`. A two-member cluster has
 * one voter, because two would be less available than one.
 */
export function wantedRoles(members: number): { voters: number; standbys: number } {
  if (members < 3) return { voters: Math.min(1, members), standbys: 0 };
  return { voters: 3, standbys: Math.min(2, members - 3) };
}

/**
 * Reassigns database roles and returns them by member ID. An offline voter is replaced by an online member,
 * preferably a stand-by. If there is no replacement, it remains a voter unless `dropsAbsent` is set. Ties are
 * broken by the failure domain with the fewest members in that role, then by join order. The leader always
 * remains a voter. This function is idempotent.
 */
export function rebalance(
  holders: readonly RoleHolder[],
  leaderId: number | undefined,
  dropsAbsent = false,
): Map<number, DatabaseRole> {
  const wanted = wantedRoles(holders.length);
  const roles = new Map(holders.map((holder) => [holder.id, holder.role]));
  const withRole = (role: DatabaseRole) => holders.filter((holder) => roles.get(holder.id) === role);

  const candidate = (from: readonly DatabaseRole[], to: DatabaseRole): RoleHolder | undefined => {
    const countByDomain = new Map<string, number>();
    for (const { failureDomain } of withRole(to))
      countByDomain.set(failureDomain, (countByDomain.get(failureDomain) ?? 0) + 1);
    const domainCount = (holder: RoleHolder) => countByDomain.get(holder.failureDomain) ?? 0;
    for (const role of from) {
      const [first] = withRole(role)
        .filter((holder) => holder.online)
        .toSorted((one, other) => domainCount(one) - domainCount(other) || one.id - other.id);
      if (first) return first;
    }
    return undefined;
  };

  const fill = (role: DatabaseRole, target: number, from: readonly DatabaseRole[]): void => {
    const redundant = withRole(role)
      .filter((holder) => holder.id !== leaderId)
      .toSorted((one, other) => Number(one.online) - Number(other.online) || other.id - one.id)
      .slice(0, Math.max(0, withRole(role).length - target));
    for (const holder of redundant) roles.set(holder.id, 'spare');

    for (const absent of withRole(role).filter((holder) => !holder.online)) {
      const substitute = candidate(from, role);
      if (!substitute || absent.id === leaderId) continue;
      roles.set(absent.id, 'spare');
      roles.set(substitute.id, role);
    }
    while (withRole(role).length < target) {
      const recruit = candidate(from, role);
      if (!recruit) return;
      roles.set(recruit.id, role);
    }
  };

  fill('voter', wanted.voters, ['standby', 'spare']);
  fill('standby', wanted.standbys, ['spare']);
  if (dropsAbsent) {
    for (const { id, online } of holders) if (!online && id !== leaderId) roles.set(id, 'spare');
  }
  return roles;
}

/**
 * Returns the role names that the API reports. The leader role comes first, and a member without a database
 * role gets an empty list.
 */
export function roleNames(role: DatabaseRole, isLeader: boolean, version: SimulatedVersion): string[] {
  if (role === 'spare') return [];
  if (role === 'standby') return ['database-standby'];
  if (!isLeader) return [version.voterRole];
  return version.voterRole === 'database' ? ['database-leader', 'database'] : ['database-leader'];
}

export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;
