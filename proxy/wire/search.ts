/** Schemas for `/api/search`, which searches all clusters. */
import * as z from 'zod/mini';

/** `cluster` is the cluster key. */
const FoundMember = z.object({ cluster: z.string(), name: z.string() });
export const FoundInstance = z.extend(FoundMember, { project: z.string(), location: z.string() });
export type FoundInstance = z.infer<typeof FoundInstance>;

/** Response to `GET /api/search?text&except`, best match first. `more` counts the omitted matches. */
export const SearchAnswer = z.object({
  members: z.array(FoundMember),
  instances: z.array(FoundInstance),
  more: z.number(),
});
export type SearchAnswer = z.infer<typeof SearchAnswer>;
