/** Schemas for `/api/clusters/:cluster/review`. Texts can contain untrusted names from the cluster. */

import * as z from 'zod/mini';
import { Account } from './account.ts';
import { ProblemSubject, Severity } from './incident.ts';
import { InstanceRef } from './instance-problem.ts';
import { ProblemPeriod } from './problem-period.ts';

export const SummaryLineKind = z.enum([
  'critical',
  'degraded',
  'unknown',
  'offline',
  'evacuated',
  'status',
  'silent',
  'wrong',
  'unavailable',
  'instance-problem',
  'restarts',
  // A data gap.
  'blind',
  'unrecorded',
  'leader',
  'actions',
  'evacuations',
  'restores',
  'joined',
  'left',
  'renamed',
  'changed',
  'failed-operations',
  'operations',
  'warnings',
  'events',
  'notes',
  'incident',
]);
export type SummaryLineKind = z.infer<typeof SummaryLineKind>;

/** `ms` is the duration within the range, or null for instantaneous events. */
export const SummaryEntry = z.object({
  kind: SummaryLineKind,
  text: z.string(),
  members: z.array(z.string()),
  count: z.number(),
  ms: z.nullable(z.number()),
  /** Set for a pool, network or instance problem. The times span all of its occurrences. */
  period: z.exactOptional(ProblemPeriod),
  /** Set for a problem that has ended: when the page of its subject shows the last occurrence. */
  visibleAtMs: z.exactOptional(z.number()),
  /** Set for an incident, whose title is the `text`. The times are not limited to the range. */
  incident: z.exactOptional(
    z.extend(z.pick(ProblemPeriod, { fromMs: true, witnessed: true, toMs: true, endedAfterMs: true }), {
      id: z.string(),
      severity: Severity,
    }),
  ),
  /** True for the problems of a listed incident, and for other activity. These lines come last, and pages collapse them. */
  minor: z.exactOptional(z.boolean()),
  /** True if another line describes the same outage more fully. Pages and reports omit these lines. */
  redundant: z.exactOptional(z.boolean()),
});
export type SummaryEntry = z.infer<typeof SummaryEntry>;

/** A plain-text part of the opening paragraph. `text` continues the emphasized `lead` without a space. */
export const Passage = z.object({ lead: z.exactOptional(z.string()), text: z.string() });
export type Passage = z.infer<typeof Passage>;

/**
 * - `unknown`: it was running when its member went down.
 * - `probably-running`: the same, but the host was up and only its daemon was down.
 * - `stopped`: it stopped shortly before its member went down, as in a clean shutdown.
 * - `dependent`: it uses a pool or network that was unavailable.
 * - `problem`: it had a problem of its own.
 */
export const AffectedInstance = z.object({
  project: z.string(),
  name: z.string(),
  member: z.nullable(z.string()),
  effect: z.enum(['unknown', 'probably-running', 'stopped', 'dependent', 'problem', 'degraded']),
  /** What became of the instance in its member's outage. Omitted if that is unknown. */
  outcome: z.exactOptional(z.enum(['keptRunning', 'restarted', 'healed', 'failed', 'removed'])),
  /** The bounds of the time for which it is known to have been down, within the range. `maxMs` is null without one. */
  downtime: z.exactOptional(z.object({ minMs: z.number(), maxMs: z.nullable(z.number()) })),
});
export type AffectedInstance = z.infer<typeof AffectedInstance>;

/** `toMs` is null while the state lasts. The bars of a lane can overlap. */
export const ReviewBar = z.object({
  state: z.enum(['down', 'degraded', 'unknown']),
  fromMs: z.number(),
  toMs: z.nullable(z.number()),
});
export type ReviewBar = z.infer<typeof ReviewBar>;

export const ReviewLane = z.object({
  subject: ProblemSubject,
  /** Sums up the lane, such as `46 s, offline` or `kept running`. */
  label: z.string(),
  bars: z.array(ReviewBar),
  /**
   * Set if the subject was down: the longest time, such as `46 s` or `at least 2 min`. For an instance with several
   * outages, it also has their total. Null while it is down.
   */
  outage: z.exactOptional(z.nullable(z.string())),
});
export type ReviewLane = z.infer<typeof ReviewLane>;

/** The start or the end of a problem. If `witnessed` is false, it may have been before `atMs`. */
export const ProblemTransition = z.object({
  atMs: z.number(),
  witnessed: z.boolean(),
  /**
   * The time for a link to the dashboard, which shows a start or an end only once it was recorded. For an end in the
   * review of a range, that time is not looked up.
   */
  visibleAtMs: z.number(),
  /** `ok` for a recovery, and null for any other end. */
  level: z.nullable(z.enum(['ok', ...Severity.options])),
  text: z.string(),
  /** The keys of the problems that began or ended. */
  problems: z.array(z.string()),
});
export type ProblemTransition = z.infer<typeof ProblemTransition>;

/** A part of a change's text. It names an `instance`, or is the `difference` that an edit made. */
export const ChangePart = z.object({
  text: z.string(),
  instance: z.exactOptional(InstanceRef),
  difference: z.exactOptional(z.literal(true)),
  /** Set if `text` is shortened: the same with every stored difference. */
  full: z.exactOptional(z.string()),
});
export type ChangePart = z.infer<typeof ChangePart>;

/** A transition, the return of instances, an operator's action or a change. `error` is why the action failed. */
export const ReviewLogEntry = z.extend(ProblemTransition, {
  error: z.exactOptional(z.string()),
  /** Set for a change. Their texts make up `text`. */
  parts: z.exactOptional(z.array(ChangePart)),
  /** Set for a change that was not observed. It was made between this time and `atMs`. */
  afterMs: z.exactOptional(z.number()),
});
export type ReviewLogEntry = z.infer<typeof ReviewLogEntry>;

/** The changes of a range that are not listed. `label` has their count, and `detail` describes them. */
export const OtherChanges = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  label: z.string(),
  detail: z.nullable(z.string()),
});
export type OtherChanges = z.infer<typeof OtherChanges>;

/** `detail` can be empty. */
const IncidentFact = z.object({ value: z.string(), detail: z.string() });
export type IncidentFact = z.infer<typeof IncidentFact>;

/** A fact is null if it is unknown. An open incident has no resolution. */
export const IncidentFacts = z.object({
  trigger: z.nullable(IncidentFact),
  longestOutage: z.nullable(IncidentFact),
  resolution: z.nullable(z.string()),
  /** Whether `resolution` says who ended the incident. */
  resolutionHasActor: z.optional(z.boolean()),
});
export type IncidentFacts = z.infer<typeof IncidentFacts>;

/**
 * The times at which the dashboard shows the cluster before an incident, at its worst and after its recovery. Each is
 * null if the history has no such moment, or does not have it yet.
 */
export const IncidentMoments = z.object({
  beforeAtMs: z.nullable(z.number()),
  duringAtMs: z.nullable(z.number()),
  afterAtMs: z.nullable(z.number()),
});
export type IncidentMoments = z.infer<typeof IncidentMoments>;

export const ReviewResponse = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  opening: z.array(Passage),
  account: z.exactOptional(Account),
  /** Most important first. Counts cover the whole range, however many events it has. */
  summary: z.array(SummaryEntry),
  instances: z.array(AffectedInstance),
  /** The instances that Rollcall could see. Others may have been affected too. */
  instanceAccess: z.enum(['all', 'some-projects', 'none']),
  /** The cluster first, then each member with what it hosts, longest downtime first. */
  lanes: z.array(ReviewLane),
  facts: z.exactOptional(IncidentFacts),
  /** The alert's sentence about the last edit before an instance failed. */
  recentEdit: z.exactOptional(z.string()),
  moments: z.exactOptional(IncidentMoments),
  /** Up to five changes that can have preceded an incident, and the commands before a stop, oldest first. */
  earlierChanges: z.exactOptional(z.array(ReviewLogEntry)),
  otherChanges: z.exactOptional(OtherChanges),
  log: z.exactOptional(z.array(ReviewLogEntry)),
  /** The edits during the incident that `log` omits. */
  otherLaterChanges: z.exactOptional(OtherChanges),
  /** Oldest first. */
  transitions: z.array(ProblemTransition),
  /** Finished operator actions, oldest first. */
  actions: z.array(z.object({ startedAtMs: z.number(), text: z.string(), error: z.nullable(z.string()) })),
});
export type ReviewResponse = z.infer<typeof ReviewResponse>;
