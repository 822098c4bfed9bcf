import * as z from 'zod/mini';

/** When a state started. */
export const Since = z.object({
  atMs: z.number(),
  witnessed: z.boolean(),
  afterMs: z.exactOptional(z.number()),
});
export type Since = z.infer<typeof Since>;
