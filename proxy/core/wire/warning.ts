import * as z from 'zod/mini';

/**
 * An unresolved warning from `GET /1.0/warnings?recursion=1` (API extension `warnings`). `location` is the
 * member that raised it, which may not be the affected member. For example, the leader raises `Offline
 * cluster member`.
 */
export const Warning = z.object({
  uuid: z.string(),
  location: z.string(),
  project: z.string(),
  type: z.string(),
  /** One of `low`, `moderate` or `high`. */
  severity: z.string(),
  /** Either `new` or `acknowledged`. */
  status: z.string(),
  count: z.number(),
  last_message: z.string(),
  /** The API path of the affected entity. Empty if not reported. */
  entity_url: z.string(),
  firstSeenAtMs: z.nullable(z.number()),
  lastSeenAtMs: z.nullable(z.number()),
});
export type Warning = z.infer<typeof Warning>;
