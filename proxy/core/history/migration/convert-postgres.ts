/** Converts a PostgreSQL history in one process, while the others wait. */

import { setTimeout as pause } from 'node:timers/promises';
import { sql } from 'kysely';
import type { PostgresLocation } from '../location/location.ts';
import { TABLE_NAMES } from '../sql/exported.ts';
import { CONVERSION_LOCK, prepare } from '../sql/postgres/format.ts';
import { connectPostgres } from '../sql/postgres/postgres.ts';
import type { Sql } from '../sql/tables.ts';
import type { HistoryStore } from '../store.ts';
import { type ConversionOptions, convertOldRows } from './convert.ts';

const LOCK_RETRY_MS = 500;

export async function convertPostgres(
  location: PostgresLocation,
  store: HistoryStore,
  options: ConversionOptions,
): Promise<void> {
  // The lock belongs to the connection, so it ends with the process, and a new connection takes it again.
  await using db = connectPostgres(location, {
    writes: true,
    maxConnections: 1,
    queryTimeoutMs: 0,
    keepIdleConnections: true,
    async prepare(client) {
      await prepare(client, 'keep');
      await client.query("set idle_in_transaction_session_timeout to '1min'");
      const tryLock = `select from pg_try_advisory_lock(${CONVERSION_LOCK}) as locked where locked`;
      while ((await client.query(tryLock)).rowCount === 0) {
        options.log('info', 'waiting for another Rollcall to convert the history');
        await pause(LOCK_RETRY_MS);
      }
    },
  });
  const unusedSpace = "the unused space of PostgreSQL's files";
  const copies = (): string => "PostgreSQL's write-ahead log and older backups and exports";
  await convertOldRows({ db, store, compact: () => compact(db), unusedSpace, copies }, options);
}

/** ANALYZE replaces the sample values in the planner's statistics. Samples are only numbers. */
async function compact(db: Sql): Promise<void> {
  for (const table of TABLE_NAMES.filter((name) => name !== 'samples'))
    await sql`vacuum (full, analyze) ${sql.table(table)}`.execute(db);
  // The replaced values stay in this table's file. PostgreSQL skips it unless the user owns the database.
  await sql`vacuum full pg_catalog.pg_statistic`.execute(db);
}
