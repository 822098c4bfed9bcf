/** Schemas for `/api/alerts` and for webhook payloads. */

import * as z from 'zod/mini';
import { Account } from './account.ts';
import { IncidentSummary } from './incident.ts';
import { InstanceRef } from './instance-problem.ts';
import { Level } from './verdict.ts';

/** An alert for one outage. Its text can contain untrusted names and messages from the cluster. */
export const Alert = z.object({
  id: z.string(),
  /** The key that identifies the cluster in URLs. */
  cluster: z.string(),
  /** The highest severity reached during the outage. */
  level: Level,
  /** Empty if the alert applies to the whole cluster. */
  members: z.array(z.string()),
  /** A description of the cluster's problems at the time of the notification. */
  text: z.string(),
  beganAtMs: z.number(),
  /** Null while the alert is active. */
  endedAtMs: z.nullable(z.number()),
});
export type Alert = z.infer<typeof Alert>;

/**
 * A notification, which is also the webhook payload. `id` stays the same across retries. An `undelivered`
 * notification reports that another channel is failing. `link` is null unless `publicUrl` is configured. For
 * webhooks it opens the dashboard at the time of the message, and for other channels the incident's page.
 */
export const AlertMessage = z.object({
  id: z.string(),
  kind: z.enum([
    'began',
    'ended',
    'undelivered',
    'test',
    'updated',
    'flapping',
    'acknowledged',
    'reminder',
    'maintenance',
  ]),
  atMs: z.number(),
  title: z.string(),
  text: z.string(),
  link: z.nullable(z.string()),
  /** The incident's page. Set only for webhooks. */
  incidentLink: z.exactOptional(z.string()),
  alert: z.nullable(Alert),
  /** The incident after the change. Omitted if `alert` is null, and optional in a stored message. */
  incident: z.exactOptional(IncidentSummary),
  /** Set only for webhooks, together with `incident`. Each of its lists has at most 100 entries. */
  account: z.exactOptional(Account),
  /** Set for the kind `maintenance`. `run` is the run's ID, and `member` is null at the end of the run. */
  maintenance: z.exactOptional(
    z.object({
      cluster: z.string(),
      run: z.string(),
      event: z.enum(['ready', 'paused', 'done', 'aborted']),
      member: z.nullable(z.string()),
    }),
  ),
});
export type AlertMessage = z.infer<typeof AlertMessage>;

export const WEEKDAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const;
export const MAX_WINDOW_MINUTES = 7 * 24 * 60;

/** A window starts on each of `weekdays` at `time` (`HH:MM`) in `timeZone`, an IANA name. */
export const Recurrence = z.object({
  weekdays: z.array(z.enum(WEEKDAYS)),
  time: z.string(),
  durationMinutes: z.number(),
  timeZone: z.string(),
});
export type Recurrence = z.infer<typeof Recurrence>;

/** Suppresses notifications for a cluster or one of its members. A null `cluster` matches all clusters. */
export const Silence = z.object({
  id: z.string(),
  cluster: z.nullable(z.string()),
  member: z.nullable(z.string()),
  /** Limits the silence to one instance, on whichever member it runs. `member` is then null. */
  instance: z.exactOptional(InstanceRef),
  fromMs: z.number(),
  toMs: z.number(),
  repeat: z.exactOptional(Recurrence),
  why: z.string(),
  /** The user who created the silence, or null if anonymous. */
  by: z.nullable(z.string()),
});
export type Silence = z.infer<typeof Silence>;

/** Body of `POST /api/alerts/silences`. It needs either `fromMs` and `toMs`, or `repeat`. */
export const SilenceDraft = z.object({
  cluster: Silence.shape.cluster,
  member: Silence.shape.member,
  instance: Silence.shape.instance,
  fromMs: z.exactOptional(z.number()),
  toMs: z.exactOptional(z.number()),
  repeat: Silence.shape.repeat,
  why: z.string().check(z.maxLength(200)),
});
export type SilenceDraft = z.infer<typeof SilenceDraft>;

/**
 * `waiting` counts the messages that a recipient still lacks. `problem` is the last delivery error, with every address
 * that is deferred or rejected, or else the `warning`, or null.
 */
export const ChannelState = z.object({
  name: z.string(),
  type: z.string(),
  waiting: z.number(),
  problem: z.nullable(z.string()),
  /** Where messages go, without secrets, such as a host name or the recipients. */
  destination: z.exactOptional(z.string()),
  /** The channel misses alerts, because a filter names a member or project that does not exist. */
  warning: z.exactOptional(z.string()),
  lastDeliveredAtMs: z.exactOptional(z.number()),
  /** Unlike `problem`, this remains after the queue has drained. */
  lastError: z.exactOptional(z.object({ atMs: z.number(), message: z.string() })),
});
export type ChannelState = z.infer<typeof ChannelState>;

/** Response to `GET /api/alerts`, newest first. */
export const AlertsResponse = z.object({
  channels: z.array(ChannelState),
  alerts: z.array(Alert),
  silences: z.array(Silence),
});
export type AlertsResponse = z.infer<typeof AlertsResponse>;

/** Response to `POST /api/alerts/test`, with the delivery result for each channel. */
export const AlertTestResponse = z.object({
  channels: z.array(z.object({ name: z.string(), problem: z.nullable(z.string()) })),
});
export type AlertTestResponse = z.infer<typeof AlertTestResponse>;
