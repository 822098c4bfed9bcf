/**
 * Rows of `records` that hold past incidents. An open incident is part of the row that `alert-records.ts`
 * defines for its cluster.
 */

import * as z from 'zod/mini';
import { IncidentRow } from '#core/wire/incident.ts';

/** Records whose kind has this prefix are deleted when `atMs` is older than the retention of changes. */
export const HISTORY_RECORD_PREFIX = 'incident/';

export const INCIDENT_KIND = `${HISTORY_RECORD_PREFIX}detail`;
export const ALIAS_KIND = `${HISTORY_RECORD_PREFIX}alias`;
export const IMPACT_KIND = `${HISTORY_RECORD_PREFIX}impact`;
export const summaryKind = (cluster: string): string => `${HISTORY_RECORD_PREFIX}summary/${cluster}`;
export const deliveryKind = (incident: string): string => `${HISTORY_RECORD_PREFIX}delivery/${incident}`;

const text = z.string();
const textOrNull = z.nullable(text);
const numberOrNull = z.nullable(z.number());
const severity = z.enum(['degraded', 'critical', 'unknown']);

export const StoredIncidentSummary = z.object({
  id: text,
  cluster: text,
  title: text,
  pastTitle: z.exactOptional(text),
  severity,
  currentSeverity: z.nullable(severity),
  startedAtMs: z.number(),
  witnessed: z.exactOptional(z.literal(false)),
  startedAfterMs: z.exactOptional(z.number()),
  endedAtMs: numberOrNull,
  endedAfterMs: z.exactOptional(z.number()),
  acknowledgment: z.nullable(z.object({ atMs: z.number(), by: textOrNull, comment: text })),
});
export type StoredIncidentSummary = z.infer<typeof StoredIncidentSummary>;

export const PastIncident = z.extend(StoredIncidentSummary, {
  problems: z.array(
    z.object({
      key: text,
      subject: z.object({
        kind: z.enum(['cluster', 'member', 'pool', 'network', 'instance']),
        name: textOrNull,
        project: z.exactOptional(text),
        member: textOrNull,
      }),
      cause: text,
      severity,
      text,
      startedAtMs: z.number(),
      witnessed: z.boolean(),
      startedAfterMs: z.exactOptional(z.number()),
      endedAtMs: numberOrNull,
      endedAfterMs: z.exactOptional(z.number()),
      pastText: z.exactOptional(text),
      causedBy: z.exactOptional(text),
      silenced: z.exactOptional(z.literal(true)),
      flaps: z.exactOptional(z.number()),
    }),
  ),
  omittedProblems: z.exactOptional(z.number()),
  history: z.array(
    z.object({
      atMs: z.number(),
      kind: z.enum(['opened', 'updated', 'flapping', 'silenced', 'acknowledged', 'resolved']),
      text,
    }),
  ),
});
export type PastIncident = z.infer<typeof PastIncident>;

/** What a resolved incident affected. It is derived from the history, so exports omit it. */
export const StoredImpact = z.object({
  /** That of the rules which derived it. */
  version: z._default(z.number(), 1),
  incident: text,
  endedAtMs: z.number(),
  members: z.array(text),
  instances: z.record(text, z.array(text)),
  titled: z.nullable(z.object({ kind: text, name: text })),
  pastTitle: textOrNull,
  row: z._default(z.nullable(IncidentRow), null),
});
export type StoredImpact = z.infer<typeof StoredImpact>;

/** Redirects the ID of a duplicate incident, which messages may link to, to the incident that was kept. */
export const StoredAlias = z.object({ incident: text });

export const StoredDelivery = z.object({
  messageId: text,
  channel: text,
  atMs: z.number(),
  title: text,
  text,
  state: z.enum(['queued', 'delivered', 'failed']),
  finishedAtMs: numberOrNull,
  error: textOrNull,
  kind: z.exactOptional(text),
  problems: z.exactOptional(z.array(text)),
});
export type StoredDelivery = z.infer<typeof StoredDelivery>;

/** The prefix of summary IDs. It sorts by time, so the primary key serves as the index for paging. */
export const sortableTime = (ms: number): string => String(Math.max(0, Math.round(ms))).padStart(15, '0');

export const summaryId = ({ startedAtMs, id }: StoredIncidentSummary): string =>
  `${sortableTime(startedAtMs)} ${id}`;
