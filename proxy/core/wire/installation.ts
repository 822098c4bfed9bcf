import * as z from 'zod/mini';

/** Response to `GET /api/installation`: how this user can manage Rollcall. */
export const Installation = z.object({
  /** Replaces `rollcall` in commands. Contains a directory only for operators. */
  command: z.string(),
  supervisor: z.nullable(z.enum(['systemd', 'container'])),
  canAddCluster: z.boolean(),
});
export type Installation = z.infer<typeof Installation>;
