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

export const StoredDismissal = z.object({
  cluster: z.string(),
  problem: z.string(),
  by: z._default(z.nullable(z.string()), null),
});
