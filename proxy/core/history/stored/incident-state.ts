/** The stored state of one cluster's incident tracking. Fields that are added later need defaults. */

import * as z from 'zod/mini';
import { Alert } from '#core/wire/alerts.ts';
import { PastIncident } from './incident-records.ts';
import { ProblemFact } from './problem.ts';

const TrackedProblem = z.object({
  key: z.string(),
  subject: ProblemFact.shape.subject,
  cause: z.string(),
  severity: PastIncident.shape.severity,
  startedAtMs: z.number(),
  witnessed: z.boolean(),
  startedAfterMs: z.exactOptional(z.number()),
  /** Copied from the record, which may be gone when the end is reported. Empty if the kind is unknown. */
  code: z._default(z.string(), ''),
  params: z._default(ProblemFact.shape.params, {}),
  causedBy: ProblemFact.shape.causedBy,
  isNotice: z._default(z.boolean(), false),
  isSilenced: z._default(z.boolean(), false),
  /** Set for a consequence without an alert of its own: the key of the problem whose alerts it shares. */
  follows: z._default(z.nullable(z.string()), null),
  /** The delay counts from this time, because the start can be much earlier. */
  firstSeenMs: z.number(),
  /** False until the problem has lasted for the delay. */
  isOpen: z.boolean(),
  status: z.enum(['present', 'recovering', 'unobserved', 'clear']),
  /** When the problem last appeared, and when it disappeared after that. */
  presentSinceMs: z.number(),
  clearSinceMs: z.nullable(z.number()),
  /** Set if it disappeared unobserved, between this time and `clearSinceMs`. */
  clearAfterMs: z._default(z.nullable(z.number()), null),
  /** When Rollcall observed the disappearance, which can be later. The delay counts from this time. */
  clearSeenMs: z.nullable(z.number()),
  /** Set if the problem disappeared without a recovery. */
  outcome: z.nullable(
    z.enum(['removed', 'maintenance', 'unmonitored', 'dismissed', 'stopped', 'superseded']),
  ),
  recurrences: z.number(),
  isFlapping: z.boolean(),
  /** Increases with every change that is notified at once. */
  revision: z.number(),
  change: z.enum(['began', 'escalated', 'flapping', 'settled']),
  /** The last revision for which an alert was raised, or 0. */
  alertedRevision: z.number(),
  notified: z.array(z.object({ channel: z.string(), revision: z.number() })),
  isAcknowledged: z.boolean(),
});
export type TrackedProblem = z.infer<typeof TrackedProblem>;

const OpenAlert = z.extend(Alert, {
  /** The keys of its problems that are still open. */
  keys: z.array(z.string()),
  endedKeys: z._default(z.array(z.string()), []),
  /** The channels that were notified of this alert. Null for an adopted alert until it is matched. */
  channels: z.nullable(z.array(z.string())),
  /** The latest end among its problems that have ended. */
  lastEndMs: z.number(),
});
export type OpenAlert = z.infer<typeof OpenAlert>;

/** The problem keys and next step IDs that a channel has been notified of. */
const LastSent = z.object({
  channel: z.string(),
  keys: z.array(z.string()),
  steps: z.array(z.string()),
  /** Since when there has been progress that no message has reported. */
  pendingSinceMs: z.nullable(z.number()),
});
export type LastSent = z.infer<typeof LastSent>;

export const IncidentState = z.object({
  cluster: z.string(),
  /** The display name, for messages that are built without a snapshot. */
  name: z.string(),
  incident: z.nullable(PastIncident),
  problems: z.array(TrackedProblem),
  /** The problems of the open incident that have ended, for its account. */
  ended: z._default(z.array(z.extend(TrackedProblem, { endedAtMs: z.number() })), []),
  alerts: z.array(OpenAlert),
  lastSent: z._default(z.array(LastSent), []),
  /** The channels that received a `began` message for the open incident. */
  introducedTo: z.array(z.string()),
  /** The number of ended problems that were dropped from the incident's list. */
  droppedProblems: z.number(),
  /** The interval until the next reminder counts from this time. */
  remindFromMs: z.number(),
  /** The recent outages that an incident has covered, so that their reboots are not reported again. */
  reported: z.exactOptional(z.array(z.string())),
  /** The IDs of the latest messages about maintenance runs. */
  announced: z.exactOptional(z.array(z.string())),
});
export type IncidentState = z.infer<typeof IncidentState>;
