import { renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { Kysely } from 'kysely';
import { makeDirectory } from '#core/util/ownership.ts';
import { createPrivateFile } from '../location/create-file.ts';
import { BUSY_TIMEOUT_MS, openCopy, verifyCopy } from './check/check-file.ts';
import {
  migrate,
  olderVersionOf,
  requireCurrentTokens,
  requireSupported,
  requireReadable,
  versionOf,
} from './migrations.ts';
import { createSqliteDialect } from './sqlite-dialect.ts';
import { toStoreFailure } from './store-error.ts';
import type { Sql, Tables } from './tables.ts';

export const MEMORY = ':memory:';

/** The write-ahead log is truncated to this size after a large transaction. */
const MAX_WAL_BYTES = 64 * 1024 * 1024;

export type Connection = Disposable & { sql: Sql; database: DatabaseSync };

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
  const database = new DatabaseSync(path, { timeout: waitsForLock ? BUSY_TIMEOUT_MS : 0 });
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
    database.exec('PRAGMA busy_timeout = 0');
    requireWritable(database);
    database.exec(`PRAGMA busy_timeout = ${BUSY_TIMEOUT_MS}`);
  } catch (error) {
    database.close();
    throw error;
  }
  return connectionOf(database);
}

/** Writes a page and discards it, because SQLite grants the transaction alone even on a read-only file. */
function tryWrite(database: DatabaseSync): void {
  database.exec(`BEGIN IMMEDIATE; PRAGMA user_version = ${versionOf(database)}; ROLLBACK`);
}

/**
 * Rejects a read-only file. Later connections would share this one's read-only `-shm` file, even once the disk is
 * writable again. Another writer is no obstacle to reading.
 */
function requireWritable(database: DatabaseSync): void {
  try {
    tryWrite(database);
  } catch (error) {
    if (toStoreFailure(error).kind !== 'busy') throw error;
  }
}

/** Copies a file in an older format before migrating it, so that the user can downgrade. */
function backUpBeforeMigration(
  database: DatabaseSync,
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
  const database = new DatabaseSync(path, { readOnly: true, timeout: BUSY_TIMEOUT_MS });
  try {
    requireReadable(database);
  } catch (error) {
    database.close();
    throw error;
  }
  return connectionOf(database);
}

export const connectToCopy = (path: string): Connection => connectionOf(openCopy(path));

function connectionOf(database: DatabaseSync): Connection {
  return {
    database,
    sql: new Kysely<Tables>({ dialect: createSqliteDialect(database) }),
    [Symbol.dispose]: () => database[Symbol.dispose](),
  };
}

function prepare(database: DatabaseSync): void {
  // This setting takes effect only before the first table is created, and it needs the write lock.
  if (versionOf(database) === 0) database.exec('PRAGMA auto_vacuum = INCREMENTAL');
  database.exec('PRAGMA journal_mode = WAL');
  // Committed transactions must survive a power failure.
  database.exec('PRAGMA synchronous = FULL');
  database.exec(`PRAGMA journal_size_limit = ${MAX_WAL_BYTES}`);
  // A negative size is in kB. The cache is small because SQLite never frees it, whereas the OS caches the
  // same pages and can reclaim them.
  database.exec('PRAGMA cache_size = -2000');
  database.exec('PRAGMA temp_store = MEMORY');
}
