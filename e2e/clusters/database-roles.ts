import * as z from 'zod/mini';

const Members = z.array(z.object({ server_name: z.string(), roles: z.array(z.string()) }));

/** Returns the `database-leader` of a member list (recursion=1), or undefined during an election. */
export function leaderIn(members: unknown): string | undefined {
  return Members.parse(members).find((each) => each.roles.includes('database-leader'))?.server_name;
}

/** Counts the voters. In Incus and in LXD before 6.7, the leader also has the `database` role. */
export function votersIn(members: unknown): number {
  return Members.parse(members).filter((each) => each.roles.includes('database')).length;
}
