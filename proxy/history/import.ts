/** Imports the output of `export.ts` in a single transaction. */
import { sql } from 'kysely';
import { writeHistory } from './open.ts';
import type { StoreLocation } from './location.ts';
import {
  EXPORTED,
  type ExportedTable,
  ExportFooter,
  ExportHeader,
  ExportLine,
  isExportedTable,
} from './sql/exported.ts';
import { resetSequences } from './sql/postgres-format.ts';
import { slices } from './sql/slices.ts';
import { StoreError, attempt } from './sql/store-error.ts';
import type { Sql } from './sql/tables.ts';
import type { StoreResult } from './store.ts';

const BATCH_SIZE = 500;

export type TableRow = Record<string, unknown>;

/**
 * Imports the lines and returns the number of rows. Fails with `conflict` unless the target is new or empty.
 * Errors in the input include the line number.
 */
export const importHistory = (location: StoreLocation, lines: AsyncIterable<string>): StoreResult<number> =>
  attempt(() =>
    writeHistory(location, (db) =>
      db.transaction().execute(async (trx) => {
        await requireEmpty(trx);
        const count = await importLines(trx, lines);
        if (typeof location !== 'string') await resetSequences(trx);
        return count;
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

async function importLines(db: Sql, lines: AsyncIterable<string>): Promise<number> {
  let [lineNumber, count] = [0, 0];
  let ended = false;
  let pending: { table: ExportedTable; rows: TableRow[] } | undefined;
  const flush = async (): Promise<void> => {
    if (pending !== undefined) await insert(db, pending.table, pending.rows, lineNumber);
    pending = undefined;
  };
  for await (const line of lines) {
    lineNumber += 1;
    const value = parseJson(line, lineNumber);
    if (lineNumber === 1) {
      if (!ExportHeader.safeParse(value).success)
        throw lineError(lineNumber, 'not a history export, or exported by a newer Rollcall');
      continue;
    }
    if (ended) throw lineError(lineNumber, 'unexpected data after the footer');
    const footer = ExportFooter.safeParse(value);
    if (footer.success) {
      if (footer.data.rows !== count)
        throw lineError(lineNumber, `expected ${footer.data.rows} rows, found ${count}`);
      ended = true;
      continue;
    }
    const { table, row } = parseRow(value, lineNumber);
    if (pending !== undefined && (pending.table !== table || pending.rows.length >= BATCH_SIZE))
      await flush();
    pending ??= { table, rows: [] };
    pending.rows.push(row);
    count += 1;
  }
  if (!ended) throw lineError(lineNumber + 1, 'unexpected end of file');
  await flush();
  return count;
}

function parseJson(line: string, lineNumber: number): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw lineError(lineNumber, 'invalid JSON');
  }
}

function parseRow(value: unknown, lineNumber: number): { table: ExportedTable; row: TableRow } {
  const line = ExportLine.safeParse(value);
  if (!line.success) throw lineError(lineNumber, 'not a valid row');
  const { table } = line.data;
  if (!isExportedTable(table)) throw lineError(lineNumber, `unknown table "${table}"`);
  const row = EXPORTED[table].safeParse(line.data.row);
  if (row.success) return { table, row: decodeRow(row.data) };
  const [issue] = row.error.issues;
  throw lineError(lineNumber, `${table}: ${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'invalid'}`);
}

const decodeRow = (row: TableRow): TableRow =>
  typeof row['data'] === 'string' ? { ...row, data: Buffer.from(row['data'], 'base64') } : row;

async function insert(
  db: Sql,
  table: ExportedTable,
  rows: readonly TableRow[],
  lineNumber: number,
): Promise<void> {
  try {
    await insertRows(db, table, rows);
  } catch (error) {
    if (isConstraintError(error))
      throw lineError(
        lineNumber,
        `${table}: duplicate row on this line or in the ${BATCH_SIZE} lines before it`,
      );
    throw error;
  }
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
  error instanceof Error && 'code' in error && /^(?:SQLITE_CONSTRAINT|23)/.test(String(error.code));

const lineError = (lineNumber: number, problem: string): StoreError =>
  new StoreError('failed', `line ${lineNumber}: ${problem}`);
