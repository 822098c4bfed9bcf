/**
 * Moves the history from SQLite to PostgreSQL while recording continues. The two are compared page by page
 * and only differing pages are copied, so the move can be repeated or resumed.
 */

import { isDeepStrictEqual } from 'node:util';
import { type RawBuilder, type SqlBool, sql } from 'kysely';
import type { PostgresLocation } from '../location/location.ts';
import { readHistory, writeHistory } from '../open.ts';
import { type ExportedTable, TABLE_NAMES } from '../sql/exported.ts';
import { SCHEMA_VERSION } from '../sql/migrations.ts';
import { resetSequences } from '../sql/postgres/format.ts';
import { withoutNul } from '../sql/postgres/postgres.ts';
import { StoreError, attempt } from '../sql/store-error.ts';
import { type Snapshot, type TableRow, readPage } from '../sql/table-pages.ts';
import { PRIMARY_KEYS, type Sql } from '../sql/tables.ts';
import { markUnconverted } from '../sql/unconverted.ts';
import type { StoreResult } from '../store.ts';
import { insertRows, requireEmpty } from './import.ts';

const PAGE_SIZE = 1000;
/**
 * If the first pass takes longer than this, a faster second pass copies the rows recorded in the meantime.
 */
const SECOND_PASS_AFTER_MS = 5000;

/** `rows` is the number of rows that were identical in both databases at `atMs`. */
export type MoveResult = { rows: number; atMs: number };

/** Fails with `conflict` unless the target is empty or contains only an unused copy from an earlier move. */
export const moveHistory = (from: string, to: PostgresLocation, now: () => number): StoreResult<MoveResult> =>
  attempt(() =>
    writeHistory(to, async (copy) => {
      await markCopyStarted(copy);
      let atMs = now();
      let rows = await readHistory(from, (db, format) => copyAll({ db, format }, copy));
      if (now() - atMs > SECOND_PASS_AFTER_MS) {
        atMs = now();
        rows = await readHistory(from, (db, format) => copyAll({ db, format }, copy));
      }
      await resetSequences(copy);
      await sql`update format set copy = 'whole'`.execute(copy);
      return { rows, atMs };
    }),
  );

async function markCopyStarted(copy: Sql): Promise<void> {
  const { rows } = await sql<{ copy: string | null }>`select copy from format`.execute(copy);
  if (rows[0]?.copy === null) await requireEmpty(copy);
  await sql`update format set copy = 'begun'`.execute(copy);
}

async function copyAll(original: Snapshot, copy: Sql): Promise<number> {
  await markUnconverted(copy, original.format);
  let count = 0;
  for (const table of TABLE_NAMES) count += await copyTable(original, copy, table);
  return count;
}

async function copyTable(original: Snapshot, copy: Sql, table: ExportedTable): Promise<number> {
  const keys = PRIMARY_KEYS[table];
  const columns = sql.join(keys.map((name) => sql.ref(name)));
  const valuesOf = (row: TableRow) => sql.join(keys.map((name) => row[name]));
  const target = { db: copy, format: SCHEMA_VERSION };
  let count = 0;
  let after: RawBuilder<SqlBool> = sql`1 = 1`;
  for (;;) {
    const rows = (await readPage(original, table, after, PAGE_SIZE)).map(toPostgresRow);
    const last = rows.length < PAGE_SIZE ? undefined : rows.at(-1);
    const page = last === undefined ? after : sql<SqlBool>`${after} and (${columns}) <= (${valuesOf(last)})`;
    // Read one extra row to detect surplus rows in the copy.
    const isCopied = async () => isDeepStrictEqual(await readPage(target, table, page, PAGE_SIZE + 1), rows);
    if (!(await isCopied())) {
      await copy.transaction().execute(async (trx) => {
        await sql`delete from ${sql.table(table)} where ${page}`.execute(trx);
        await insertRows(trx, table, rows);
      });
      if (!(await isCopied()))
        throw new StoreError('failed', `${table}: the copied rows differ from the original`);
    }
    count += rows.length;
    if (last === undefined) return count;
    after = sql`(${columns}) > (${valuesOf(last)})`;
  }
}

/** PostgreSQL returns a blob as a Buffer, which never equals a plain Uint8Array. */
const toPostgresValue = (value: unknown): unknown =>
  value instanceof Uint8Array ? Buffer.from(value) : withoutNul(value);

const toPostgresRow = (row: TableRow): TableRow =>
  Object.fromEntries(Object.entries(row).map(([name, value]) => [name, toPostgresValue(value)]));
