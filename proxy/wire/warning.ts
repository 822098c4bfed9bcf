import * as z from 'zod/mini';

/**
 * An unresolved warning. `location` is the reporting member, not the affected one: the leader raises `Offline
 * cluster member`. Source: `GET /1.0/warnings?recursion=1`, API extension `warnings`.
 */
export const Warning = z.object({
  uuid: z.string(),
  location: z.string(),
  project: z.string(),
  type: z.string(),
  /** low, moderate or high. */
  severity: z.string(),
  /** new or acknowledged. */
  status: z.string(),
  count: z.number(),
  last_message: z.string(),
  /** The API path of the affected entity. Empty if not reported. */
  entity_url: z.string(),
  firstSeenAtMs: z.nullable(z.number()),
  lastSeenAtMs: z.nullable(z.number()),
});
export type Warning = z.infer<typeof Warning>;

/** A view keeps the most severe and most recent warnings, up to this limit. */
export const MAX_WARNINGS = 200;
