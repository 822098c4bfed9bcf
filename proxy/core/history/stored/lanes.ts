/** The history records for the rows of the status timeline, stored with kind `lane`. */

import * as z from 'zod/mini';
import { Level } from '#core/wire/verdict.ts';

/**
 * A member's timeline row, stored under the name `member:NAME`. `status` is reported by the cluster, and
 * `ours` is the result of Rollcall's probe.
 */
export const MemberLane = z.object({
  status: z.nullable(z.string()),
  ours: z.enum(['pending', 'answering', 'silent', 'wrong', 'unknown', 'absent']),
  /** The member responded much more slowly than usual. */
  slow: z.exactOptional(z.literal(true)),
  /** The member responded, but could not reach the cluster database. */
  isPartitioned: z.exactOptional(z.literal(true)),
  /** The member ran a newer version, and served no requests until the others had been upgraded. */
  isWaiting: z.exactOptional(z.literal(true)),
});
export type MemberLane = z.infer<typeof MemberLane>;

/** The timeline row for the database leader, stored under the name `leader`. */
export const LeaderLane = z.object({ member: z.nullable(z.string()) });

/** The timeline row for overall cluster health, stored under the name `verdict`. */
export const VerdictLane = z.object({ level: Level });
