import * as z from 'zod/mini';

/**
 * Why an instance is not running, although it has no problem. There is no default case.
 * - `requested`: a stop or freeze that succeeded. `assumed` means that Rollcall could not see the request.
 * - `operation`: another operation, only while it runs.
 * - `planned-work`: the evacuation or restore of `member`.
 * - `dismissed`: an operator dismissed its problem.
 * - `ephemeral`: the server deletes it when it stops.
 * - `unwatched`: it failed while it was not watched, and the notice has expired.
 * - `never-seen-running`: it was already in this state when Rollcall first saw it.
 * - `unrecorded`: it was seen to stop, but no reason is recorded.
 */
export const InstanceReason = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('requested'),
    by: z.nullable(z.string()),
    atMs: z.number(),
    assumed: z.exactOptional(z.literal(true)),
  }),
  z.object({ kind: z.literal('operation'), id: z.string(), description: z.string() }),
  z.object({ kind: z.literal('planned-work'), member: z.string() }),
  z.object({ kind: z.literal('dismissed'), by: z.nullable(z.string()), atMs: z.number() }),
  z.object({ kind: z.enum(['ephemeral', 'unwatched', 'never-seen-running', 'unrecorded']) }),
]);
export type InstanceReason = z.infer<typeof InstanceReason>;
