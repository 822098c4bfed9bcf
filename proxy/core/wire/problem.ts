/** The record of a problem. Every view of what is or was wrong derives from these records. */

import * as z from 'zod/mini';
import { ProblemSubject } from './incident.ts';
import { ProblemParams } from './problem-params.ts';
import { Since } from './since.ts';
import { Reason, ReasonCode } from './verdict.ts';

const Diagnosis = z.object({
  code: ReasonCode,
  level: Reason.shape.level,
  /** The values that the problem's sentences need. Their names depend on `code`. */
  params: ProblemParams,
});

export const ProblemEnd = z.object({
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
});
export type ProblemEnd = z.infer<typeof ProblemEnd>;

/** One occurrence of a problem. */
export const ProblemRecord = z.extend(Diagnosis, {
  key: z.string(),
  subject: ProblemSubject,
  /** The members that the problem concerns. */
  members: z.array(z.string()),
  /** The first evidence from any source, which can precede the detection at `seenAtMs`. */
  since: Since,
  seenAtMs: z.number(),
  state: z.enum(['present', 'recovering', 'unobserved']),
  /** Set while the problem is no longer detected, but there is no evidence of a recovery either. */
  awaitsEvidence: z.exactOptional(z.literal(true)),
  /** Set unless `state` is `present`: when the problem was last known to be present. */
  lastPresentAtMs: z.exactOptional(z.number()),
  /** The most serious phase, if the problem has since become milder or started to recover. */
  worst: z.exactOptional(Diagnosis),
  planned: z.exactOptional(z.literal(true)),
  causedBy: z.exactOptional(z.string()),
  /** The starts of the preceding occurrences without a stable period in between, oldest first. */
  earlierStarts: z.exactOptional(z.array(z.number())),
  end: z.exactOptional(ProblemEnd),
});
export type ProblemRecord = z.infer<typeof ProblemRecord>;
