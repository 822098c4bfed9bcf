/**
 * The PostgreSQL store. Opening never fails: while the database is unreachable, each call tries to reconnect
 * and returns an error. If several proxies share the database, only the lease holder records. See
 * `proxy/core/peers`.
 */

import type { PostgresLocation } from './location/location.ts';
import { convertPostgres } from './migration/convert-postgres.ts';
import type { ConversionOptions } from './migration/convert.ts';
import { prepare } from './sql/postgres/format.ts';
import { requireLease } from './sql/postgres/peers.ts';
import { connectPostgres } from './sql/postgres/postgres.ts';
import { bytesOf, exceeds, usedBytesOf } from './sql/postgres/size.ts';
import { attempt } from './sql/store-error.ts';
import { type SqlStore, createSqlStore } from './sql/store.ts';
import { unconvertedFormat } from './sql/unconverted.ts';
import type { StoreResult } from './store.ts';

/** Pool size for reads and small writes such as notes. */
const POOL_SIZE = 6;
const QUERY_TIMEOUT_MS = 15_000;

/** Until `convert` has succeeded, the caller may use only tokens and the audit log. */
export type PostgresStore = SqlStore & { convert(options: ConversionOptions): StoreResult<void> };

export function openPostgres(location: PostgresLocation, use: 'keep' | 'tokens' = 'keep'): PostgresStore {
  const connect = (maxConnections: number) =>
    connectPostgres(location, {
      writes: true,
      maxConnections,
      queryTimeoutMs: QUERY_TIMEOUT_MS,
      keepIdleConnections: false,
      prepare: (client) => prepare(client, use),
    });
  const db = connect(POOL_SIZE);
  /** Recording uses a separate connection, so that it never waits for reads. */
  const recorder = connect(1);
  /** Batches are queued here, because waiting for a pool connection would time out. */
  let last = Promise.resolve();
  const store = createSqlStore(db, {
    bytes: () => bytesOf(db),
    usedBytes: () => usedBytesOf(db),
    exceeds: (maxBytes) => exceeds(db, maxBytes),
    // There is no need to shrink the database, because PostgreSQL reuses free space.
    shrink: () => false,
    reading: (work) => db.transaction().setAccessMode('read only').execute(work),
    recording({ run }, write) {
      const written = last.then(() => write(recorder, (trx) => requireLease(trx, run)));
      last = written.catch(() => {});
      return written;
    },
    close: () => recorder.destroy(),
  });
  return {
    ...store,
    convert: (options) =>
      attempt(async () => {
        if ((await unconvertedFormat(db)) !== null) await convertPostgres(location, store, options);
      }),
  };
}
