/**
 * Creates and migrates the tables of `tables.ts` in a dedicated PostgreSQL schema, and controls access to
 * them with advisory locks.
 */

import { sql } from 'kysely';
import type { ClientBase } from 'pg';
import { CURRENT_ROWS_FORMAT, MIGRATIONS, SCHEMA_VERSION, requireCurrentTokens } from '../migrations.ts';
import { StoreError } from '../store-error.ts';
import type { Sql } from '../tables.ts';
import { createPeerTables } from './peers.ts';

/** Advisory lock keys are shared by all applications. The first number is "roll" in ASCII. */
const USAGE_LOCK = '1919904876, 1';
export const WRITE_LOCK = '1919904876, 2';
export const CONVERSION_LOCK = '1919904876, 3';

/**
 * The purpose of a connection:
 * - `keep`: the proxy's store.
 * - `peers`: coordination between proxies, which continues after a newer version has migrated the history
 * tables.
 * - `tokens`: a command that uses only tokens and the audit log, possibly while an older version is running.
 * - `read`: a read-only command.
 * - `replace`: a command that rewrites the history and needs exclusive access.
 */
export type ConnectionPurpose = 'keep' | 'peers' | 'tokens' | 'read' | 'replace';

/**
 * These timeouts release the locks of a disconnected or frozen proxy, so that another can take over within
 * seconds.
 */
const LOCK_SETTINGS = `
  set idle_in_transaction_session_timeout to '3s';
  set lock_timeout to '8s';
  set tcp_keepalives_idle to 5;
  set tcp_keepalives_interval to 2;
  set tcp_keepalives_count to 3;
`;

/** Prepares a new connection. `read` changes no table, and `tokens` creates the tables but never migrates them. */
export async function prepare(client: ClientBase, use: ConnectionPurpose): Promise<void> {
  await client.query('set search_path to rollcall');
  if (use !== 'read') {
    await client.query(LOCK_SETTINGS);
    await claim(client, use);
  }
  const { version, copy } = await formatOf(client);
  if (use === 'peers' && version > SCHEMA_VERSION) return;
  requireSupportedVersion(version);
  if (version < SCHEMA_VERSION) {
    if (version === 0 && use === 'read')
      throw new StoreError('not-found', 'the database has no history yet; start Rollcall');
    if (use === 'tokens' && version > 0) requireCurrentTokens(version);
    else if (use !== 'read') await migrate(client);
  }
  if (use === 'replace') return;
  if (copy === 'begun')
    throw new StoreError('busy', 'moving the history to this database did not finish; run the command again');
  if (use === 'read') return;
  // The proxy now uses the copied history, so a later move from SQLite must not overwrite it.
  if (copy !== null) await client.query('update format set copy = null');
  await createPeerTables(client, WRITE_LOCK);
}

const newerFormatError = (version: number): StoreError =>
  new StoreError(
    'newer',
    `the history was created by a newer Rollcall (format ${version}; this version supports up to ${SCHEMA_VERSION})`,
  );

/**
 * Starts a write transaction. The lock allows one writer at a time, as in SQLite, so the data that it reads
 * stays valid.
 */
export const BEGIN = `begin; select pg_advisory_xact_lock(${WRITE_LOCK}); select version from format`;

/** Throws if a newer Rollcall has migrated the schema, which can happen while a connection is open. */
export function requireSupportedVersion(version: number): void {
  if (version > SCHEMA_VERSION) throw newerFormatError(version);
}

async function claim(client: ClientBase, use: Exclude<ConnectionPurpose, 'read'>): Promise<void> {
  if (use !== 'replace') {
    const { rows } = await client.query(`select pg_try_advisory_lock_shared(${USAGE_LOCK}) as free`);
    if (rows[0]?.free === true) return;
    throw new StoreError('busy', 'a history is being moved or imported into the database');
  }
  try {
    // Wait for the lock, because a proxy that is locked out holds it briefly on each reconnection attempt.
    await client.query(`select pg_advisory_lock(${USAGE_LOCK})`);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === LOCK_TIMEOUT)
      throw new StoreError('busy', 'a running Rollcall is using the database; stop it first');
    throw error;
  }
}

/** The SQLSTATE for exceeding `lock_timeout`. */
const LOCK_TIMEOUT = '55P03';

/**
 * Reads the schema version, which is 0 if the schema does not exist. `copy` is the progress of a move from
 * SQLite.
 */
async function formatOf(client: ClientBase): Promise<{ version: number; copy: 'begun' | 'whole' | null }> {
  // Avoids `to_regclass`, which may miss a table created while this transaction waited for its lock.
  const { rows } =
    await client.query(`select from pg_class join pg_namespace on pg_namespace.oid = relnamespace
    where nspname = 'rollcall' and relname = 'format'`);
  if (rows.length === 0) return { version: 0, copy: null };
  const format = await client.query('select version, copy from format');
  return format.rows[0];
}

/** The `copy` column is set while the tables contain only a partial or complete copy of a SQLite file. */
const INITIAL_SCHEMA = `
  do $$ begin
    if to_regnamespace('rollcall') is null then create schema rollcall; end if;
  end $$;
  create table format (version integer not null, copy text);
  insert into format values (0, null);
`;

async function migrate(client: ClientBase): Promise<void> {
  await client.query(`begin; select pg_advisory_xact_lock(${WRITE_LOCK})`);
  // Another process may have migrated already.
  const { version } = await formatOf(client);
  if (version === 0) {
    await requireUnicode(client);
    await client.query(INITIAL_SCHEMA);
  }
  for (const step of MIGRATIONS.slice(version)) await client.query(toPostgres(step));
  if (version > 0 && version < CURRENT_ROWS_FORMAT)
    await client.query('insert into unconverted values ($1)', [version]);
  await client.query('update format set version = $1', [SCHEMA_VERSION]);
  await client.query('commit');
}

async function requireUnicode(client: ClientBase): Promise<void> {
  const { rows } = await client.query('show server_encoding');
  const encoding = String(rows[0]?.server_encoding);
  if (encoding === 'UTF8') return;
  const remedy = "create a new one with: create database rollcall encoding 'UTF8' template template0";
  throw new StoreError('cannot-open', `the database encoding is ${encoding}, not UTF8; ${remedy}`);
}

/** Translates a SQLite migration to PostgreSQL. Text is sorted bytewise, as in SQLite. */
const toPostgres = (step: string): string =>
  step
    .replaceAll(
      /\bid INTEGER PRIMARY KEY(?: AUTOINCREMENT)?/g,
      'id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY',
    )
    .replaceAll(/\bINTEGER\b/g, 'BIGINT')
    .replaceAll(/\bTEXT\b/g, 'TEXT COLLATE "C"')
    .replaceAll(/\bBLOB\b/g, 'BYTEA')
    .replaceAll(/\) STRICT(?:, WITHOUT ROWID)?;/g, ');');

/**
 * Inserting rows with explicit IDs does not advance the sequences, so restart each one after the highest ID.
 */
export async function resetSequences(db: Sql): Promise<void> {
  for (const table of ['entities', 'facts', 'changes', 'occurrences', 'series', 'samples', 'notes', 'audit'])
    await sql`select setval(pg_get_serial_sequence(${table}, 'id'), coalesce(max(id), 0) + 1, false)
      from ${sql.table(table)}`.execute(db);
}
