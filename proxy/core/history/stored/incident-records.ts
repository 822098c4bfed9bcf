/**
 * Rows of `records` that hold past incidents. An open incident is part of the row that `alert-records.ts`
 * defines for its cluster.
 */

import * as z from 'zod/mini';
import { Delivery, Incident, IncidentRow, IncidentSummary } from '#core/wire/incident.ts';

/** Records whose kind has this prefix are deleted when `atMs` is older than the retention of changes. */
export const HISTORY_RECORD_PREFIX = 'incident/';

export const INCIDENT_KIND = `${HISTORY_RECORD_PREFIX}detail`;
export const ALIAS_KIND = `${HISTORY_RECORD_PREFIX}alias`;
export const IMPACT_KIND = `${HISTORY_RECORD_PREFIX}impact`;
export const summaryKind = (cluster: string): string => `${HISTORY_RECORD_PREFIX}summary/${cluster}`;
export const deliveryKind = (incident: string): string => `${HISTORY_RECORD_PREFIX}delivery/${incident}`;

const text = z.string();
const textOrNull = z.nullable(text);

export const StoredIncidentSummary = z.omit(IncidentSummary, { silence: true });
export type StoredIncidentSummary = z.infer<typeof StoredIncidentSummary>;

export const PastIncident = z.omit(Incident, { silence: true });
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

export const StoredDelivery = z.extend(Delivery, { channel: text });
export type StoredDelivery = z.infer<typeof StoredDelivery>;

/** The prefix of summary IDs. It sorts by time, so the primary key serves as the index for paging. */
export const sortableTime = (ms: number): string => String(Math.max(0, Math.round(ms))).padStart(15, '0');

export const summaryId = ({ startedAtMs, id }: StoredIncidentSummary): string =>
  `${sortableTime(startedAtMs)} ${id}`;
