import * as z from 'zod/mini';

const by = z.nullable(z.string());

export const StoredReason = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('requested'), by, atMs: z.number(), assumed: z.exactOptional(z.literal(true)) }),
  z.object({ kind: z.literal('operation'), id: z.string(), description: z.string() }),
  z.object({ kind: z.literal('planned-work'), member: z.string() }),
  z.object({ kind: z.literal('dismissed'), by, atMs: z.number() }),
  z.object({ kind: z.enum(['ephemeral', 'unwatched', 'never-seen-running', 'unrecorded']) }),
]);
