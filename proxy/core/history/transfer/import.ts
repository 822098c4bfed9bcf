/** Imports the output of `export.ts` in a single transaction. */

import { sql } from 'kysely';
import type { StoreLocation } from '../location/location.ts';
import { writeHistory } from '../open.ts';
import { createRowValidator } from '../sql/check/row-validator.ts';
import {
  EXPORTED,
  type ExportedTable,
  ExportFooter,
  ExportHeader,
  ExportLine,
  decodeRow,
  headerLine,
  isExportedTable,
} from '../sql/exported.ts';
import { SCHEMA_VERSION } from '../sql/migrations.ts';
import { resetSequences } from '../sql/postgres/format.ts';
import { slices } from '../sql/slices.ts';
import { StoreError, attempt, isSqliteError } from '../sql/store-error.ts';
import type { TableRow } from '../sql/table-pages.ts';
import type { Sql } from '../sql/tables.ts';
import { markUnconverted } from '../sql/unconverted.ts';
import type { StoreResult } from '../store.ts';
import { parseJson } from '../stored/read.ts';

const BATCH_SIZE = 500;

export type ImportOptions = {
  /** Stores rows with unreadable content as they are, instead of failing. */
  keepDamaged?: boolean;
};

/** `tokens` counts the tokens and display links that are not revoked. */
export type ImportResult = { rows: number; tokens: number; damaged: number };

type NumberedRow = { lineNumber: number; row: TableRow };

/**
 * Fails with `conflict` unless the target is new or empty. Errors in the input include the line number. Old rows are
 * converted when the store is next opened.
 */
export const importHistory = (
  location: StoreLocation,
  lines: AsyncIterable<string>,
  { keepDamaged = false }: ImportOptions = {},
): StoreResult<ImportResult> =>
  attempt(() =>
    writeHistory(location, (db) =>
      db.transaction().execute(async (trx) => {
        await requireEmpty(trx);
        const result = await importLines(trx, lines, keepDamaged);
        if (typeof location !== 'string') await resetSequences(trx);
        return result;
      }),
    ),
  );

export async function requireEmpty(db: Sql): Promise<void> {
  for (const table of Object.keys(EXPORTED)) {
    const { rows } = await sql`select 1 from ${sql.table(table)} limit 1`.execute(db);
    if (rows.length > 0)
      throw new StoreError('conflict', 'the database already contains history; use an empty database');
  }
}

async function importLines(
  db: Sql,
  lines: AsyncIterable<string>,
  keepDamaged: boolean,
): Promise<ImportResult> {
  const result: ImportResult = { rows: 0, tokens: 0, damaged: 0 };
  const validate = createRowValidator();
  let lineNumber = 0;
  let [started, ended] = [false, false];
  let pending: { table: ExportedTable; rows: NumberedRow[] } | undefined;
  const flush = async (): Promise<void> => {
    if (pending !== undefined) await insert(db, pending.table, pending.rows);
    pending = undefined;
  };
  for await (const line of lines) {
    lineNumber += 1;
    if (line.trim() === '') continue;
    const value = parseJson(line);
    if (!started) {
      const header = ExportHeader.safeParse(value);
      if (!header.success)
        throw lineError(
          lineNumber,
          `not a history export, or exported by a newer Rollcall; the first line must be ${headerLine(SCHEMA_VERSION)}`,
        );
      await markUnconverted(db, header.data.storeFormat);
      started = true;
      continue;
    }
    if (value === undefined) throw lineError(lineNumber, 'invalid JSON');
    if (ended) throw lineError(lineNumber, 'unexpected data after the footer');
    const footer = ExportFooter.safeParse(value);
    if (footer.success) {
      await flush();
      if (footer.data.rows !== result.rows)
        throw lineError(lineNumber, `expected ${footer.data.rows} rows, found ${result.rows}`);
      ended = true;
      continue;
    }
    const { table, row } = parseRow(value, lineNumber);
    const problem = validate(table, row);
    if (problem !== undefined && !keepDamaged)
      throw lineError(
        lineNumber,
        `${table}: ${problem}; correct the row, or import it as it is with --keep-damaged`,
      );
    if (pending !== undefined && (pending.table !== table || pending.rows.length >= BATCH_SIZE))
      await flush();
    pending ??= { table, rows: [] };
    pending.rows.push({ lineNumber, row });
    result.rows += 1;
    if (problem !== undefined) result.damaged += 1;
    if (table === 'displays' && row['revoked_ms'] === null) result.tokens += 1;
  }
  if (!started) throw new StoreError('failed', 'the file is empty; export the history again');
  if (!ended) throw lineError(lineNumber + 1, 'unexpected end of file');
  return result;
}

function parseRow(value: unknown, lineNumber: number): { table: ExportedTable; row: TableRow } {
  const line = ExportLine.safeParse(value);
  if (!line.success) throw lineError(lineNumber, 'not a valid row');
  const { table } = line.data;
  if (!isExportedTable(table)) throw lineError(lineNumber, `unknown table "${table}"`);
  const row = EXPORTED[table].safeParse(line.data.row);
  if (row.success) return { table, row: decodeRow(row.data) };
  const [issue] = row.error.issues;
  throw lineError(lineNumber, [table, ...(issue?.path ?? []), issue?.message ?? 'invalid'].join(': '));
}

/** If the batch violates a constraint, inserts its rows one by one to find the line. */
async function insert(db: Sql, table: ExportedTable, batch: readonly NumberedRow[]): Promise<void> {
  await sql`savepoint batch`.execute(db);
  try {
    await insertRows(
      db,
      table,
      batch.map(({ row }) => row),
    );
  } catch (error) {
    if (!isConstraintError(error)) throw error;
    const [first] = batch;
    if (first !== undefined && batch.length === 1)
      throw lineError(first.lineNumber, `${table}: duplicate row`);
    await sql`rollback to savepoint batch`.execute(db);
    for (const row of batch) await insert(db, table, [row]);
  }
  await sql`release savepoint batch`.execute(db);
}

/** All rows must have the same columns. */
export async function insertRows(db: Sql, table: string, rows: readonly TableRow[]): Promise<void> {
  const columns = Object.keys(rows[0] ?? {});
  const names = sql.join(columns.map((name) => sql.ref(name)));
  for (const part of slices(rows)) {
    const values = part.map((row) => sql`(${sql.join(columns.map((name) => row[name]))})`);
    await sql`insert into ${sql.table(table)} (${names}) values ${sql.join(values)}`.execute(db);
  }
}

/** Detects a constraint violation, such as a duplicate key, in SQLite or PostgreSQL. */
const isConstraintError = (error: unknown): boolean =>
  isSqliteError(error, 'CONSTRAINT') ||
  (error instanceof Error && 'code' in error && String(error.code).startsWith('23'));

const lineError = (lineNumber: number, problem: string): StoreError =>
  new StoreError('failed', `line ${lineNumber}: ${problem}`);
