/** Problems of single instances. The server forgets that an instance was running, so the proxy tracks them. */

import * as z from 'zod/mini';
import { Since } from './since.ts';

export const InstanceRef = z.object({ project: z.string(), name: z.string() });
export type InstanceRef = z.infer<typeof InstanceRef>;

/**
 * - `stopped`: the instance stopped without a request, or a failed start, another operation, an evacuation or a
 *   restore left it stopped.
 * - `not-restarted`: it was running before its member restarted, and did not come back.
 * - `error`: its status is Error although its member is healthy.
 * - `restart-loop`: it restarts repeatedly without a request.
 * - `frozen`: it stays frozen without a reason.
 */
export const InstanceProblemKind = z.enum(['stopped', 'not-restarted', 'error', 'restart-loop', 'frozen']);
export type InstanceProblemKind = z.infer<typeof InstanceProblemKind>;

/** An instance has at most one problem at a time. */
export const InstanceProblem = z.extend(InstanceRef, {
  kind: InstanceProblemKind,
  member: z.string(),
  since: Since,
  /** Set if the start was not observed: the problem started between this time and `since.atMs`. */
  lastRunningAtMs: z.exactOptional(z.number()),
  /** Whether the problem affects the verdict: the instance is watched, or should have restarted with its host. */
  watched: z.boolean(),
  /** The instance's OOM kill counter increased shortly before it stopped. */
  outOfMemory: z.exactOptional(z.literal(true)),
  /** Set for `error` if requests for the instance hang. */
  unresponsive: z.exactOptional(z.literal(true)),
  /** The number of restarts since `since`. Set only for `restart-loop`. */
  restarts: z.exactOptional(z.number()),
  /** What happened to `member` that left the instance down. `failed` applies to an evacuation or restore. */
  cause: z.exactOptional(
    z.object({
      kind: z.enum(['outage', 'healing', 'evacuate', 'restore']),
      member: z.string(),
      failed: z.exactOptional(z.literal(true)),
    }),
  ),
  /** The operation that left the instance down. `error` is null unless it is known to have failed. */
  operation: z.exactOptional(
    z.object({ description: z.string(), by: z.nullable(z.string()), error: z.nullable(z.string()) }),
  ),
  /** The last attempt to start the instance since it went down, by a user or by the server itself. */
  failedStart: z.exactOptional(z.object({ atMs: z.number(), error: z.string() })),
  /** An unavailable pool or network that the instance uses. */
  needs: z.exactOptional(z.object({ kind: z.enum(['pool', 'network']), name: z.string() })),
});
export type InstanceProblem = z.infer<typeof InstanceProblem>;
