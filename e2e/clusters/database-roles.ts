import * as z from 'zod/mini';

const Members = z.array(z.object({ server_name: z.string(), roles: z.array(z.string()) }));

/** Returns the `database-leader` of a member list (recursion=1), or undefined during an election. */
export function leaderIn(members: unknown): string | undefined {
  return Members.parse(members).find((each) => each.roles.includes('database-leader'))?.server_name;
}

/** From LXD 6.7, `database-voter` replaces `database`, and the leader has only `database-leader`. */
const VOTING_ROLES = new Set(['database', 'database-voter', 'database-leader']);

export function votersIn(members: unknown): number {
  return Members.parse(members).filter(({ roles }) => roles.some((role) => VOTING_ROLES.has(role))).length;
}
