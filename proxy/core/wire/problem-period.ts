import * as z from 'zod/mini';

/** A period during which a pool or network was unavailable on a member, or an instance had a problem. */
export const ProblemPeriod = z.object({
  kind: z.enum(['pool', 'network', 'instance']),
  /** `PROJECT/NAME` outside the default project. */
  name: z.string(),
  member: z.nullable(z.string()),
  /** A sentence without the final period, such as `Storage pool data on node-2 was unavailable`. */
  text: z.string(),
  /** The instances that depend on a pool or network, or the cause of an instance problem. */
  detail: z.nullable(z.string()),
  /** Null if the problem started before the loaded history. */
  fromMs: z.nullable(z.number()),
  /** False if the start was not observed, so the problem may be older than `fromMs`. */
  witnessed: z.boolean(),
  /** Null if the problem had not ended by the end of the range. */
  toMs: z.nullable(z.number()),
  /** Set if Rollcall did not observe the end, which lies after this time. */
  endedAfterMs: z.exactOptional(z.number()),
});
export type ProblemPeriod = z.infer<typeof ProblemPeriod>;
