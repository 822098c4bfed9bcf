/** Schemas for the totals of the incidents that overlap a time range. */

import * as z from 'zod/mini';
import { ProblemSubject, Severity } from './incident.ts';
import { Level } from './verdict.ts';

/** The bounds are equal if every start and end was observed. `maxMs` is null if there is no upper bound. */
const Length = z.object({ minMs: z.number(), maxMs: z.nullable(z.number()) });
const range = { fromMs: z.number(), toMs: z.number() };

export const ClusterTotals = z.object({
  cluster: z.string(),
  /** Every incident, clipped to the range, oldest first. */
  incidents: z.array(
    z.object({
      ...range,
      severity: Severity,
      /** Set if a part of the incident has no data: the other parts. One without a length marks the start. */
      known: z.exactOptional(z.array(z.object(range))),
    }),
  ),
  /** How many of them were open at the end of the range. */
  open: z.number(),
  /** The time in the range with at least one incident. */
  length: Length,
  /** The length of the longest incident, from its start until at most the end of the range. An open one has no upper bound. */
  longest: Length,
  /** The distinct instances that the incidents took down, and the others whose state they left unknown. */
  instances: z.object({ down: z.number(), unknown: z.number(), isLowerBound: z.boolean() }),
  /** The cluster's status throughout the range. It is `unknown` where there is no data. */
  levels: z.array(z.object({ ...range, level: Level })),
});
export type ClusterTotals = z.infer<typeof ClusterTotals>;

/** Response to `GET /api/incident-totals`. The range ends no later than now. */
export const IncidentTotals = z.object({ ...range, clusters: z.array(ClusterTotals) });
export type IncidentTotals = z.infer<typeof IncidentTotals>;

export const RepeatedSubject = z.object({
  cluster: z.string(),
  subject: ProblemSubject,
  incidents: z.number(),
  /** The time in the range with at least one problem of the subject. */
  length: Length,
});
export type RepeatedSubject = z.infer<typeof RepeatedSubject>;

/** Response to `GET /api/incident-subjects`: the subjects of more than one incident, the most frequent first. */
export const RepeatedSubjects = z.object({ ...range, items: z.array(RepeatedSubject) });
export type RepeatedSubjects = z.infer<typeof RepeatedSubjects>;
