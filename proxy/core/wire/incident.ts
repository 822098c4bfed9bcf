/** Schemas for `/api/incidents`. Texts can contain untrusted names and messages from the cluster. */

import * as z from 'zod/mini';
import { InstanceRef } from './instance-problem.ts';

export const Severity = z.enum(['degraded', 'critical', 'unknown']);
export type Severity = z.infer<typeof Severity>;

/**
 * What a problem is about. `name` is null for the cluster. `member` is the member itself or the one that hosts
 * the subject, and is null for the cluster and for a shared pool.
 */
export const ProblemSubject = z.object({
  kind: z.enum(['cluster', 'member', 'pool', 'network', 'instance']),
  name: z.nullable(z.string()),
  project: z.exactOptional(z.string()),
  member: z.nullable(z.string()),
});
export type ProblemSubject = z.infer<typeof ProblemSubject>;

/** One subject with one cause. If it recurs after it ended, that is a new problem with the same `key`. */
export const Problem = z.object({
  key: z.string(),
  subject: ProblemSubject,
  /** For example `member-down`, `quorum-lost` or `pool-full`. New values can appear. */
  cause: z.string(),
  /** The highest severity that the problem reached. */
  severity: Severity,
  /** The state without any time or final period, such as `lxd-2 is offline`. */
  text: z.string(),
  /** The same in the past tense. */
  pastText: z.exactOptional(z.string()),
  /** The key of the problem that caused this one. */
  causedBy: z.exactOptional(z.string()),
  /** Set if a silence covers the problem, or did when it ended. */
  silenced: z.exactOptional(z.literal(true)),
  /** The first evidence from any source. If `witnessed` is false, the problem may be older. */
  startedAtMs: z.number(),
  witnessed: z.boolean(),
  /** Set if the start was not observed, but is known to lie between this time and `startedAtMs`. */
  startedAfterMs: z.exactOptional(z.number()),
  endedAtMs: z.nullable(z.number()),
  /** Set if Rollcall did not observe the end, which lies between this time and `endedAtMs`. */
  endedAfterMs: z.exactOptional(z.number()),
  /** How often the problem recurred. Set if its interval includes recoveries, or once it is reported as flapping. */
  flaps: z.exactOptional(z.number()),
});
export type Problem = z.infer<typeof Problem>;

/** `by` is null for an anonymous user. */
export const Acknowledgment = z.object({ atMs: z.number(), by: z.nullable(z.string()), comment: z.string() });
export type Acknowledgment = z.infer<typeof Acknowledgment>;

/** Body of `POST /api/incidents/:id/acknowledge`. */
export const AcknowledgmentDraft = z.object({ comment: z.optional(z.string().check(z.maxLength(500))) });
export type AcknowledgmentDraft = z.infer<typeof AcknowledgmentDraft>;

/** The overlapping problems of one cluster. Its page is `/incidents/ID`. */
/** The silence that ends first. Unless it `coversAll` open problems, the others are notified. */
export const IncidentSilence = z.object({
  by: z.nullable(z.string()),
  toMs: z.number(),
  coversAll: z.boolean(),
});
export type IncidentSilence = z.infer<typeof IncidentSilence>;

export const IncidentSummary = z.object({
  id: z.string(),
  cluster: z.string(),
  /** The current outage, without the cluster's name. For a resolved incident, the worst problem. */
  title: z.string(),
  /** The outage and its duration, for a resolved incident. */
  pastTitle: z.exactOptional(z.string()),
  /** The highest severity that the incident reached. */
  severity: Severity,
  /** The severity of the open problems. Null once the incident is resolved. */
  currentSeverity: z.nullable(Severity),
  startedAtMs: z.number(),
  /** Set if the incident may have begun earlier. */
  witnessed: z.exactOptional(z.literal(false)),
  startedAfterMs: Problem.shape.startedAfterMs,
  endedAtMs: z.nullable(z.number()),
  endedAfterMs: Problem.shape.endedAfterMs,
  acknowledgment: z.nullable(Acknowledgment),
  /** Set while an open problem is silenced. */
  silence: z.exactOptional(IncidentSilence),
});
export type IncidentSummary = z.infer<typeof IncidentSummary>;

/** What a silence covers. Without a member and an instance, it covers the whole cluster. */
export const SilenceScope = z.object({
  member: z.nullable(z.string()),
  instance: z.exactOptional(InstanceRef),
});
export type SilenceScope = z.infer<typeof SilenceScope>;

/** The incident in a live snapshot. */
export const LiveIncident = z.extend(IncidentSummary, {
  /** What must happen before it is resolved. A clause with a `problem` applies only while that problem is open. */
  waitsFor: z.exactOptional(z.array(z.object({ problem: z.nullable(z.string()), clause: z.string() }))),
  /** The keys of the open problems, except for those of instances that follow from another. */
  openProblems: z.exactOptional(z.array(z.string())),
  /** Those of them that are acknowledged. They outlast a cleared acknowledgment. */
  acknowledgedProblems: z.exactOptional(z.array(z.string())),

  /** The last acknowledgment as a sentence, if a new problem has cleared it. */
  clearedAcknowledgment: z.exactOptional(z.string()),
});
export type LiveIncident = z.infer<typeof LiveIncident>;

export const IncidentEntry = z.object({
  atMs: z.number(),
  kind: z.enum(['opened', 'updated', 'flapping', 'silenced', 'acknowledged', 'resolved']),
  text: z.string(),
});
export type IncidentEntry = z.infer<typeof IncidentEntry>;

export const Incident = z.extend(IncidentSummary, {
  /** Both lists are sorted oldest first. */
  problems: z.array(Problem),
  history: z.array(IncidentEntry),
  /** The number of problems that are missing from `problems`, because its size is limited. */
  omittedProblems: z.exactOptional(z.number()),
});
export type Incident = z.infer<typeof Incident>;

/** One notification to one channel. `channel` and `error` are null for users who cannot see the channel. */
export const Delivery = z.object({
  messageId: z.string(),
  channel: z.nullable(z.string()),
  atMs: z.number(),
  title: z.string(),
  text: z.string(),
  state: z.enum(['queued', 'delivered', 'failed']),
  finishedAtMs: z.nullable(z.number()),
  /** For an email that was `delivered`, this names the recipients that do not have it. */
  error: z.nullable(z.string()),
  kind: z.exactOptional(z.string()),
  problems: z.exactOptional(z.array(z.string())),
});
export type Delivery = z.infer<typeof Delivery>;

/** Response to `GET /api/incidents/:id`. */
export const IncidentResponse = z.extend(Incident, { deliveries: z.array(Delivery) });
export type IncidentResponse = z.infer<typeof IncidentResponse>;

/** The cells of the incident list. */
export const IncidentRow = z.object({
  /** What happened, in the past tense and without a length. */
  cause: z.nullable(z.string()),
  /** The first few of the `downCount` instances that were down. */
  down: z.array(z.string()),
  downCount: z.number(),
  /** The largest projects among them. Set only if the instances are too many to name. */
  downByProject: z.exactOptional(z.array(z.object({ project: z.string(), count: z.number() }))),
  /** Counts the instances that were affected in another way. It can be empty. */
  otherInstances: z.string(),
  /** The restore or start that ended the incident. Null if none was recorded. */
  action: z.nullable(z.string()),
});
export type IncidentRow = z.infer<typeof IncidentRow>;

/**
 * `impact` describes the affected instances and members that the title omits. It and `row` are included on request,
 * the latter only if the history still has the incident.
 */
export const ListedIncident = z.extend(IncidentSummary, {
  impact: z.exactOptional(z.string()),
  row: z.exactOptional(IncidentRow),
  /** Set if it includes an outage of the whole cluster, which has the severity `unknown`. */
  unreachable: z.exactOptional(z.literal(true)),
});
export type ListedIncident = z.infer<typeof ListedIncident>;

/**
 * Response to `GET /api/incidents`: open incidents first, then newest first. `next` is the cursor of the next
 * page.
 */
export const IncidentsResponse = z.object({
  items: z.array(ListedIncident),
  next: z.nullable(z.string()),
  /** The number of incidents on this page and all later ones. It is included on request. */
  total: z.exactOptional(z.number()),
});
export type IncidentsResponse = z.infer<typeof IncidentsResponse>;

/** Response to `GET /api/clusters/:cluster/last-incident`. The time is null if no incident has been resolved. */
export const LastIncident = z.object({ endedAtMs: z.nullable(z.number()) });
export type LastIncident = z.infer<typeof LastIncident>;
