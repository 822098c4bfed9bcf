import * as z from 'zod/mini';
import { Timestamp } from './scalars.ts';

export const Requestor = z.strictObject({ username: z.string(), protocol: z.string(), address: z.string() });

export const Operation = z.strictObject({
  id: z.string(),
  class: z.enum(['task', 'websocket', 'token']),
  description: z.string(),
  status: z.string(),
  status_code: z.int(),
  created_at: Timestamp,
  updated_at: Timestamp,
  may_cancel: z.boolean(),
  err: z.string(),
  /** LXD 6 only. */
  err_code: z.optional(z.int()),
  /** LXD 6.10 and later. */
  child_count: z.optional(z.int()),
  /** LXD 5.21 and later. */
  requestor: z.optional(Requestor),
  /** `none` if the operation started before clustering was enabled. */
  location: z.string(),
  /** Paths by kind. */
  resources: z.nullable(z.record(z.string(), z.nullable(z.array(z.string())))),
  /** May contain progress, results or secrets. */
  metadata: z.nullable(z.record(z.string(), z.unknown())),
});
export type Operation = z.infer<typeof Operation>;

/** With recursion=1, grouped by lowercase status. */
export const Operations = z.record(z.string(), z.array(Operation));
