/** The history record for the cluster's placement settings, stored with kind `placement` and an empty name. */

import * as z from 'zod/mini';
import { PlacementSettings } from '#core/wire/placement.ts';

export const PlacementFact = z.extend(PlacementSettings, {
  /** The `healing` option in Rollcall's configuration at that time. */
  configuredHealing: z.exactOptional(z.boolean()),
});
export type PlacementFact = z.infer<typeof PlacementFact>;
