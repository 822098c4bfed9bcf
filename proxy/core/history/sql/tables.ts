/**
 * Row types. Columns are limited to integers, text and bytes, which all SQL databases store alike. Times are
 * Unix milliseconds.
 */

import type { Generated, Kysely } from 'kysely';
import type { StoredAuditKind, StoredAuthMethod } from '../stored/audit.ts';
import type { StoredChange } from '../stored/change.ts';
import type { StoredOccurrence } from '../stored/occurrence.ts';

type Recorded = { cluster: string; first_ms: number; at_ms: number };

/** The last batch that each run of a proxy wrote, used to detect duplicate batches. */
type Writers = { cluster: string; run: string; seq: number; at_ms: number };

/**
 * The objects that history records describe, such as members and instances. `first_ms` and `last_ms` are the
 * times of the first and last record. `gone_ms` equals `last_ms` if the last record marks a deletion.
 */
type Entities = {
  id: Generated<number>;
  cluster: string;
  kind: string;
  name: string;
  first_ms: number;
  last_ms: number;
  gone_ms: number | null;
};

/** One history record. `value` is JSON, or null if the entity was deleted at `from_ms`. */
type Facts = { id: Generated<number>; entity: number; from_ms: number; value: string | null };

/** `shown` is the lowercase text that searches match. */
type Changes = {
  id: number;
  cluster: string;
  at_ms: number;
  kind: StoredChange['kind'];
  member: string | null;
  before: string | null;
  after: string | null;
  note: string | null;
  since_ms: number | null;
  shown: string;
};

/**
 * `since_ms` is the start time of an operation. `body` is JSON with the fields specific to the kind. A `check` is
 * evidence for the join of edits, which no list includes.
 */
type Occurrences = {
  id: Generated<number>;
  cluster: string;
  at_ms: number;
  since_ms: number | null;
  kind: StoredOccurrence['kind'] | 'check';
  member: string | null;
  shown: string;
  body: string;
};

type Series = { id: Generated<number>; cluster: string; member: string; metric: string };

/**
 * One row stores a chunk, which is a fixed time span of one metric series. See `tiers.ts` for the spans and
 * `packing.ts` for the format of `data`.
 */
type Samples = { id: Generated<number>; series: number; step_ms: number; from_ms: number; data: Uint8Array };

/** Chunks of the `step_ms` tier that must be rolled up from the finer tier. */
type Due = { step_ms: number; from_ms: number; series: number };

/** The retention cutoff of each sample tier. A tier without a row has not had any samples deleted. */
type TierCutoffRow = { step_ms: number; from_ms: number };

/**
 * `data` is a compressed `UsageSummary` or `ActivitySummary`. While that is being computed, `builder` is set and `data`
 * is empty.
 */
type Summaries = {
  id: Generated<number>;
  cluster: string;
  kind: string;
  from_ms: number;
  to_ms: number;
  step_ms: number;
  builder: string | null;
  data: Uint8Array;
};

type Notes = { id: Generated<number>; cluster: string; created_ms: number };

/** `deleted` is 0 or 1. */
type NoteRevisions = {
  note: number;
  revision: number;
  from_ms: number;
  to_ms: number | null;
  text: string;
  author: string | null;
  edited_ms: number;
  deleted: number;
};

type Audit = {
  id: Generated<number>;
  at_ms: number;
  kind: StoredAuditKind;
  name: string | null;
  by: StoredAuthMethod;
  address: string;
  detail: string | null;
};

type AccessEndings = { kind: 'session' | 'everywhere'; subject: string; at_ms: number; until_ms: number };

/**
 * Display links and API tokens, which differ in that a display link has a null `role`. Only the hex digest of
 * the token is stored. `clusters` is a JSON array of cluster keys, or null for all clusters.
 */
type Displays = {
  id: string;
  name: string;
  clusters: string | null;
  token_sha256: string;
  made_ms: number;
  made_by: string | null;
  first_used_ms: number | null;
  last_seen_ms: number | null;
  revoked_ms: number | null;
  role: 'viewer' | 'operator' | null;
  expires_ms: number | null;
};

/** Generic records, such as alert state. `until_ms` is the expiry time and `body` is JSON. */
type Records = { kind: string; id: string; at_ms: number; until_ms: number | null; body: string };

export type Tables = {
  recorded: Recorded;
  writers: Writers;
  entities: Entities;
  facts: Facts;
  changes: Changes;
  occurrences: Occurrences;
  series: Series;
  samples: Samples;
  due: Due;
  kept: TierCutoffRow;
  notes: Notes;
  note_revisions: NoteRevisions;
  note_incidents: { note: number; incident: string };
  audit: Audit;
  access_endings: AccessEndings;
  displays: Displays;
  records: Records;
};

/** Exports, moves and checks omit the summaries, which are derived from the other tables. */
export type Sql = Kysely<Tables & { summaries: Summaries }>;

/** The primary key of each table. Sorting by it gives the same order in every database. */
export const PRIMARY_KEYS: Record<keyof Tables, readonly string[]> = {
  recorded: ['cluster'],
  writers: ['cluster', 'run'],
  kept: ['step_ms'],
  entities: ['id'],
  facts: ['id'],
  changes: ['id'],
  occurrences: ['id'],
  series: ['id'],
  samples: ['id'],
  due: ['step_ms', 'from_ms', 'series'],
  notes: ['id'],
  note_revisions: ['note', 'revision'],
  note_incidents: ['note'],
  audit: ['id'],
  access_endings: ['kind', 'subject'],
  displays: ['id'],
  records: ['kind', 'id'],
};
