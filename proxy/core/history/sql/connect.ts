import { renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import Database from 'better-sqlite3';
import { Kysely, SqliteDialect, type SqliteDatabase, type SqliteStatement } from 'kysely';
import { boundedMap } from '#core/domain/bounded-map.ts';
import { makeDirectory } from '#core/util/ownership.ts';
import { createPrivateFile } from '../location/create-file.ts';
import { openCopy, verifyCopy } from './check/check-file.ts';
import {
  migrate,
  olderVersionOf,
  requireCurrentTokens,
  requireSupported,
  requireReadable,
  versionOf,
} from './migrations.ts';
import { rowSearchText } from './search-text.ts';
import { toStoreFailure } from './store-error.ts';
import type { Sql, Tables } from './tables.ts';

export const MEMORY = ':memory:';

/** How long a write waits for another process, such as an import. */
const BUSY_TIMEOUT_MS = 5000;
const STATEMENT_CACHE_SIZE = 200;
/** The write-ahead log is truncated to this size after a large transaction. */
const MAX_WAL_BYTES = 64 * 1024 * 1024;

export type Connection = { sql: Sql; database: Database.Database };

export type ConnectOptions = {
  /** Applies only to opening the file. Later statements always wait. */
  waitsForLock?: boolean;
  /** Leaves an older format as it is. The caller may then use only tokens and the audit log. */
  keepsFormat?: boolean;
  /** Called before the copy that precedes a migration. It can throw to prevent both. */
  onMigrating?: (message: string) => void;
};

export function connect(
  path: string,
  { waitsForLock = true, keepsFormat = false, onMigrating }: ConnectOptions = {},
): Connection {
  if (path !== MEMORY) {
    makeDirectory(dirname(path));
    createPrivateFile(path);
  }
  const database = new Database(path, { timeout: waitsForLock ? BUSY_TIMEOUT_MS : 0 });
  try {
    requireSupported(database);
    if (keepsFormat && olderVersionOf(database) !== null) {
      requireCurrentTokens(versionOf(database));
      prepare(database);
    } else {
      backUpBeforeMigration(database, path, onMigrating);
      prepare(database);
      migrate(database);
    }
    database.pragma('busy_timeout = 0');
    requireWritable(database);
    database.pragma(`busy_timeout = ${BUSY_TIMEOUT_MS}`);
  } catch (error) {
    database.close();
    throw error;
  }
  return connectionOf(database);
}

/** Writes a page and discards it, because SQLite grants the transaction alone even on a read-only file. */
function tryWrite(database: Database.Database): void {
  database.exec(`BEGIN IMMEDIATE; PRAGMA user_version = ${versionOf(database)}; ROLLBACK`);
}

/**
 * Rejects a read-only file. Later connections would share this one's read-only `-shm` file, even once the disk is
 * writable again. Another writer is no obstacle to reading.
 */
function requireWritable(database: Database.Database): void {
  try {
    tryWrite(database);
  } catch (error) {
    if (toStoreFailure(error).kind !== 'busy') throw error;
  }
}

/** Copies a file in an older format before migrating it, so that the user can downgrade. */
function backUpBeforeMigration(
  database: Database.Database,
  path: string,
  log: ConnectOptions['onMigrating'],
): void {
  const version = olderVersionOf(database);
  if (version === null) return;
  // Fail before the copy, which would otherwise be repeated for as long as a lock prevents the migration.
  tryWrite(database);
  const copy = `${path}.format-${version}`;
  log?.(`copying the history to ${copy}`);
  // A copy from before a downgrade may be the only intact one, so only a verified copy replaces it.
  const unverified = `${copy}.part`;
  try {
    rmSync(unverified, { force: true });
    createPrivateFile(unverified);
    database.prepare('VACUUM INTO ?').run(unverified);
    verifyCopy(database, unverified);
    renameSync(unverified, copy);
  } finally {
    rmSync(unverified, { force: true });
  }
}

/**
 * Opens an existing file read-only, without migrating it. When run as root, SQLite gives the `-wal` and `-shm`
 * files that it creates to the owner of the database.
 */
export function connectToRead(path: string): Connection {
  const database = new Database(path, { readonly: true, fileMustExist: true, timeout: BUSY_TIMEOUT_MS });
  try {
    requireReadable(database);
  } catch (error) {
    database.close();
    throw error;
  }
  return connectionOf(database);
}

export const connectToCopy = (path: string): Connection => connectionOf(openCopy(path));

function connectionOf(database: Database.Database): Connection {
  database.function('words_of_change', { deterministic: true }, rowSearchText);
  return {
    database,
    sql: new Kysely<Tables>({ dialect: new SqliteDialect({ database: forKysely(database) }) }),
  };
}

function prepare(database: Database.Database): void {
  // This setting takes effect only before the first table is created, and it needs the write lock.
  if (versionOf(database) === 0) database.pragma('auto_vacuum = INCREMENTAL');
  database.pragma('journal_mode = WAL');
  // Committed transactions must survive a power failure.
  database.pragma('synchronous = FULL');
  database.pragma(`journal_size_limit = ${MAX_WAL_BYTES}`);
  // A negative size is in kB. The cache is small because SQLite never frees it, whereas the OS caches the
  // same pages and can reclaim them.
  database.pragma('cache_size = -2000');
  database.pragma('temp_store = MEMORY');
}

/**
 * Adapts the database for Kysely and caches prepared statements. Only writers start transactions, so every
 * transaction takes the write lock immediately.
 */
function forKysely(database: Database.Database): SqliteDatabase {
  const prepared = boundedMap<SqliteStatement>(STATEMENT_CACHE_SIZE);
  return {
    close: () => {
      database.close();
    },
    prepare(sql) {
      if (sql === 'begin') return database.prepare('BEGIN IMMEDIATE');
      // SQLite itself has already rolled back after some errors, such as a full disk.
      if (sql === 'rollback' && !database.inTransaction) return database.prepare('SELECT 1 WHERE 0');
      const statement = prepared.get(sql) ?? database.prepare(sql);
      prepared.set(sql, statement);
      return statement;
    },
  };
}
