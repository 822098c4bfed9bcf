/** Opens a SQLite or PostgreSQL history for CLI commands, which run outside the proxy that records it. */

import { sql as query } from 'kysely';
import { ok } from '../util/result.ts';
import type { StoreLocation, PostgresLocation } from './location/location.ts';
import { WITHOUT_CONFIGURATION } from './migration/convert.ts';
import { openPostgres } from './postgres.ts';
import { connect, connectToRead } from './sql/connect.ts';
import { versionOf } from './sql/migrations.ts';
import { type ConnectionPurpose, prepare } from './sql/postgres/format.ts';
import { connectPostgres } from './sql/postgres/postgres.ts';
import type { Sql } from './sql/tables.ts';
import { formatOfRows } from './sql/unconverted.ts';
import { type OpenOptions, openSqlite } from './sqlite.ts';
import type { HistoryStore, StoreResult } from './store.ts';

/** With a null `conversion`, nothing is migrated, because an older Rollcall may still be using the store. */
export async function openStore(
  location: StoreLocation,
  conversion: OpenOptions['conversion'] = WITHOUT_CONFIGURATION,
): StoreResult<HistoryStore> {
  if (typeof location === 'string') return openSqlite(location, { conversion });
  if (conversion === null) return ok(openPostgres(location, 'tokens'));
  const store = openPostgres(location);
  const converted = await store.convert(conversion);
  if (converted.ok) return ok(store);
  await store.close();
  return converted;
}

/**
 * Runs `work` on a consistent snapshot. An older store is not migrated, so `work` receives its format. Throws
 * if the history is missing or in a newer format.
 */
export async function readHistory<T>(
  location: StoreLocation,
  work: (db: Sql, format: number) => Promise<T>,
): Promise<T> {
  if (typeof location !== 'string')
    return usePostgres(location, 'read', (db) =>
      db
        .transaction()
        .setAccessMode('read only')
        .execute(async (trx) => {
          const { rows } = await query<{ version: number }>`select version from format`.execute(trx);
          return work(trx, await formatOfRows(trx, rows[0]?.version ?? 0));
        }),
    );
  using connection = connectToRead(location);
  const { database, sql } = connection;
  database.exec('BEGIN');
  return await work(sql, await formatOfRows(sql, versionOf(database)));
}

export async function writeHistory<T>(location: StoreLocation, work: (db: Sql) => Promise<T>): Promise<T> {
  if (typeof location !== 'string') return usePostgres(location, 'replace', work);
  using connection = connect(location);
  return await work(connection.sql);
}

/** Uses no query timeout, because the user who runs the command can interrupt it. */
async function usePostgres<T>(
  location: PostgresLocation,
  use: ConnectionPurpose,
  work: (db: Sql) => Promise<T>,
): Promise<T> {
  await using db = connectPostgres(location, {
    writes: use !== 'read',
    maxConnections: 1,
    queryTimeoutMs: 0,
    keepIdleConnections: true,
    prepare: (client) => prepare(client, use),
  });
  return await work(db);
}
