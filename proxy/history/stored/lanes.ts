/** Facts of kind `lane`, which are the rows of the timeline. */
import * as z from 'zod/mini';

/** Named `member:NAME`. `status` is the reported status and `ours` is the probe result. */
export const MemberLane = z.object({
  status: z.nullable(z.string()),
  ours: z.enum(['pending', 'answering', 'silent', 'wrong', 'unknown', 'absent']),
  /** The member responded much more slowly than usual. */
  slow: z.exactOptional(z.literal(true)),
});
export type MemberLane = z.infer<typeof MemberLane>;

/** Named `leader`. */
export const LeaderLane = z.object({ member: z.nullable(z.string()) });

/** Named `verdict`. */
export const VerdictLane = z.object({ level: z.enum(['ok', 'degraded', 'critical', 'unknown']) });
