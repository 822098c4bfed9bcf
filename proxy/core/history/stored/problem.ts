import * as z from 'zod/mini';
import { ProblemParams } from '#core/wire/problem-params.ts';
import { StoredSince } from './part.ts';

const diagnosis = {
  /** A string, so that a new kind of problem needs no change here. */
  code: z.string(),
  level: z.enum(['notice', 'degraded', 'critical', 'unknown']),
  params: ProblemParams,
};

/** A version of a problem's record. The last version of an occurrence has its whole interval. */
export const ProblemFact = z.object({
  ...diagnosis,
  key: z.string(),
  subject: z.object({
    kind: z.enum(['cluster', 'member', 'pool', 'network', 'instance']),
    name: z.nullable(z.string()),
    project: z.exactOptional(z.string()),
    member: z.nullable(z.string()),
  }),
  members: z.array(z.string()),
  since: StoredSince,
  seenAtMs: z.number(),
  state: z.enum(['present', 'recovering', 'unobserved']),
  awaitsEvidence: z.exactOptional(z.literal(true)),
  lastPresentAtMs: z.exactOptional(z.number()),
  worst: z.exactOptional(z.object(diagnosis)),
  planned: z.exactOptional(z.literal(true)),
  causedBy: z.exactOptional(z.string()),
  earlierStarts: z.exactOptional(z.array(z.number())),
  end: z.exactOptional(
    z.object({
      atMs: z.number(),
      afterMs: z.exactOptional(z.number()),
      outcome: z.enum([
        'recovered',
        'removed',
        'maintenance',
        'unmonitored',
        'dismissed',
        'stopped',
        'superseded',
      ]),
    }),
  ),
});
