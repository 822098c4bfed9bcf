/** Opens one connection as libpq does: it tries each server until one matches `target_session_attrs`. */

import type { Client } from 'pg';
import { type PostgresLocation, type PostgresServer, formatServer } from '#core/history/location/location.ts';
import { NO_TLS, TIMEOUT, codeOf, describeError, noConnection } from './errors.ts';
import { tlsAttempts } from './tls.ts';

export type ClientOptions = {
  /** Skips read-only servers, even if `target_session_attrs` allows them. */
  writes: boolean;
  /** A query that times out also discards its connection. 0 disables the timeout. */
  queryTimeoutMs: number;
};

type Target = PostgresLocation['target'];
type ServerState = { isStandby: boolean; isReadOnly: boolean };

/** As in libpq, a rejected login or an unknown database ends the search. */
const FINAL_SQLSTATES = /^(?:28|3D)/;
const UNREACHABLE_CODES = /^(?:ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH|ETIMEDOUT)$/;

/** `preferred` is tried first, so that a server that is down does not delay every new connection. */
export async function connectClient(
  location: PostgresLocation,
  options: ClientOptions,
  preferred: PostgresServer | null = null,
): Promise<{ client: Client; server: PostgresServer }> {
  const servers = location.servers.toSorted((a, b) => Number(b === preferred) - Number(a === preferred));
  const reasons = new Map<PostgresServer, string>();
  const failure = (): Error =>
    noConnection(
      Array.from(reasons, ([server, reason]) =>
        servers.length === 1 ? reason : `${formatServer(server)}: ${reason}`,
      ).join('; '),
    );
  for (const target of targetsFor(location.target, options.writes))
    for (const server of servers) {
      let client: Client | undefined;
      try {
        client = await logIn(location, server, options.queryTimeoutMs);
        const mismatch = target === 'any' ? null : describeMismatch(target, await stateOf(client));
        if (mismatch === null) return { client, server };
        reasons.set(server, mismatch);
      } catch (error) {
        reasons.set(server, describeError(error));
        if (FINAL_SQLSTATES.test(codeOf(error))) throw failure();
      }
      void client?.end();
    }
  throw failure();
}

/** One target for each pass over the servers. */
function targetsFor(target: Target, writes: boolean): Target[] {
  if (!writes) return target === 'prefer-standby' ? ['standby', 'any'] : [target];
  if (target === 'standby' || target === 'read-only')
    throw noConnection(
      `target_session_attrs=${target} excludes every server that accepts writes; use read-write`,
    );
  return ['read-write'];
}

async function stateOf(client: Client): Promise<ServerState> {
  const { rows } = await client.query<ServerState>(
    `select pg_is_in_recovery() as "isStandby", current_setting('transaction_read_only') = 'on' as "isReadOnly"`,
  );
  return rows[0] ?? { isStandby: true, isReadOnly: true };
}

function describeMismatch(target: Target, { isStandby, isReadOnly }: ServerState): string | null {
  if (target === 'read-write' && isReadOnly)
    return isStandby ? 'the server is a read-only standby' : 'the server is read-only';
  if (target === 'read-only' && !isReadOnly) return 'the server is not read-only';
  if (target === 'primary' && isStandby) return 'the server is a read-only standby';
  if (target === 'standby' && !isStandby) return 'the server is not a standby';
  return null;
}

async function logIn(
  location: PostgresLocation,
  server: PostgresServer,
  queryTimeoutMs: number,
): Promise<Client> {
  // `pg` is loaded lazily, because SQLite installations do not need it.
  const { Client: PgClient, types } = await import('pg');
  const { database, user, password, tls, connectTimeoutMs } = location;
  const errors: unknown[] = [];
  for (const ssl of tlsAttempts(server, tls)) {
    const client = new PgClient({
      ...server,
      database,
      user,
      ...(password === null ? {} : { password }),
      ssl,
      connectionTimeoutMillis: connectTimeoutMs,
      query_timeout: queryTimeoutMs,
      keepAlive: true,
      application_name: 'rollcall',
      types: {
        getTypeParser: (oid, format) =>
          // All integer columns are BIGINT, and their values are safe integers.
          oid === types.builtins.INT8 ? Number : types.getTypeParser(oid, format),
      },
    });
    // Without a listener, a lost connection would crash the process. The next query reports the error.
    client.on('error', () => {});
    try {
      await client.connect();
      return client;
    } catch (error) {
      void client.end();
      errors.push(error);
      if (UNREACHABLE_CODES.test(codeOf(error)) || TIMEOUT.test(String(error))) break;
    }
  }
  throw errors.toSorted((a, b) => relevance(b) - relevance(a))[0];
}

/** If both attempts fail, the one with the transport that the server does not accept explains less. */
function relevance(error: unknown): number {
  if (NO_TLS.test(String(error))) return 0;
  return codeOf(error) === NO_HBA_ENTRY ? 1 : 2;
}

/** The SQLSTATE for a connection that `pg_hba.conf` rejects. */
const NO_HBA_ENTRY = '28000';
