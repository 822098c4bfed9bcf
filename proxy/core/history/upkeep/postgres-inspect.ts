/**
 * Checks of a database that may belong to another program. They create nothing and change no session setting,
 * because a pooler would pass that setting on to the other program.
 */

import type { Client } from 'pg';
import type { PostgresLocation, PostgresServer } from '../location/location.ts';
import { connectClient } from '../sql/postgres/connect.ts';
import { attempt } from '../sql/store-error.ts';
import { PRIMARY_KEYS } from '../sql/tables.ts';
import type { StoreResult } from '../store.ts';
import { backendOf, sharesSessions } from './postgres-pooling.ts';

const QUERY_TIMEOUT_MS = 5000;

export const POOLING_PROBLEM =
  'the database is behind a pooler in transaction or statement mode, such as PgBouncer: notifications between Rollcall processes are lost, locks do not protect the history, and queries can fail';
export const POOLING_REMEDY = 'set pool_mode = session for this database, or connect to PostgreSQL directly';

/** Connects as the proxy does, so it fails if no server accepts writes. */
export const inspectConnection = (
  location: PostgresLocation,
): StoreResult<{ server: PostgresServer; sharesSessions: boolean }> =>
  attempt(() =>
    withClient(location, true, (first, server) =>
      withClient({ ...location, servers: [server] }, true, async (second) => ({
        server,
        sharesSessions: await sharesSessions(
          () => backendOf(first),
          () => backendOf(second),
        ),
      })),
    ),
  );

/** `partial` is an interrupted `history move`. Tables without rows count as `empty`. */
export const inspectContents = (location: PostgresLocation): StoreResult<'empty' | 'partial' | 'history'> =>
  attempt(() =>
    withClient(location, false, async (client) => {
      const { rows } = await client.query<{ relname: string }>(
        `select relname from pg_class join pg_namespace on pg_namespace.oid = relnamespace where nspname = 'rollcall'`,
      );
      const existing = new Set(rows.map(({ relname }) => relname));
      if (!existing.has('format')) return 'empty';
      const format = await client.query<{ copy: string | null }>('select copy from rollcall.format');
      const copy = format.rows[0]?.copy ?? null;
      if (copy !== null) return copy === 'begun' ? 'partial' : 'history';
      for (const table of Object.keys(PRIMARY_KEYS).filter((name) => existing.has(name)))
        if ((await client.query(`select from rollcall.${table} limit 1`)).rows.length > 0) return 'history';
      return 'empty';
    }),
  );

async function withClient<T>(
  location: PostgresLocation,
  writes: boolean,
  work: (client: Client, server: PostgresServer) => Promise<T>,
): Promise<T> {
  const { client, server } = await connectClient(location, { writes, queryTimeoutMs: QUERY_TIMEOUT_MS });
  await using stack = new AsyncDisposableStack();
  stack.defer(() => client.end());
  return await work(client, server);
}
