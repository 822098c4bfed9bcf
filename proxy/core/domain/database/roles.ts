/**
 * Interprets member roles. Role names differ between LXD and Incus versions, so all role checks belong here.
 */

/** Roles are plain strings, because the API can return roles that Rollcall does not know. */
type Roles = readonly string[];

/**
 * A voter has the role `database` in Incus and up to LXD 6.6. LXD 6.7 uses `database-voter`, and its leader
 * has only `database-leader`. Source: API extension `clustering_roles`, LXD `cluster_member_role`.
 */
const VOTER_ROLES: ReadonlySet<string> = new Set(['database', 'database-voter', 'database-leader']);

export const isVoter = (roles: Roles): boolean => roles.some((role) => VOTER_ROLES.has(role));

export const isLeader = (roles: Roles): boolean => roles.includes('database-leader');

/** Whether the cluster uses the role names of LXD 6.7 and later. */
export const usesVoterRole = (members: readonly { roles: Roles }[]): boolean =>
  members.some(({ roles }) => roles.includes('database-voter'));

/**
 * Removes the leader role. Adds the voter role if it was only implied, so that a leader change does not look
 * like a role change.
 */
export function rolesWithoutLeader(roles: Roles): Roles {
  if (!isLeader(roles)) return roles;
  const others = roles.filter((role) => role !== 'database-leader');
  return isVoter(others) ? others : ['database-voter', ...others];
}

/** If at least three members have the `control-plane` role, only those members can vote. */
export function mayVote<M extends { roles: Roles }>(members: readonly M[]): readonly M[] {
  const controlPlane = members.filter(({ roles }) => roles.includes('control-plane'));
  return controlPlane.length < 3 ? members : controlPlane;
}

/** A stand-by replicates the database without voting, and can be promoted. */
export const isStandby = (roles: Roles): boolean => !isVoter(roles) && roles.includes('database-standby');

/**
 * A member's role in the cluster database. A `spare` has no copy of the database, which is normal once there
 * are three voters and two stand-bys.
 */
export type DatabaseRole = 'leader' | 'voter' | 'stand-by' | 'spare';

export function databaseRole(roles: Roles): DatabaseRole {
  if (isLeader(roles)) return 'leader';
  if (isVoter(roles)) return 'voter';
  return isStandby(roles) ? 'stand-by' : 'spare';
}

/** The number of voters that must be up for the database to work. */
export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;
