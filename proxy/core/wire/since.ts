import * as z from 'zod/mini';

/**
 * When a state started. If `witnessed` is false, Rollcall first observed the state at `atMs`, and it may have
 * started earlier. `afterMs` is then the last time at which it had not started, if that is known.
 */
export const Since = z.object({
  atMs: z.number(),
  witnessed: z.boolean(),
  afterMs: z.exactOptional(z.number()),
});
export type Since = z.infer<typeof Since>;
