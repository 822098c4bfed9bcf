/**
 * A PostgreSQL driver for `kysely`. Each connection is prepared once. A connection that may be broken is
 * discarded, so that the next query gets a new one.
 */

import {
  CompiledQuery,
  type DatabaseConnection,
  type Driver,
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
} from 'kysely';
import type { Client } from 'pg';
import type { PostgresLocation, PostgresServer } from '#core/history/location/location.ts';
import type { Sql, Tables } from '../tables.ts';
import { type ClientOptions, connectClient } from './connect.ts';
import { codeOf, connectionError, isServerError } from './errors.ts';
import { BEGIN, requireSupportedVersion } from './format.ts';
import { createPool } from './pool.ts';

export type PostgresOptions = ClientOptions & {
  maxConnections: number;
  keepIdleConnections: boolean;
  /** Runs once per connection. If it throws, the connection is discarded. */
  prepare(client: Client): Promise<void>;
};

const WAIT_TIMEOUT_MS = 5000;
const IDLE_TIMEOUT_MS = 60_000;

/**
 * The server that this process writes to, shared by all pools of a location. `term` increases when that server
 * becomes read-only or another one replaces it. This retires the connections that only read, which would
 * otherwise return outdated rows from the former primary.
 */
type Primary = { server: PostgresServer | null; term: number };
const primaries = new WeakMap<PostgresLocation, Primary>();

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
  const pool = createPool({
    max: options.maxConnections,
    waitTimeoutMs: WAIT_TIMEOUT_MS,
    idleTimeoutMs: options.keepIdleConnections ? null : IDLE_TIMEOUT_MS,
    open: () => openConnection(location, options),
  });
  const run = async (connection: DatabaseConnection, sql: string): Promise<void> => {
    await connection.executeQuery(CompiledQuery.raw(sql));
  };
  return {
    init: async () => {},
    acquireConnection: () => pool.acquire(),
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
      if (connection instanceof Connection) pool.release(connection);
    },
    destroy: () => pool.close(),
  };
}

async function openConnection(location: PostgresLocation, options: PostgresOptions): Promise<Connection> {
  const primary = (options.writes ? primaries.get(location) : undefined) ?? { server: null, term: 0 };
  if (options.writes) primaries.set(location, primary);
  const { client, server } = await connectClient(location, options, primary.server);
  if (primary.server !== server) Object.assign(primary, { server, term: primary.term + 1 });
  const connection = new Connection(client, primary);
  try {
    await options.prepare(client);
    return connection;
  } catch (error) {
    await connection.close();
    throw error;
  }
}

class Connection implements DatabaseConnection {
  readonly #client: Client;
  readonly #primary: Primary;
  readonly #term: number;
  isLost = false;

  constructor(client: Client, primary: Primary) {
    this.#client = client;
    this.#primary = primary;
    this.#term = primary.term;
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
      if (codeOf(error) === READ_ONLY && this.#term === this.#primary.term) this.#primary.term += 1;
      throw isServerError(error) ? error : connectionError(error);
    }
  };

  streamQuery(): never {
    throw new Error('streaming is not supported');
  }

  isUsable(): boolean {
    return !this.isLost && this.#term === this.#primary.term;
  }

  close(): Promise<void> {
    return this.#client.end();
  }
}

/** PostgreSQL text cannot contain NUL characters. */
export const withoutNul = <T>(value: T): T | string =>
  typeof value === 'string' && value.includes('\0') ? value.replaceAll('\0', '\uFFFD') : value;

/** The SQLSTATE for a write to a read-only server. */
const READ_ONLY = '25006';
/** SQLSTATEs that end the connection, or that require preparing a new one because the tables are missing. */
const FATAL_SQLSTATES = /^(?:08|57P|25P03|42P01|3F)/;
const isConnectionFatal = (error: unknown): boolean =>
  !isServerError(error) || FATAL_SQLSTATES.test(codeOf(error));
