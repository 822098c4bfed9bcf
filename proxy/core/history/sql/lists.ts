import { type RawBuilder, type SqlBool, sql } from 'kysely';
import type * as z from 'zod/mini';
import { isCheck } from '#core/domain/edits/evidence.ts';
import type { ChangeKind, RecordedChange } from '#core/wire/change.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { ListQuery, NewOccurrence, OccurrenceQuery, Page, ParsedRows } from '../store.ts';
import { StoredChange } from '../stored/change.ts';
import { StoredOccurrence } from '../stored/occurrence.ts';
import { type UnreadableRow, lazilyCompiled, parseJson, readRow } from '../stored/read.ts';
import { formatCursor, parseCursor } from './cursor.ts';
import { likePattern, changeSearchText, occurrenceSearchText } from './search-text.ts';
import { slices } from './slices.ts';
import type { Sql } from './tables.ts';

const CompiledOccurrence = lazilyCompiled(StoredOccurrence);

export async function writeChanges(
  db: Sql,
  cluster: string,
  changes: readonly RecordedChange[],
): Promise<void> {
  const rows = changes.map((change) => {
    const { id, atMs, kind, member, before, after, note, sinceMs } = change;
    return {
      id,
      cluster,
      at_ms: atMs,
      kind,
      member,
      before,
      after,
      note,
      since_ms: sinceMs,
      shown: changeSearchText(change),
    };
  });
  for (const values of slices(rows)) await db.insertInto('changes').values(values).execute();
}

export async function writeOccurrences(
  db: Sql,
  cluster: string,
  occurrences: readonly NewOccurrence[],
): Promise<void> {
  const rows = occurrences.map((occurrence) => {
    const { atMs, kind, member, ...body } = occurrence;
    return {
      cluster,
      at_ms: atMs,
      since_ms: occurrence.kind === 'operation' ? occurrence.operation.createdAtMs : null,
      ...(occurrence.kind === 'lifecycle' && isCheck(occurrence.event)
        ? { kind: 'check' as const, shown: '' }
        : { kind, shown: occurrenceSearchText(occurrence) }),
      member,
      body: JSON.stringify(body),
    };
  });
  for (const values of slices(rows)) await db.insertInto('occurrences').values(values).execute();
}

const selectChanges = (db: Sql, query: Parameters<typeof conditions>[0]) =>
  db
    .selectFrom('changes')
    .select(['id', 'at_ms as atMs', 'kind', 'member', 'before', 'after', 'note', 'since_ms as sinceMs'])
    .where((eb) => eb.and(conditions(query)));

export async function listChanges(
  db: Sql,
  query: ListQuery & { kinds?: readonly ChangeKind[] | undefined },
): Promise<Page<RecordedChange> & ParsedRows<RecordedChange>> {
  const rows = await selectChanges(db, query)
    .orderBy('at_ms', 'desc')
    .orderBy('id', 'desc')
    .limit(query.limit + 1)
    .execute();
  const { items, next } = pageOf(rows, query.limit);
  return { ...readRows('change', StoredChange, items), next };
}

/** The sum makes SQLite use the index of the time. Text from a cluster cannot imitate a key, because its quotes are escaped. */
const editRecordsAfter = (id: number | undefined): RawBuilder<SqlBool>[] =>
  id === undefined
    ? [sql`kind <> 'check'`]
    : [sql`id + 0 > ${id} and kind in ('lifecycle', 'check') and body like '%"evidence":{%'`];

export async function listOccurrences(
  db: Sql,
  query: OccurrenceQuery,
): Promise<Page<Occurrence> & ParsedRows<Occurrence>> {
  const rows = await db
    .selectFrom('occurrences')
    .select(['id', 'at_ms', 'kind', 'member', 'body'])
    .where((eb) => eb.and([...conditions(query), ...editRecordsAfter(query.editRecordsAfterId)]))
    .orderBy('at_ms', 'desc')
    .orderBy('id', 'desc')
    .limit(query.limit + 1)
    .execute();
  const { items, next } = pageOf(rows.map(withBody), query.limit);
  return { ...readRows('occurrence', StoredOccurrence, items), next };
}

type Period = Pick<ListQuery, 'cluster' | 'fromMs' | 'toMs'>;
type TimedRows<T> = { items: T[]; unreadable: (UnreadableRow & { atMs: number })[] };

function readTimedRows<T>(
  kind: string,
  schema: z.ZodMiniType<T>,
  rows: readonly { id: number; atMs: number }[],
): TimedRows<T> {
  const { items, unreadable } = readRows(kind, schema, rows);
  const times = new Map(unreadable.length === 0 ? [] : rows.map(({ id, atMs }) => [String(id), atMs]));
  return { items, unreadable: unreadable.map((row) => ({ ...row, atMs: times.get(row.name) ?? 0 })) };
}

/** Returns the time of the period's first change or occurrence, or else its end. */
export async function findFirstRowMs(db: Sql, period: Period): Promise<number> {
  let { toMs } = period;
  for (const table of ['changes', 'occurrences'] as const) {
    const row = await db
      .selectFrom(table)
      .select('at_ms')
      .where((eb) => eb.and(conditions({ ...period, toMs })))
      .orderBy('at_ms')
      .limit(1)
      .executeTakeFirst();
    toMs = row?.at_ms ?? toMs;
  }
  return toMs;
}

/** Oldest first, and with the evidence of edits. Parsing the rows costs more than reading them. */
export const readOccurrencesUnparsed = (db: Sql, period: Period): Promise<OccurrenceRow[]> =>
  db
    .selectFrom('occurrences')
    .select(['id', 'at_ms', 'kind', 'member', 'body'])
    .where((eb) => eb.and(conditions(period)))
    .orderBy('at_ms')
    .orderBy('id')
    .execute();

export const parseOccurrences = (rows: readonly OccurrenceRow[]): TimedRows<Occurrence> =>
  readTimedRows('occurrence', CompiledOccurrence, rows.map(withBody));

/** Oldest first. */
export async function readAllChanges(db: Sql, period: Period): Promise<TimedRows<RecordedChange>> {
  const rows = await selectChanges(db, period).orderBy('at_ms').orderBy('id').execute();
  return readTimedRows('change', StoredChange, rows);
}

/** Limits the search range. `operationsUnderWay` does not find operations that ran longer than this. */
const LONGEST_OPERATION_MS = 24 * 60 * 60 * 1000;

export async function operationsUnderWay(
  db: Sql,
  cluster: string,
  atMs: number,
): Promise<ParsedRows<Occurrence>> {
  const rows = await db
    .selectFrom('occurrences')
    .select(['id', 'at_ms', 'kind', 'member', 'body'])
    .where('cluster', '=', cluster)
    .where('at_ms', '>', atMs)
    .where('at_ms', '<=', atMs + LONGEST_OPERATION_MS)
    .where('since_ms', '<=', atMs)
    .where('kind', '=', 'operation')
    .orderBy('at_ms')
    .orderBy('id')
    .execute();
  return readOccurrenceRows(rows);
}

/** Builds the SQL filters for the `changes` or `occurrences` table. */
export function conditions(
  query: Omit<ListQuery, 'limit'> & { kinds?: readonly string[] | undefined },
): RawBuilder<SqlBool>[] {
  const { cluster, fromMs, toMs, member, kinds, text, cursor } = query;
  const all: RawBuilder<SqlBool>[] = [
    sql`cluster = ${cluster}`,
    sql`at_ms >= ${fromMs}`,
    sql`at_ms < ${toMs}`,
  ];
  if (member !== undefined) all.push(sql`member = ${member}`);
  if (kinds !== undefined) all.push(kinds.length === 0 ? sql`1 = 0` : sql`kind in (${sql.join(kinds)})`);
  if (text !== undefined && text !== '') all.push(sql`shown like ${likePattern(text)} escape '!'`);
  if (cursor !== undefined) {
    const { atMs, id } = parseCursor(cursor);
    all.push(sql`at_ms <= ${atMs}`, sql`(at_ms < ${atMs} or id < ${id})`);
  }
  return all;
}

/** `rows` was fetched with `limit + 1`, so an extra row means that there is another page. */
function pageOf<T extends { atMs: number; id: number }>(rows: T[], limit: number): Page<T> {
  const items = rows.slice(0, limit);
  const last = items.at(-1);
  return { items, next: rows.length > limit && last !== undefined ? formatCursor(last) : null };
}

export type OccurrenceRow = { id: number; at_ms: number; kind: string; member: string | null; body: string };

/** The join takes a check in the form of an event. */
function withBody({ id, at_ms, kind, member, body }: OccurrenceRow): { id: number; atMs: number } {
  const fields = parseJson(body);
  const columns = { id, atMs: at_ms, kind: kind === 'check' ? 'lifecycle' : kind, member };
  return { ...(typeof fields === 'object' && fields), ...columns };
}

export const readOccurrenceRows = (rows: readonly OccurrenceRow[]): ParsedRows<Occurrence> =>
  readRows('occurrence', StoredOccurrence, rows.map(withBody));

function readRows<T>(kind: string, schema: z.ZodMiniType<T>, rows: readonly { id: number }[]): ParsedRows<T> {
  const unreadable: UnreadableRow[] = [];
  const items = rows.flatMap((value) => {
    const item = readRow(schema, { kind, name: String(value.id), value }, unreadable);
    return item === undefined ? [] : [item];
  });
  return { items, unreadable };
}
