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

export const DeletedInstance = z.extend(MemberMatch, { project: z.string() });
export type DeletedInstance = z.infer<typeof DeletedInstance>;

/** Response to `GET /api/search/deleted`, best match first. */
export const DeletedSearchResponse = z.object({ instances: z.array(DeletedInstance) });
export type DeletedSearchResponse = z.infer<typeof DeletedSearchResponse>;
