/** Opens a SQLite or PostgreSQL history from outside the proxy that records it. */
import { ok } from '../result.ts';
import type { Place, PostgresPlace } from './place.ts';
import { openPostgres } from './postgres.ts';
import { connect, connectToRead } from './sql/connect.ts';
import { connectPostgres } from './sql/postgres.ts';
import { type Use, prepare } from './sql/postgres-format.ts';
import type { Sql } from './sql/tables.ts';
import { openSqlite } from './sqlite.ts';
import type { HistoryStore, Stored } from './store.ts';

export const openStore = async (place: Place): Stored<HistoryStore> =>
  typeof place === 'string' ? openSqlite(place) : ok(openPostgres(place));

/** Runs `work` on a consistent snapshot. Throws if the history is missing or not in the current format. */
export async function readHistory<T>(place: Place, work: (db: Sql) => Promise<T>): Promise<T> {
  if (typeof place !== 'string')
    return usePostgres(place, 'read', (db) => db.transaction().setAccessMode('read only').execute(work));
  const { database, sql } = connectToRead(place);
  try {
    database.exec('BEGIN');
    return await work(sql);
  } finally {
    database.close();
  }
}

export async function writeHistory<T>(place: Place, work: (db: Sql) => Promise<T>): Promise<T> {
  if (typeof place !== 'string') return usePostgres(place, 'replace', work);
  const { database, sql } = connect(place);
  try {
    return await work(sql);
  } finally {
    database.close();
  }
}

/** Uses no query timeout, because the user who runs the command can interrupt it. */
async function usePostgres<T>(place: PostgresPlace, use: Use, work: (db: Sql) => Promise<T>): Promise<T> {
  const db = connectPostgres(place, {
    most: 1,
    withinMs: 0,
    keepsIdle: true,
    prepare: (client) => prepare(client, use),
  });
  try {
    return await work(db);
  } finally {
    await db.destroy();
  }
}
