/** The export format. Tables and columns are written in the order in which they are declared here. */
import * as z from 'zod/mini';
import { OCCURRENCE_KINDS } from '../../wire/occurrence.ts';
import { StoredAuditKind, StoredWay } from '../stored/audit.ts';
import { StoredChangeKind } from '../stored/change.ts';
import type { Tables } from './tables.ts';

const whole = z.int();
const text = z.string();
const wholeOrNull = z.nullable(z.int());
const textOrNull = z.nullable(z.string());

export const EXPORTED = {
  recorded: z.strictObject({ cluster: text, first_ms: whole, at_ms: whole }),
  writers: z.strictObject({ cluster: text, run: text, seq: whole, at_ms: whole }),
  kept: z.strictObject({ step_ms: whole, from_ms: whole }),
  entities: z.strictObject({
    id: whole,
    cluster: text,
    kind: text,
    name: text,
    first_ms: whole,
    last_ms: whole,
    gone_ms: wholeOrNull,
  }),
  facts: z.strictObject({ id: whole, entity: whole, from_ms: whole, value: textOrNull }),
  changes: z.strictObject({
    id: whole,
    cluster: text,
    at_ms: whole,
    kind: StoredChangeKind,
    member: textOrNull,
    before: textOrNull,
    after: textOrNull,
    note: textOrNull,
    since_ms: wholeOrNull,
    shown: text,
  }),
  occurrences: z.strictObject({
    id: whole,
    cluster: text,
    at_ms: whole,
    since_ms: wholeOrNull,
    kind: z.enum(OCCURRENCE_KINDS),
    member: textOrNull,
    shown: text,
    body: text,
  }),
  series: z.strictObject({ id: whole, cluster: text, member: text, metric: text }),
  samples: z.strictObject({ id: whole, series: whole, step_ms: whole, from_ms: whole, data: z.base64() }),
  due: z.strictObject({ step_ms: whole, from_ms: whole, series: whole }),
  notes: z.strictObject({ id: whole, cluster: text, created_ms: whole }),
  note_revisions: z.strictObject({
    note: whole,
    revision: whole,
    from_ms: whole,
    to_ms: wholeOrNull,
    text,
    author: textOrNull,
    edited_ms: whole,
    deleted: whole,
  }),
  audit: z.strictObject({
    id: whole,
    at_ms: whole,
    kind: StoredAuditKind,
    name: textOrNull,
    by: StoredWay,
    address: text,
    detail: textOrNull,
  }),
  // Sessions, tokens and alerts are not exported, because they are only valid in one installation.
} satisfies { [Table in Exclude<keyof Tables, 'access_endings' | 'displays' | 'records'>]: z.core.$ZodType };

export type ExportedTable = keyof typeof EXPORTED;
export const isExportedTable = (name: string): name is ExportedTable => Object.hasOwn(EXPORTED, name);

export const Header = z.strictObject({ rollcall: z.literal('history'), format: z.literal(1) });
/** The last line. An export without it is truncated. */
export const Footer = z.strictObject({ rows: whole });
export const Line = z.strictObject({ table: text, row: z.record(z.string(), z.unknown()) });
