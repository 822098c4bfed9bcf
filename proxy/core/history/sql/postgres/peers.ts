import { sql } from 'kysely';
import type { ClientBase } from 'pg';
import { StoreError } from '../store-error.ts';
import type { Sql } from '../tables.ts';

/** The lease held by the proxy that polls and records the clusters. */
export const POLLING_LEASE = 'polling';
/** The NOTIFY channel for writes. The payload is the table name. */
export const CHANNEL = 'rollcall';

/**
 * The tables through which proxies coordinate.
 * `leases.holder` is part of a unique key, so a FOR KEY SHARE lock on the row blocks a takeover but not a
 * renewal.
 * `proxies.run` is set only for the proxy that is polling.
 * The `live` table is unlogged, because the current cluster state does not need to survive a crash.
 */
const TABLES = `
  create table leases (
    name text primary key, holder text not null, until timestamptz not null, unique (name, holder)
  );
  create unlogged table proxies (
    id text primary key, name text not null, run text, seen timestamptz not null, ahead_ms bigint not null
  );
  create sequence live_numbers;
  create unlogged table live (
    cluster text not null, part text not null, number bigint not null default nextval('live_numbers'),
    body text not null, primary key (cluster, part)
  );
  create index live_by_number on live (number);
  create table session_keys (id text primary key, made timestamptz not null default now(), key text not null);
  create function tell_others() returns trigger language plpgsql as $$
    begin perform pg_notify('${CHANNEL}', tg_table_name); return null; end
  $$;
  ${['live', 'session_keys', 'access_endings', 'displays', 'records']
    .map(
      (table) => `create trigger tell_others after insert or update on ${table}
        for each statement execute function tell_others();`,
    )
    .join('\n')}
`;

/** Creates the tables if they are missing. `lock` is the advisory lock for schema changes. */
export async function createPeerTables(client: ClientBase, lock: string): Promise<void> {
  if (await tablesExist(client)) return;
  await client.query(`begin; select pg_advisory_xact_lock(${lock})`);
  // Another process may have created them already.
  if (!(await tablesExist(client))) await client.query(TABLES);
  await client.query('commit');
}

async function tablesExist(client: ClientBase): Promise<boolean> {
  const { rows } =
    await client.query(`select from pg_class join pg_namespace on pg_namespace.oid = relnamespace
    where nspname = 'rollcall' and relname = 'leases'`);
  return rows.length > 0;
}

/**
 * Throws unless `run` holds the polling lease, and blocks a takeover until the transaction ends. This stops a
 * proxy that lost the lease while it was frozen or disconnected. The check passes if there is no lease row,
 * because then there is no other proxy.
 */
export async function requireLease(trx: Sql, run: string): Promise<void> {
  const { rows } = await sql<{ holder: string }>`
    select holder from leases where name = ${POLLING_LEASE} for key share`.execute(trx);
  if (rows.some(({ holder }) => holder !== run))
    throw new StoreError('elsewhere', 'another Rollcall is recording to the database');
}
