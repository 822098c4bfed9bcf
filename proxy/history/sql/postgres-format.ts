/** How a database of PostgreSQL comes to have the tables of `tables.ts`, in a schema of their own, and who may use them. */
import { sql } from 'kysely';
import type { ClientBase } from 'pg';
import { MIGRATIONS, SCHEMA_VERSION } from './migrations.ts';
import { makePeerTables } from './postgres-peers.ts';
import { StoreError } from './store-error.ts';
import type { Sql } from './tables.ts';

/** Advisory locks, which anybody may take by numbers: the first one of ours are the letters "roll". */
const USING = '1919904876, 1';
/** Held by each transaction that writes. */
export const WRITING = '1919904876, 2';

/**
 * What a connection is for. `keep`: Rollcall itself. `peers`: what Rollcalls tell each other, which they go on doing after a newer one has
 * changed the tables of the history. `read`: a command that changes nothing. `replace`: a command that writes all of it, and bears nobody
 * beside it.
 */
export type Use = 'keep' | 'peers' | 'read' | 'replace';

/** A server that has lost sight of us must not go on holding our locks; of one that was frozen another takes the place within seconds. */
const FOR_LOCKS = `
  set idle_in_transaction_session_timeout to '3s';
  set lock_timeout to '8s';
  set tcp_keepalives_idle to 5;
  set tcp_keepalives_interval to 2;
  set tcp_keepalives_count to 3;
`;

/** Makes a new connection ready; brings the tables up to date, or makes them, unless it is only read. */
export async function prepare(client: ClientBase, use: Use): Promise<void> {
  await client.query('set search_path to rollcall');
  if (use !== 'read') {
    await client.query(FOR_LOCKS);
    await claim(client, use);
  }
  const { version, copy } = await formatOf(client);
  if (use === 'peers' && version > SCHEMA_VERSION) return;
  requireKnown(version);
  if (version < SCHEMA_VERSION) {
    if (version === 0 && use === 'read')
      throw new StoreError('not-found', 'there is no history in it yet; start Rollcall');
    if (use === 'read')
      throw new StoreError(
        'cannot-open',
        'the history was made by an older Rollcall: start this one once to bring it up to date',
      );
    await migrate(client);
  }
  if (use === 'replace') return;
  if (copy === 'begun')
    throw new StoreError(
      'busy',
      'a history was being moved here, and not all of it is: run the command again',
    );
  if (use === 'read') return;
  // From now on it is a history of its own, which no other may take the place of.
  if (copy !== null) await client.query('update format set copy = null');
  await makePeerTables(client, WRITING);
}

const madeByNewer = (version: number): StoreError =>
  new StoreError(
    'newer',
    `the history was made by a newer Rollcall (format ${version}; this one knows up to ${SCHEMA_VERSION})`,
  );

/** Begins a transaction that writes. Of several at once one writes, as in SQLite, so that what it has read still holds. */
export const BEGIN = `begin; select pg_advisory_xact_lock(${WRITING}); select version from format`;

/** Throws where a newer Rollcall has changed the tables, as it may have done since the connection was made. */
export function requireKnown(version: number): void {
  if (version > SCHEMA_VERSION) throw madeByNewer(version);
}

async function claim(client: ClientBase, use: Exclude<Use, 'read'>): Promise<void> {
  if (use !== 'replace') {
    const { rows } = await client.query(`select pg_try_advisory_lock_shared(${USING}) as free`);
    if (rows[0]?.free === true) return;
    throw new StoreError('busy', 'a history is being moved or imported into the database');
  }
  try {
    // A Rollcall that is kept out looks in again and again, and is gone at once.
    await client.query(`select pg_advisory_lock(${USING})`);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === LOCK_TIMEOUT)
      throw new StoreError('busy', 'a Rollcall uses the database; stop that one first');
    throw error;
  }
}

/** SQLSTATE: it took longer than `lock_timeout`. */
const LOCK_TIMEOUT = '55P03';

/** `version` 0: there is nothing. `copy`: see `FIRST`. */
async function formatOf(client: ClientBase): Promise<{ version: number; copy: 'begun' | 'whole' | null }> {
  // Not by `to_regclass`, which may not know yet what was made while this transaction waited for its lock.
  const { rows } =
    await client.query(`select from pg_class join pg_namespace on pg_namespace.oid = relnamespace
    where nspname = 'rollcall' and relname = 'format'`);
  if (rows.length === 0) return { version: 0, copy: null };
  const format = await client.query('select version, copy from format');
  return format.rows[0];
}

/**
 * `copy`: the tables hold what was moved from a file, wholly or not, and nothing else was written to them since. SQLite calls our own
 * function for the words of a change that are shown today; here those count that were stored with it.
 */
const FIRST = `
  do $$ begin
    if to_regnamespace('rollcall') is null then create schema rollcall; end if;
  end $$;
  create table format (version integer not null, copy text);
  insert into format values (0, null);
  create function words_of_change(text, text, text, text, text) returns text
    language sql immutable as $$ select '' $$;
`;

async function migrate(client: ClientBase): Promise<void> {
  await client.query(`begin; select pg_advisory_xact_lock(${WRITING})`);
  // Another process may have been faster.
  const { version } = await formatOf(client);
  if (version === 0) {
    await requireUnicode(client);
    await client.query(FIRST);
  }
  for (const step of MIGRATIONS.slice(version)) await client.query(inPostgres(step));
  await client.query('update format set version = $1', [SCHEMA_VERSION]);
  await client.query('commit');
}

async function requireUnicode(client: ClientBase): Promise<void> {
  const { rows } = await client.query('show server_encoding');
  const encoding = String(rows[0]?.server_encoding);
  if (encoding === 'UTF8') return;
  const remedy = "make one with: create database rollcall encoding 'UTF8' template template0";
  throw new StoreError('cannot-open', `the database keeps texts in ${encoding}, not in UTF8; ${remedy}`);
}

/** A step for SQLite in the words of PostgreSQL. Texts are sorted by their bytes, as there. */
const inPostgres = (step: string): string =>
  step
    .replaceAll(
      /\bid INTEGER PRIMARY KEY(?: AUTOINCREMENT)?/g,
      'id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY',
    )
    .replaceAll(/\bINTEGER\b/g, 'BIGINT')
    .replaceAll(/\bTEXT\b/g, 'TEXT COLLATE "C"')
    .replaceAll(/\bBLOB\b/g, 'BYTEA')
    .replaceAll(/\) STRICT(?:, WITHOUT ROWID)?;/g, ');');

/** Rows that came with their numbers leave those that PostgreSQL gives behind: they go on from the highest. */
export async function continueNumbers(db: Sql): Promise<void> {
  for (const table of ['entities', 'facts', 'changes', 'occurrences', 'series', 'samples', 'notes', 'audit'])
    await sql`select setval(pg_get_serial_sequence(${table}, 'id'), coalesce(max(id), 0) + 1, false)
      from ${sql.table(table)}`.execute(db);
}
