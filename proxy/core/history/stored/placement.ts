/** The history record for the cluster's placement settings, stored with kind `placement` and an empty name. */

import * as z from 'zod/mini';

const name = z.string();
const config = z.record(z.string(), z.string());

export const PlacementFact = z.object({
  healingThresholdMs: z.nullable(z.number()),
  hasScriptlet: z.nullable(z.boolean()),
  offlineThresholdMs: z.exactOptional(z.number()),
  networks: z.nullable(z.array(z.object({ name, type: z.string() }))),
  projects: z.nullable(z.array(z.object({ name, config }))),
  placementGroups: z.nullable(z.array(z.object({ project: z.string(), name, config }))),
  failingSinceMs: z.exactOptional(z.number()),
  /** The `healing` option in Rollcall's configuration at that time. */
  configuredHealing: z.exactOptional(z.boolean()),
});
export type PlacementFact = z.infer<typeof PlacementFact>;
