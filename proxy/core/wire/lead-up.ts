/** Schemas for what preceded an incident. Names and texts can come from the cluster. */

import * as z from 'zod/mini';
import { ListedIncident, ProblemSubject } from './incident.ts';
import { InstanceRef } from './instance-problem.ts';

/** How far the charts reach back from the incident's start. `fit` keeps its bars readable. */
export const LeadUpRange = z.enum(['fit', 'hour', 'day']);
export type LeadUpRange = z.infer<typeof LeadUpRange>;

const Column = z.array(z.nullable(z.number()));

/** What figures are, once the single readings are no longer stored. */
const FigureBasis = z.enum(['peak', 'mean']);
export type FigureBasis = z.infer<typeof FigureBasis>;

/** The instance that stands out. Figures are in bytes, in cores for `busiest`, and in bytes per second for `rose-most`. */
export const TopInstance = z.extend(InstanceRef, {
  rank: z.enum(['grew-most', 'largest', 'busiest', 'rose-most']),
  first: z.exactOptional(z.number()),
  last: z.number(),
  basis: z.exactOptional(FigureBasis),
  atMs: z.number(),
  member: z.exactOptional(z.string()),
});
export type TopInstance = z.infer<typeof TopInstance>;

/** The time in which an instance had a memory limit. */
export const LimitPeriod = z.object({ fromMs: z.number(), toMs: z.number(), bytes: z.number() });
export type LimitPeriod = z.infer<typeof LimitPeriod>;

/** Value `i` is the mean of the interval that starts at `fromMs + i * stepMs`. Gaps are null. */
export const LeadUpLine = z.object({
  subject: ProblemSubject,
  fromMs: z.number(),
  stepMs: z.number(),
  values: Column,
  peaks: z.exactOptional(Column),
  limits: z.exactOptional(z.array(LimitPeriod)),
  /** The first and the last value measured before the incident, or null. A long step can precede the range. */
  before: z.nullable(z.object({ first: z.number(), last: z.number() })),
  beforeBasis: z.exactOptional(FigureBasis),
  onsetMs: z.exactOptional(z.number()),
  topInstance: z.exactOptional(TopInstance),
  topVolume: z.exactOptional(TopInstance),
});
export type LeadUpLine = z.infer<typeof LeadUpLine>;

/** One metric, with a line for each subject of its kind. */
export const LeadUpChart = z.object({
  metric: z.enum([
    'memory',
    'load',
    'latency',
    'instance-cpu',
    'instance-memory',
    'pool',
    'network',
    'disk-io',
    'instance-network',
    'instance-disk-io',
  ]),
  /** A `share` of 1 is the whole capacity, which a load can exceed. */
  unit: z.enum(['share', 'number', 'ms', 'cores', 'bytes', 'bytesPerSecond']),
  /** For example `Memory of h3`. */
  title: z.string(),
  lines: z.array(LeadUpLine),
  /** A sentence that says why there are no lines. */
  missing: z.exactOptional(z.string()),
});
export type LeadUpChart = z.infer<typeof LeadUpChart>;

/** Response to `GET /api/clusters/:cluster/lead-up?incident=ID&range=RANGE`. */
export const LeadUpResponse = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  charts: z.array(LeadUpChart),
});
export type LeadUpResponse = z.infer<typeof LeadUpResponse>;

/** Response to `GET /api/incidents/:id/earlier`: up to five incidents that share one of `subjects`, newest first. */
export const EarlierIncidents = z.object({
  subjects: z.array(ProblemSubject),
  items: z.array(z.extend(ListedIncident, { noteCount: z.number() })),
});
export type EarlierIncidents = z.infer<typeof EarlierIncidents>;
