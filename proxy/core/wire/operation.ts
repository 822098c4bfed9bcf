import * as z from 'zod/mini';

/**
 * An operation from `GET /1.0/operations?recursion=1` or the event stream. Only the progress is copied from
 * LXD's `metadata` field, because it can contain the secrets of join and trust tokens.
 */
export const Operation = z.object({
  id: z.string(),
  /** Such as `task`, `websocket`, `token` or `durable`. */
  class: z.string(),
  /** Free text that differs between versions, such as "Creating instance". */
  description: z.string(),
  status: z.string(),
  /**
   * Codes of 200 and above mean that the operation has finished: 200 is Success, 400 is Failure and 401 is
   * Cancelled.
   */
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
  /**
   * The project of the instance in `subjects`. Omitted if the instance URL has no project, as is the case for
   * the default project. An operation without subjects has the project that its events name.
   */
  project: z.exactOptional(z.string()),
  /** Null if not reported. Requires API extension `operation_requestor`. */
  requestor: z.nullable(z.string()),
  /** The name of the requestor's certificate or identity, if Rollcall could look it up. */
  requestorName: z.exactOptional(z.string()),
  /**
   * Set in the history if this stands for `count` equal, successful operations since `sinceMs`, of which it is the
   * last.
   */
  repeats: z.exactOptional(z.object({ count: z.number(), sinceMs: z.number() })),
});
export type Operation = z.infer<typeof Operation>;
