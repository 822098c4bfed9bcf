/** The stored state of one cluster's incident tracking. Fields that are added later need defaults. */
import * as z from 'zod/mini';

const Severity = z.enum(['degraded', 'critical', 'unknown']);

const Subject = z.object({
  kind: z.enum(['cluster', 'member', 'pool', 'network', 'instance']),
  name: z.nullable(z.string()),
  project: z.exactOptional(z.string()),
  member: z.nullable(z.string()),
});

const problemFields = {
  key: z.string(),
  subject: Subject,
  cause: z.string(),
  severity: Severity,
  startedAtMs: z.number(),
  witnessed: z.boolean(),
};

const TrackedProblem = z.object({
  ...problemFields,
  /** The two parts of its sentence, such as `node-2` and `is offline`. */
  label: z.string(),
  predicate: z.string(),
  /** The delay counts from this time, because the start can be much earlier. */
  firstSeenMs: z.number(),
  /** False until the problem has lasted for the delay. */
  isOpen: z.boolean(),
  status: z.enum(['present', 'recovering', 'unobserved', 'clear']),
  /** When the problem last appeared, and when it disappeared after that. */
  presentSinceMs: z.number(),
  clearSinceMs: z.nullable(z.number()),
  /** When Rollcall observed the disappearance, which can be later. The delay counts from this time. */
  clearSeenMs: z.nullable(z.number()),
  /** Set if the problem disappeared without a recovery. */
  outcome: z.nullable(z.enum(['removed', 'maintenance', 'unmonitored'])),
  recurrences: z.number(),
  isFlapping: z.boolean(),
  /** Increases with every change that is worth a notification. `change` is the latest one. */
  revision: z.number(),
  change: z.enum(['began', 'escalated', 'flapping', 'settled']),
  /** The last revision for which an alert was raised, or 0. */
  alertedRevision: z.number(),
  notified: z.array(z.object({ channel: z.string(), revision: z.number() })),
  isAcknowledged: z.boolean(),
});
export type TrackedProblem = z.infer<typeof TrackedProblem>;

const OpenAlert = z.object({
  id: z.string(),
  cluster: z.string(),
  level: z.enum(['ok', 'degraded', 'critical', 'unknown']),
  members: z.array(z.string()),
  text: z.string(),
  beganAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  /** The keys of its problems that are still open. */
  keys: z.array(z.string()),
  /** The channels that were notified of this alert. Null for an alert of an older version until it is matched. */
  channels: z.nullable(z.array(z.string())),
  /** The latest end among its problems that have ended. */
  lastEndMs: z.number(),
});
export type OpenAlert = z.infer<typeof OpenAlert>;

const OpenIncident = z.object({
  id: z.string(),
  cluster: z.string(),
  title: z.string(),
  severity: Severity,
  currentSeverity: z.nullable(Severity),
  startedAtMs: z.number(),
  endedAtMs: z.nullable(z.number()),
  acknowledgment: z.nullable(z.object({ atMs: z.number(), by: z.nullable(z.string()), comment: z.string() })),
  problems: z.array(
    z.object({
      ...problemFields,
      text: z.string(),
      endedAtMs: z.nullable(z.number()),
      flaps: z.exactOptional(z.number()),
    }),
  ),
  omittedProblems: z.exactOptional(z.number()),
  history: z.array(
    z.object({
      atMs: z.number(),
      kind: z.enum(['opened', 'updated', 'flapping', 'acknowledged', 'resolved']),
      text: z.string(),
    }),
  ),
});

export const IncidentState = z.object({
  cluster: z.string(),
  /** The display name, for messages that are built without a snapshot. */
  name: z.string(),
  incident: z.nullable(OpenIncident),
  problems: z.array(TrackedProblem),
  /** Problems that ended recently, to detect flapping. */
  recent: z.array(z.object({ key: z.string(), endedAtMs: z.number(), recurrences: z.number() })),
  alerts: z.array(OpenAlert),
  /** The channels that received a `began` message for the open incident. */
  introducedTo: z.array(z.string()),
  /** The number of ended problems that were dropped from the incident's list. */
  droppedProblems: z.number(),
  /** The interval until the next reminder counts from this time. */
  remindFromMs: z.number(),
  /** The IDs of the latest messages about maintenance runs. */
  announced: z.exactOptional(z.array(z.string())),
});
export type IncidentState = z.infer<typeof IncidentState>;
