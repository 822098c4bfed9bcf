import * as z from 'zod/mini';

/** The time for which something was wrong. A start or an end that Rollcall did not observe has bounds. */
export const Span = z.object({
  startedAtMs: z.number(),
  witnessed: z.boolean(),
  startedAfterMs: z.exactOptional(z.number()),
  endedAtMs: z.nullable(z.number()),
  endedAfterMs: z.exactOptional(z.number()),
});
export type Span = z.infer<typeof Span>;
