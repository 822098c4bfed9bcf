import * as z from 'zod/mini';
import { PartState } from './snapshot.ts';

/** Response to `GET /api/clusters/:cluster/instance-matches`. Instances are listed as `PROJECT/NAME`. */
export const InstanceMatches = z.object({
  /** The state of the instance list. */
  part: PartState,
  matches: z.array(z.string()),
  /** The instances whose `user.*` keys this process does not know. They may match too. */
  unknown: z.array(z.string()),
});
export type InstanceMatches = z.infer<typeof InstanceMatches>;
