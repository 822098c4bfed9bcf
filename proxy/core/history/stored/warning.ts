/**
 * The history record for a warning, stored with kind `warning` under its UUID. Warning start and end events
 * use the same schema.
 */

import * as z from 'zod/mini';

export const WarningFact = z.object({
  uuid: z.string(),
  location: z.string(),
  project: z.string(),
  type: z.string(),
  severity: z.string(),
  status: z.string(),
  count: z.number(),
  last_message: z.string(),
  entity_url: z.string(),
  firstSeenAtMs: z.nullable(z.number()),
  lastSeenAtMs: z.nullable(z.number()),
});
