/**
 * A PostgreSQL driver for `kysely`. Each connection is prepared once. A connection that may be broken is
 * discarded, so that the next query gets a new one.
 */
import { checkServerIdentity } from 'node:tls';
import {
  CompiledQuery,
  type DatabaseConnection,
  type Driver,
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
} from 'kysely';
import type { Pool, PoolClient } from 'pg';
import type { PostgresLocation, PostgresTls } from '../location.ts';
import { BEGIN, requireSupportedVersion } from './postgres-format.ts';
import { StoreError, isSqlState } from './store-error.ts';
import type { Sql, Tables } from './tables.ts';

export type PostgresOptions = {
  maxConnections: number;
  /** A query that times out also discards its connection. 0 disables the timeout. */
  queryTimeoutMs: number;
  keepIdleConnections: boolean;
  /** Runs once per connection. If it throws, the connection is discarded. */
  prepare(client: PoolClient): Promise<void>;
};

const CONNECT_TIMEOUT_MS = 5000;
const IDLE_TIMEOUT_MS = 60_000;

/** Connects on the first query and reconnects as needed. */
export const connectPostgres = (location: PostgresLocation, options: PostgresOptions): Sql =>
  new Kysely<Tables>({
    dialect: {
      createAdapter: () => new PostgresAdapter(),
      createQueryCompiler: () => new PostgresQueryCompiler(),
      createIntrospector: (db) => new PostgresIntrospector(db),
      createDriver: () => createDriver(location, options),
    },
  });

function createDriver(location: PostgresLocation, options: PostgresOptions): Driver {
  let pool: Pool;
  const prepared = new WeakMap<PoolClient, Connection>();
  const run = async (connection: DatabaseConnection, sql: string): Promise<void> => {
    await connection.executeQuery(CompiledQuery.raw(sql));
  };
  return {
    async init() {
      pool = await openPool(location, options);
    },
    async acquireConnection() {
      const client = await acquireClient(pool);
      const existing = prepared.get(client);
      if (existing !== undefined) return existing;
      // Create the `Connection` first, because its error listener prevents a connection error from crashing
      // the process.
      const connection = new Connection(client);
      try {
        await options.prepare(client);
      } catch (error) {
        client.release(true);
        throw error;
      }
      prepared.set(client, connection);
      return connection;
    },
    async beginTransaction(connection, { accessMode }) {
      if (accessMode === 'read only')
        return run(connection, 'begin isolation level repeatable read read only');
      try {
        const { rows } = await connection.executeQuery<{ version: number }>(CompiledQuery.raw(BEGIN));
        requireSupportedVersion(rows[0]?.version ?? 0);
      } catch (error) {
        // Discard the connection, because the transaction may have started and no caller would end it.
        if (connection instanceof Connection) connection.isLost = true;
        throw error;
      }
    },
    commitTransaction: (connection) => run(connection, 'commit'),
    async rollbackTransaction(connection) {
      // The server automatically rolls back the transaction of a lost connection.
      if (connection instanceof Connection && !connection.isLost) await run(connection, 'rollback');
    },
    async releaseConnection(connection) {
      if (connection instanceof Connection) connection.release();
    },
    destroy: () => pool.end(),
  };
}

class Connection implements DatabaseConnection {
  readonly #client: PoolClient;
  isLost = false;

  constructor(client: PoolClient) {
    this.#client = client;
    client.on('error', () => {
      this.isLost = true;
    });
  }

  readonly executeQuery: DatabaseConnection['executeQuery'] = async ({ sql, parameters }) => {
    if (this.isLost) throw connectionError(new Error('connection lost'));
    try {
      const result = await this.#client.query(sql, parameters.map(withoutNul));
      // A query with several statements returns one result per statement.
      const last = [result].flat().at(-1);
      return { rows: last?.rows ?? [], numAffectedRows: BigInt(last?.rowCount ?? 0) };
    } catch (error) {
      this.isLost ||= isConnectionFatal(error);
      throw isServerError(error) ? error : connectionError(error);
    }
  };

  streamQuery(): never {
    throw new Error('streaming is not supported');
  }

  release(): void {
    this.#client.release(this.isLost);
  }
}

/** PostgreSQL text cannot contain NUL characters. */
export const withoutNul = <T>(value: T): T | string =>
  typeof value === 'string' && value.includes('\0') ? value.replaceAll('\0', '\uFFFD') : value;

const codeOf = (error: unknown): string =>
  error instanceof Error && 'code' in error ? String(error.code) : '';

/**
 * True if the server returned the error. Otherwise the state of the statement and of the connection is
 * unknown.
 */
const isServerError = (error: unknown): boolean => isSqlState(codeOf(error));

/** SQLSTATEs that end the connection, or that require preparing a new one because the tables are missing. */
const FATAL_SQLSTATES = /^(?:08|57P|25P03|42P01|3F)/;
const isConnectionFatal = (error: unknown): boolean =>
  !isServerError(error) || FATAL_SQLSTATES.test(codeOf(error));

async function openPool(
  location: PostgresLocation,
  { maxConnections, queryTimeoutMs, keepIdleConnections }: PostgresOptions,
): Promise<Pool> {
  // `pg` is loaded lazily, because SQLite installations do not need it.
  const { Pool: PgPool, types } = await import('pg');
  const { host, port, database, user, password, tls } = location;
  const pool = new PgPool({
    host,
    port,
    database,
    user,
    ...(password === null ? {} : { password }),
    ssl: tls === null ? false : tlsOptions(host, tls),
    max: maxConnections,
    connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    idleTimeoutMillis: keepIdleConnections ? 0 : IDLE_TIMEOUT_MS,
    query_timeout: queryTimeoutMs,
    keepAlive: true,
    application_name: 'rollcall',
    types: {
      getTypeParser: (oid, format) =>
        // All integer columns are BIGINT, and their values are safe integers.
        oid === types.builtins.INT8 ? Number : types.getTypeParser(oid, format),
    },
  });
  // Ignore errors on idle connections. The pool replaces them when needed.
  pool.on('error', () => {});
  return pool;
}

const tlsOptions = (host: string, { check, caPem, certPem, keyPem }: PostgresTls) => ({
  ...(caPem === null ? {} : { ca: caPem }),
  ...(certPem === null || keyPem === null ? {} : { cert: certPem, key: keyPem }),
  rejectUnauthorized: check !== 'nothing',
  // Verify against the configured host, because `pg` passes no server name for an IP address.
  checkServerIdentity: (_name: string, certificate: Parameters<typeof checkServerIdentity>[1]) =>
    check === 'name' ? checkServerIdentity(host, certificate) : undefined,
});

const CONNECTION_HINTS: readonly (readonly [RegExp, string])[] = [
  [/timeout/i, 'the server is not responding'],
  [/password must be a/, 'the server requires a password; configure a password file'],
  [
    /does not support SSL/,
    'the server does not support TLS; on a trusted network, add ?sslmode=disable to the URL',
  ],
  [
    /^(?:SELF_SIGNED|DEPTH_ZERO|UNABLE_TO)/,
    'the server certificate is from an unknown CA; set sslrootcert in the URL to the CA file',
  ],
];

async function acquireClient(pool: Pool): Promise<PoolClient> {
  try {
    return await pool.connect();
  } catch (error) {
    throw connectionError(error);
  }
}

function connectionError(error: unknown): StoreError {
  const code = codeOf(error);
  // The error has no message if the host has several addresses and all of them refuse the connection.
  const message = error instanceof Error && error.message !== '' ? error.message : code;
  const existing = CONNECTION_HINTS.find(([pattern]) => pattern.test(code) || pattern.test(message));
  return new StoreError('cannot-open', `no connection to the database: ${existing?.[1] ?? message}`);
}
