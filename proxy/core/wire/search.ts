/** Schemas for `/api/search`, which searches all clusters. */

import * as z from 'zod/mini';

/** `cluster` is the cluster key. */
const MemberMatch = z.object({ cluster: z.string(), name: z.string() });
export const InstanceMatch = z.extend(MemberMatch, {
  project: z.string(),
  location: z.string(),
  addresses: z.exactOptional(z.array(z.string())),
});
export type InstanceMatch = z.infer<typeof InstanceMatch>;

/** Response to `GET /api/search`, best match first. `more` is the number of matches that were omitted. */
export const SearchResponse = z.object({
  members: z.array(MemberMatch),
  instances: z.array(InstanceMatch),
  more: z.number(),
});
export type SearchResponse = z.infer<typeof SearchResponse>;
