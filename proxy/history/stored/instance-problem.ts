import * as z from 'zod/mini';

const instance = { project: z.string(), name: z.string(), member: z.string() };

export const InstanceProblemFact = z.object({
  ...instance,
  kind: z.enum(['stopped', 'not-restarted', 'error', 'restart-loop']),
  since: z.object({ atMs: z.number(), witnessed: z.boolean() }),
  lastRunningAtMs: z.exactOptional(z.number()),
  watched: z.boolean(),
  outOfMemory: z.exactOptional(z.literal(true)),
  restarts: z.exactOptional(z.number()),
});

export const PendingStopFact = z.object({
  ...instance,
  cause: z.enum(['exit', 'server', 'unobserved']),
  noticedAtMs: z.number(),
  lastRunningAtMs: z.nullable(z.number()),
});

export const StoredDismissal = z.object({ cluster: z.string(), problem: z.string() });
