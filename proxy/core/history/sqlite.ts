/**
 * The SQLite store, running in the calling thread. Used by commands and tests. The proxy runs it in a worker
 * thread.
 */

import { bytesOnDisk } from './location/location.ts';
import { convertOldRows } from './migration/convert.ts';
import { type Connection, type ConnectOptions, MEMORY, connect } from './sql/connect.ts';
import { usedFileBytes } from './sql/size.ts';
import { attempt } from './sql/store-error.ts';
import { createSqlStore, type SqlStore, type StoreBackend } from './sql/store.ts';
import type { StoreResult } from './store.ts';

/** Creates the file and its directory if necessary. `:memory:` opens an in-memory database. */
export const openSqlite = (path: string, options?: ConnectOptions): StoreResult<SqlStore> =>
  attempt(async () => {
    const connection = connect(path, options);
    const store = createSqlStore(connection.sql, createBackend(connection, path));
    await convertOldRows(connection.sql, store);
    return store;
  });

const SHRINK_PAGES = 500;
/** Free pages are soon reused, so a file within the limit is shrunk only if more than this fraction is free. */
const MAX_FREE_FRACTION = 0.25;

function createBackend({ database, sql }: Connection, path: string): StoreBackend {
  const readPragma = (pragma: string): number => Number(database.pragma(pragma, { simple: true }));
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
      database.pragma(`incremental_vacuum(${SHRINK_PAGES})`);
      return pages() < before;
    },
    reading: (work) => sql.connection().execute(work),
    recording: (_batch, write) => write(sql),
    close: () => {
      database.close();
    },
  };
}
