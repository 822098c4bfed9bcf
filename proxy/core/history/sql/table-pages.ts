/** Reads whole tables in the shape of the current format, also from a store that has not been migrated. */

import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { EXPORTED } from './exported.ts';
import { PRIMARY_KEYS, type Sql, type Tables } from './tables.ts';

export type TableRow = Record<string, unknown>;

/** A read-only snapshot and its store format. */
export type Snapshot = { db: Sql; format: number };

const PAGE_SIZE = 1000;

/** The format that added a table or column. Extend it with each migration. */
const ADDED_IN: Readonly<Record<string, number>> = {
  records: 4,
  'displays.role': 4,
  'displays.expires_ms': 4,
  note_incidents: 11,
};

/** Returns rows in key order. A table that the format lacks is empty, and a column that it lacks is null. */
export async function readPage(
  { db, format }: Snapshot,
  table: keyof Tables,
  where: RawBuilder<SqlBool>,
  limit: number,
): Promise<TableRow[]> {
  const exists = (name: string): boolean => (ADDED_IN[name] ?? 0) <= format;
  if (!exists(table)) return [];
  const columns = Object.keys(EXPORTED[table].shape).map((name) =>
    exists(`${table}.${name}`) ? sql.ref(name) : sql`null as ${sql.ref(name)}`,
  );
  const { rows } = await sql<TableRow>`
    select ${sql.join(columns)} from ${sql.table(table)} where ${where} order by ${keyOf(table)} limit ${limit}
  `.execute(db);
  return rows;
}

export async function* readPages(
  snapshot: Snapshot,
  table: keyof Tables,
  filter: RawBuilder<SqlBool> = sql`1 = 1`,
): AsyncGenerator<TableRow[]> {
  let where = filter;
  for (;;) {
    const rows = await readPage(snapshot, table, where, PAGE_SIZE);
    const last = rows.at(-1);
    if (last === undefined) return;
    yield rows;
    where = sql`${filter} and (${keyOf(table)}) > (${sql.join(PRIMARY_KEYS[table].map((name) => last[name]))})`;
  }
}

const keyOf = (table: keyof Tables) => sql.join(PRIMARY_KEYS[table].map((name) => sql.ref(name)));
