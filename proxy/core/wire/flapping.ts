import * as z from 'zod/mini';

/**
 * A member that repeatedly goes down, or repeated leader changes if `member` is null. `atLeast` means that
 * `times` is a lower bound, because earlier history is unavailable.
 */
export const Flapping = z.object({
  member: z.nullable(z.string()),
  times: z.number(),
  atLeast: z.boolean(),
  lastAtMs: z.number(),
});
export type Flapping = z.infer<typeof Flapping>;
