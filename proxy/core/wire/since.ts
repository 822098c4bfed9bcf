import * as z from 'zod/mini';

/**
 * When a state started. If `witnessed` is false, Rollcall first observed the state at `atMs`, and it may have
 * started earlier.
 */
export const Since = z.object({ atMs: z.number(), witnessed: z.boolean() });
export type Since = z.infer<typeof Since>;
