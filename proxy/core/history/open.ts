/** Opens a SQLite or PostgreSQL history for CLI commands, which run outside the proxy that records it. */

import { sql as query } from 'kysely';
import { ok } from '../util/result.ts';
import type { StoreLocation, PostgresLocation } from './location/location.ts';
import { openPostgres } from './postgres.ts';
import { connect, connectToRead } from './sql/connect.ts';
import { versionOf } from './sql/migrations.ts';
import { type ConnectionPurpose, prepare } from './sql/postgres/format.ts';
import { connectPostgres } from './sql/postgres/postgres.ts';
import type { Sql } from './sql/tables.ts';
import { openSqlite } from './sqlite.ts';
import type { HistoryStore, StoreResult } from './store.ts';

export const openStore = async (location: StoreLocation): StoreResult<HistoryStore> =>
  typeof location === 'string' ? openSqlite(location) : ok(openPostgres(location));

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
          return work(trx, rows[0]?.version ?? 0);
        }),
    );
  const { database, sql } = connectToRead(location);
  try {
    database.exec('BEGIN');
    return await work(sql, versionOf(database));
  } finally {
    database.close();
  }
}

export async function writeHistory<T>(location: StoreLocation, work: (db: Sql) => Promise<T>): Promise<T> {
  if (typeof location !== 'string') return usePostgres(location, 'replace', work);
  const { database, sql } = connect(location);
  try {
    return await work(sql);
  } finally {
    database.close();
  }
}

/** Uses no query timeout, because the user who runs the command can interrupt it. */
async function usePostgres<T>(
  location: PostgresLocation,
  use: ConnectionPurpose,
  work: (db: Sql) => Promise<T>,
): Promise<T> {
  const db = connectPostgres(location, {
    writes: use !== 'read',
    maxConnections: 1,
    queryTimeoutMs: 0,
    keepIdleConnections: true,
    prepare: (client) => prepare(client, use),
  });
  try {
    return await work(db);
  } finally {
    await db.destroy();
  }
}
