import * as z from 'zod/mini';
import { PartState } from './snapshot.ts';

/** Response to `GET /api/clusters/:cluster/instance-matches`. */
export const InstanceMatches = z.object({
  /** The state of the instance list. */
  part: PartState,
  matches: z.array(z.string()),
  unknown: z.array(z.string()),
});
export type InstanceMatches = z.infer<typeof InstanceMatches>;
