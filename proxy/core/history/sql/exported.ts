/** The export format. Tables and columns are written in the order in which they are declared here. */

import * as z from 'zod/mini';
import { OCCURRENCE_KINDS } from '#core/wire/occurrence.ts';
import { StoredAuditKind, StoredAuthMethod } from '../stored/audit.ts';
import { StoredChangeKind } from '../stored/change.ts';
import { SCHEMA_VERSION } from './migrations.ts';
import type { Tables } from './tables.ts';

const integer = z.int();
const text = z.string();
const integerOrNull = z.nullable(z.int());
const textOrNull = z.nullable(z.string());

export const EXPORTED = {
  recorded: z.strictObject({ cluster: text, first_ms: integer, at_ms: integer }),
  writers: z.strictObject({ cluster: text, run: text, seq: integer, at_ms: integer }),
  kept: z.strictObject({ step_ms: integer, from_ms: integer }),
  entities: z.strictObject({
    id: integer,
    cluster: text,
    kind: text,
    name: text,
    first_ms: integer,
    last_ms: integer,
    gone_ms: integerOrNull,
  }),
  facts: z.strictObject({ id: integer, entity: integer, from_ms: integer, value: textOrNull }),
  changes: z.strictObject({
    id: integer,
    cluster: text,
    at_ms: integer,
    kind: StoredChangeKind,
    member: textOrNull,
    before: textOrNull,
    after: textOrNull,
    note: textOrNull,
    since_ms: integerOrNull,
    shown: text,
  }),
  occurrences: z.strictObject({
    id: integer,
    cluster: text,
    at_ms: integer,
    since_ms: integerOrNull,
    kind: z.enum([...OCCURRENCE_KINDS, 'check']),
    member: textOrNull,
    shown: text,
    body: text,
  }),
  series: z.strictObject({ id: integer, cluster: text, member: text, metric: text }),
  samples: z.strictObject({
    id: integer,
    series: integer,
    step_ms: integer,
    from_ms: integer,
    data: z.base64(),
  }),
  due: z.strictObject({ step_ms: integer, from_ms: integer, series: integer }),
  notes: z.strictObject({ id: integer, cluster: text, created_ms: integer }),
  note_revisions: z.strictObject({
    note: integer,
    revision: integer,
    from_ms: integer,
    to_ms: integerOrNull,
    text,
    author: textOrNull,
    edited_ms: integer,
    deleted: integer,
  }),
  note_incidents: z.strictObject({ note: integer, incident: text }),
  audit: z.strictObject({
    id: integer,
    at_ms: integer,
    kind: StoredAuditKind,
    name: textOrNull,
    by: StoredAuthMethod,
    address: text,
    detail: textOrNull,
  }),
  access_endings: z.strictObject({
    kind: z.enum(['session', 'everywhere']),
    subject: text,
    at_ms: integer,
    until_ms: integer,
  }),
  displays: z.strictObject({
    id: text,
    name: text,
    clusters: textOrNull,
    token_sha256: text,
    made_ms: integer,
    made_by: textOrNull,
    first_used_ms: integerOrNull,
    last_seen_ms: integerOrNull,
    revoked_ms: integerOrNull,
    role: textOrNull,
    expires_ms: integerOrNull,
  }),
  records: z.strictObject({ kind: text, id: text, at_ms: integer, until_ms: integerOrNull, body: text }),
} satisfies { [Table in keyof Tables]: z.core.$ZodType };

export type ExportedTable = keyof typeof EXPORTED;
export const isExportedTable = (name: string): name is ExportedTable => Object.hasOwn(EXPORTED, name);
export const TABLE_NAMES = Object.keys(EXPORTED).filter(isExportedTable);

type Row = Record<string, unknown>;

export const encodeRow = (row: Row): Row =>
  row['data'] instanceof Uint8Array ? { ...row, data: Buffer.from(row['data']).toString('base64') } : row;

export const decodeRow = (row: Row): Row =>
  typeof row['data'] === 'string' ? { ...row, data: Buffer.from(row['data'], 'base64') } : row;

export const headerLine = (storeFormat: number): string =>
  JSON.stringify({ rollcall: 'history', format: 1, storeFormat });
export const ExportHeader = z.strictObject({
  rollcall: z.literal('history'),
  format: z.literal(1),
  storeFormat: z.optional(integer.check(z.maximum(SCHEMA_VERSION))),
});
/** The last line of an export. If it is missing, the export is truncated. */
export const ExportFooter = z.strictObject({ rows: integer });
export const ExportLine = z.strictObject({ table: text, row: z.record(z.string(), z.unknown()) });
