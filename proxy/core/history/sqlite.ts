/**
 * The SQLite store, running in the calling thread. Used by commands and tests. The proxy runs it in a worker
 * thread.
 */

import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { bytesOnDisk } from './location/location.ts';
import {
  type ConversionOptions,
  WITHOUT_CONFIGURATION,
  convertOldRows,
  rememberFailure,
  requireRetryDue,
} from './migration/convert.ts';
import { type Connection, type ConnectOptions, MEMORY, connect } from './sql/connect.ts';
import { SCHEMA_VERSION } from './sql/migrations.ts';
import { usedFileBytes } from './sql/size.ts';
import { StoreError, attempt, toStoreFailure } from './sql/store-error.ts';
import { createSqlStore, type SqlStore, type StoreBackend } from './sql/store.ts';
import type { StoreResult } from './store.ts';

/** With a null `conversion`, an older format stays as it is, and the caller may use only tokens and the audit log. */
export type OpenOptions = Pick<ConnectOptions, 'waitsForLock'> & { conversion?: ConversionOptions | null };

/** Creates the file and its directory if necessary. `:memory:` opens an in-memory database. */
export const openSqlite = (
  path: string,
  { conversion = WITHOUT_CONFIGURATION, ...options }: OpenOptions = {},
): StoreResult<SqlStore> =>
  attempt(async () => {
    const connection =
      conversion === null
        ? connect(path, { ...options, keepsFormat: true })
        : connectAndMigrate(path, options, conversion);
    const store = createSqlStore(connection.sql, createBackend(connection, path));
    const target = {
      db: connection.sql,
      store,
      compact: () => compact(connection, path),
      unusedSpace: `the unused space of ${path}, which \`history backup\` also copies`,
      copies() {
        const names = Array.from({ length: SCHEMA_VERSION }, (_, format) => `${path}.format-${format}`);
        return [...names.filter((name) => existsSync(name)), 'older backups and exports'].join(' and ');
      },
    };
    try {
      if (conversion !== null) await convertOldRows(target, conversion);
    } catch (error) {
      await store.close();
      throw error;
    }
    return store;
  });

function connectAndMigrate(path: string, options: ConnectOptions, conversion: ConversionOptions): Connection {
  let hasStartedCopy = false;
  const onMigrating = (message: string): void => {
    requireRetryDue(conversion);
    hasStartedCopy = true;
    conversion.log('info', message);
  };
  try {
    return connect(path, { ...options, onMigrating });
  } catch (error) {
    // A damaged file is tried again as soon as it has been replaced (`worker/store-handle.ts`).
    if (hasStartedCopy && toStoreFailure(error).kind !== 'corrupt') rememberFailure(conversion, error);
    throw error;
  }
}

function compact({ database }: Connection, path: string): void {
  // VACUUM makes a temporary copy, which may not fit into memory or /tmp.
  database.exec('PRAGMA temp_store = FILE');
  database.exec(`PRAGMA temp_store_directory = '${dirname(path).replaceAll("'", "''")}'`);
  try {
    database.exec('VACUUM');
  } catch (error) {
    // The abandoned copy in the write-ahead log would keep the disk full.
    database.exec('PRAGMA wal_checkpoint(TRUNCATE)');
    throw error;
  } finally {
    database.exec("PRAGMA temp_store_directory = ''");
    database.exec('PRAGMA temp_store = MEMORY');
  }
  if (database.prepare('PRAGMA wal_checkpoint(TRUNCATE)').get()?.['busy'] !== 0)
    throw new StoreError('busy', 'another program is reading the history');
}

const SHRINK_PAGES = 500;
/** Free pages are soon reused, so a file within the limit is shrunk only if more than this fraction is free. */
const MAX_FREE_FRACTION = 0.25;

function createBackend({ database, sql }: Connection, path: string): StoreBackend {
  const readPragma = (pragma: string): number => Number(database.prepare(`PRAGMA ${pragma}`).get()?.[pragma]);
  const free = (): number => readPragma('freelist_count');
  const pages = (): number => readPragma('page_count');
  const worthShrinking = (): boolean => free() > Math.max(SHRINK_PAGES, MAX_FREE_FRACTION * pages());
  return {
    bytes: () => (path === MEMORY ? pages() * readPragma('page_size') : bytesOnDisk(path)),
    usedBytes: () => usedFileBytes(sql),
    exceeds: async (maxBytes) => (await usedFileBytes(sql)) > maxBytes,
    shrink(maxBytes) {
      const before = pages();
      if (!worthShrinking() && before * readPragma('page_size') <= maxBytes) return false;
      database.exec(`PRAGMA incremental_vacuum(${SHRINK_PAGES})`);
      return pages() < before;
    },
    reading: (work) => sql.connection().execute(work),
    recording: (_batch, write) => write(sql),
    // `database.close()` would throw the second time.
    close: () => database[Symbol.dispose](),
  };
}
