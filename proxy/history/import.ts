/** Imports the output of `export.ts` in a single transaction. */
import { sql } from 'kysely';
import { writeHistory } from './open.ts';
import type { Place } from './place.ts';
import { EXPORTED, type ExportedTable, Footer, Header, Line, isExportedTable } from './sql/exported.ts';
import { continueNumbers } from './sql/postgres-format.ts';
import { slices } from './sql/slices.ts';
import { StoreError, attempt } from './sql/store-error.ts';
import type { Sql } from './sql/tables.ts';
import type { Stored } from './store.ts';

const ROWS = 500;

export type Row = Record<string, unknown>;

/**
 * Fails with `conflict` unless the target is new or empty. Errors in the input include the line number.
 * Returns the number of rows.
 */
export const importHistory = (place: Place, lines: AsyncIterable<string>): Stored<number> =>
  attempt(() =>
    writeHistory(place, (db) =>
      db.transaction().execute(async (trx) => {
        await requireEmpty(trx);
        const count = await importLines(trx, lines);
        if (typeof place !== 'string') await continueNumbers(trx);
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
  let [number, count] = [0, 0];
  let ended = false;
  let waiting: { table: ExportedTable; rows: Row[] } | undefined;
  const flush = async (): Promise<void> => {
    if (waiting !== undefined) await insert(db, waiting.table, waiting.rows, number);
    waiting = undefined;
  };
  for await (const line of lines) {
    number += 1;
    const value = jsonOf(line, number);
    if (number === 1) {
      if (!Header.safeParse(value).success)
        throw wrong(number, 'not a history export, or exported by a newer Rollcall');
      continue;
    }
    if (ended) throw wrong(number, 'unexpected data after the footer');
    const footer = Footer.safeParse(value);
    if (footer.success) {
      if (footer.data.rows !== count)
        throw wrong(number, `expected ${footer.data.rows} rows, found ${count}`);
      ended = true;
      continue;
    }
    const { table, row } = rowOf(value, number);
    if (waiting !== undefined && (waiting.table !== table || waiting.rows.length >= ROWS)) await flush();
    waiting ??= { table, rows: [] };
    waiting.rows.push(row);
    count += 1;
  }
  if (!ended) throw wrong(number + 1, 'unexpected end of file');
  await flush();
  return count;
}

function jsonOf(line: string, number: number): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw wrong(number, 'invalid JSON');
  }
}

function rowOf(value: unknown, number: number): { table: ExportedTable; row: Row } {
  const line = Line.safeParse(value);
  if (!line.success) throw wrong(number, 'not a valid row');
  const { table } = line.data;
  if (!isExportedTable(table)) throw wrong(number, `unknown table "${table}"`);
  const row = EXPORTED[table].safeParse(line.data.row);
  if (row.success) return { table, row: toKept(row.data) };
  const [issue] = row.error.issues;
  throw wrong(number, `${table}: ${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'invalid'}`);
}

const toKept = (row: Row): Row =>
  typeof row['data'] === 'string' ? { ...row, data: Buffer.from(row['data'], 'base64') } : row;

async function insert(db: Sql, table: ExportedTable, rows: readonly Row[], number: number): Promise<void> {
  try {
    await insertRows(db, table, rows);
  } catch (error) {
    if (isConstraint(error))
      throw wrong(number, `${table}: duplicate row on this line or in the ${ROWS} lines before it`);
    throw error;
  }
}

/** All rows must have the same columns. */
export async function insertRows(db: Sql, table: string, rows: readonly Row[]): Promise<void> {
  const columns = Object.keys(rows[0] ?? {});
  const names = sql.join(columns.map((name) => sql.ref(name)));
  for (const part of slices(rows)) {
    const values = part.map((row) => sql`(${sql.join(columns.map((name) => row[name]))})`);
    await sql`insert into ${sql.table(table)} (${names}) values ${sql.join(values)}`.execute(db);
  }
}

/** Detects a constraint violation, such as a duplicate key, in SQLite or PostgreSQL. */
const isConstraint = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && /^(?:SQLITE_CONSTRAINT|23)/.test(String(error.code));

const wrong = (number: number, what: string): StoreError =>
  new StoreError('failed', `line ${number}: ${what}`);
