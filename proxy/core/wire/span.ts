import * as z from 'zod/mini';

/** The time for which something was wrong. A start or an end that Rollcall did not observe has bounds. */
export const Span = z.object({
  /** If `witnessed` is false, the start may have been earlier. */
  startedAtMs: z.number(),
  witnessed: z.boolean(),
  /** Set if the start was not observed, but is known to lie between this time and `startedAtMs`. */
  startedAfterMs: z.exactOptional(z.number()),
  endedAtMs: z.nullable(z.number()),
  /** Set if Rollcall did not observe the end, which lies between this time and `endedAtMs`. */
  endedAfterMs: z.exactOptional(z.number()),
});
export type Span = z.infer<typeof Span>;
