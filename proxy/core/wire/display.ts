/**
 * Schemas for `/api/displays`. A display link gives an unattended screen read-only access to the wall view of
 * selected clusters.
 */

import * as z from 'zod/mini';

/** The clusters that may be accessed: `all`, or a list of cluster keys. */
export const DisplayClusters = z.union([z.literal('all'), z.array(z.string())]);
export type DisplayClusters = z.infer<typeof DisplayClusters>;

/** A display link. Its timestamps are null until the link is first used or revoked. */
export const Display = z.object({
  id: z.string(),
  /** Untrusted user input. */
  name: z.string(),
  clusters: DisplayClusters,
  madeAtMs: z.number(),
  /** The user who created the link, or null if anonymous. */
  madeBy: z.nullable(z.string()),
  firstUsedAtMs: z.nullable(z.number()),
  /** When the link was last used, accurate to one minute. */
  lastSeenAtMs: z.nullable(z.number()),
  revokedAtMs: z.nullable(z.number()),
});
export type Display = z.infer<typeof Display>;

/** Response to `GET /api/displays`, newest first. Includes links that were revoked in the last 400 days. */
export const DisplaysResponse = z.object({ displays: z.array(Display) });
export type DisplaysResponse = z.infer<typeof DisplaysResponse>;

export const MAX_DISPLAY_NAME = 64;
/** Higher than any realistic number of configured clusters. */
const MAX_CLUSTERS = 200;

/** Body of `POST /api/displays`. */
export const DisplayDraft = z.object({
  name: z.string().check(z.maxLength(MAX_DISPLAY_NAME)),
  clusters: z.union([
    z.literal('all'),
    z.array(z.string().check(z.maxLength(100))).check(z.maxLength(MAX_CLUSTERS)),
  ]),
});
export type DisplayDraft = z.infer<typeof DisplayDraft>;

/** Response to `POST /api/displays`. The token is returned only once. */
export const CreateDisplayResponse = z.object({ display: Display, token: z.string() });
export type CreateDisplayResponse = z.infer<typeof CreateDisplayResponse>;

/** Body of `POST /api/displays/session`. */
export const DisplayLoginRequest = z.object({ token: z.string().check(z.maxLength(200)) });
export type DisplayLoginRequest = z.infer<typeof DisplayLoginRequest>;
