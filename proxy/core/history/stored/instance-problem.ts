import * as z from 'zod/mini';
import { StoredSince as since } from './part.ts';

const instance = { project: z.string(), name: z.string(), member: z.string() };

export const InstanceProblemFact = z.object({
  ...instance,
  kind: z.enum(['stopped', 'not-restarted', 'error', 'restart-loop', 'frozen']),
  since,
  lastRunningAtMs: z.exactOptional(z.number()),
  watched: z.boolean(),
  outOfMemory: z.exactOptional(z.literal(true)),
  unresponsive: z.exactOptional(z.literal(true)),
  restarts: z.exactOptional(z.number()),
  cause: z.exactOptional(
    z.object({
      kind: z.enum(['outage', 'healing', 'evacuate', 'restore']),
      member: z.string(),
      failed: z.exactOptional(z.literal(true)),
    }),
  ),
  operation: z.exactOptional(
    z.object({ description: z.string(), by: z.nullable(z.string()), error: z.nullable(z.string()) }),
  ),
  failedStart: z.exactOptional(z.object({ atMs: z.number(), error: z.string() })),
  needs: z.exactOptional(z.object({ kind: z.enum(['pool', 'network']), name: z.string() })),
});

/** Stored with kind `pending-stop`, up to store format 5. */
export const AbsenceFact = z.object({
  ...instance,
  cause: z.enum(['exit', 'server', 'unobserved']),
  noticedAtMs: z.number(),
  lastRunningAtMs: z.nullable(z.number()),
  lastUsedAtMs: z.exactOptional(z.nullable(z.number())),
  outage: z.exactOptional(z.object({ member: z.string(), since })),
  work: z.exactOptional(
    z.object({
      member: z.string(),
      kind: z.enum(['evacuate', 'restore']),
      failed: z.exactOptional(z.boolean()),
      /** The evacuation stopped the instance, which then waited for the restore. */
      parked: z.exactOptional(z.boolean()),
    }),
  ),
});
export type AbsenceFact = z.infer<typeof AbsenceFact>;

export const StoredDismissal = z.object({
  cluster: z.string(),
  problem: z.string(),
  by: z._default(z.nullable(z.string()), null),
});
