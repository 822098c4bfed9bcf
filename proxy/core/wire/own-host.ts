import * as z from 'zod/mini';

/** Where in the cluster the process that polls it runs. */
export const OwnHost = z.object({
  member: z.string(),
  /** Set if Rollcall runs in an instance on that member. */
  instance: z.exactOptional(z.object({ project: z.string(), name: z.string() })),
});
export type OwnHost = z.infer<typeof OwnHost>;
