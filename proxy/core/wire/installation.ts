import * as z from 'zod/mini';

/** Response to `GET /api/installation`: how this user can manage Rollcall. */
export const Installation = z.object({
  /** Replaces `rollcall` in commands. Contains a directory only for operators. */
  command: z.string(),
  supervisor: z.nullable(z.enum(['systemd', 'container'])),
  canAddCluster: z.boolean(),
  /** The keys of the visible clusters that have a certificate for actions. */
  clustersWithActions: z.array(z.string()),
});
export type Installation = z.infer<typeof Installation>;
