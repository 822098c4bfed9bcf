import * as z from 'zod/mini';

/**
 * Only the progress is copied from LXD's `metadata`, because join and trust tokens store their secrets there.
 * Source: `GET /1.0/operations?recursion=1` and events of type `operation`.
 */
export const Operation = z.object({
  id: z.string(),
  /** task, websocket or token. */
  class: z.string(),
  /** Free text that differs between versions, such as "Creating instance". */
  description: z.string(),
  status: z.string(),
  /** Final from 200 up; 200 Success, 400 Failure, 401 Cancelled. */
  status_code: z.number(),
  /** The member that runs the operation. Empty if not reported. */
  location: z.string(),
  may_cancel: z.boolean(),
  err: z.string(),
  createdAtMs: z.nullable(z.number()),
  updatedAtMs: z.nullable(z.number()),
  /** LXD's progress text, such as "rootfs: 45% (12.3MB/s)". Null if not reported. */
  progress: z.nullable(z.string()),
  /** API paths of the affected entities, such as `/1.0/instances/web-1`. */
  subjects: z.array(z.string()),
  /** The project of the instance in `subjects`. Missing if its URL has none, as in the default project. */
  project: z.exactOptional(z.string()),
  /** Null if not reported. Requires API extension `operation_requestor`. */
  requestor: z.nullable(z.string()),
});
export type Operation = z.infer<typeof Operation>;

/** Limits the size of a view during a burst of operations. The oldest are dropped. */
export const MAX_OPERATIONS = 200;
