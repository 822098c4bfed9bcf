/** The queries with which proxies coordinate through a shared PostgreSQL database. */

import { sql } from 'kysely';
import type { PostgresLocation } from '../history/location/location.ts';
import { SCHEMA_VERSION } from '../history/sql/migrations.ts';
import { prepare } from '../history/sql/postgres/format.ts';
import { CHANNEL, POLLING_LEASE } from '../history/sql/postgres/peers.ts';
import { connectPostgres } from '../history/sql/postgres/postgres.ts';
import { attempt } from '../history/sql/store-error.ts';
import type { StoreResult } from '../history/store.ts';
import { type LeaseHolder, LEASE_MS } from './lease.ts';

/**
 * One section of a cluster's current state, shared between proxies. `body` is JSON, and a higher `number`
 * means a later write.
 */
export type LivePart = { cluster: string; part: string; number: number; body: string };

export type PeerDatabase = {
  /**
   * True if a newer Rollcall has migrated the history schema. This proxy then cannot write history or acquire
   * leases.
   */
  isOutdated(): StoreResult<boolean>;
  /** Renews the leases and returns the names of those that the holder still has. */
  renew(holder: string, names: readonly string[]): StoreResult<string[]>;
  acquire(name: string, holder: string, replaces: boolean): StoreResult<LeaseHolder>;
  /** Expires all leases of the holder. */
  release(holder: string): StoreResult<void>;
  /** Deletes the lease's row. */
  drop(name: string, holder: string): StoreResult<void>;
  /**
   * Writes sections of the shared cluster state if `run` still holds the polling lease. `replaceAll` deletes
   * all existing sections first.
   */
  write(run: string, parts: readonly Omit<LivePart, 'number'>[], replaceAll: boolean): StoreResult<void>;
  /** Returns the sections of the shared cluster state whose `number` is above `after`, oldest first. */
  read(after: number): StoreResult<LivePart[]>;
  /** Records that this proxy is alive. `run` is null if another proxy is polling. */
  register(proxy: { id: string; name: string; run: string | null; nowMs: number }): StoreResult<void>;
  sessionKeys: {
    read(): StoreResult<SessionKey[]>;
    /** Stores the key, and deletes keys older than `maxAgeMs`. */
    add(key: SessionKey, maxAgeMs: number): StoreResult<void>;
  };
  close(): Promise<void>;
};

type SessionKey = { id: string; key: Buffer };

/** Queries time out shortly after a lease would have expired, because waiting longer is pointless. */
const TIMEOUT_MS = LEASE_MS + 1000;
const UNTIL = sql`clock_timestamp() + make_interval(secs => ${sql.lit(LEASE_MS / 1000)})`;
/** A proxy that cannot write history must not hold a lease and block the others. */
const MAY_WRITE = sql<boolean>`(select version <= ${sql.lit(SCHEMA_VERSION)} from format)`;

/** `onNotification` receives the name of a modified table, or null if notifications may have been missed. */
export function openPeerDatabase(
  location: PostgresLocation,
  onNotification: (table: string | null) => void,
): PeerDatabase {
  const connect = (onReady: Parameters<typeof connectPostgres>[1]['prepare']) =>
    connectPostgres(location, {
      writes: true,
      maxConnections: 1,
      queryTimeoutMs: TIMEOUT_MS,
      keepIdleConnections: true,
      prepare: onReady,
    });
  /** Leases use their own connection, so that slow queries cannot delay them. */
  const leaseConnection = connect(async (client) => {
    await prepare(client, 'peers');
    client.on('notification', ({ payload }) => onNotification(payload ?? null));
    await client.query(`listen ${CHANNEL}`);
    onNotification(null);
  });
  const live = connect((client) => prepare(client, 'peers'));

  return {
    isOutdated: () =>
      attempt(async () => {
        const { rows } = await sql<{ may: boolean }>`select ${MAY_WRITE} as may`.execute(live);
        return rows[0]?.may === false;
      }),
    renew: (holder, names) =>
      attempt(async () => {
        const { rows } = await sql<{ name: string }>`
          update leases set until = ${UNTIL} where holder = ${holder} and name = any(${names}) and ${MAY_WRITE}
          returning name`.execute(leaseConnection);
        return rows.map(({ name }) => name);
      }),
    acquire: (name, holder, replaces) =>
      attempt(async () => {
        const { rows } = await sql<{ isAcquired: boolean; isHeld: boolean }>`
          with taken as (
            insert into leases (name, holder, until) select ${name}, ${holder}, ${UNTIL}
            -- Where it is held, its row is left alone: to be locked it would have to wait for what is being recorded.
            where not exists (select from leases where name = ${name} and until >= clock_timestamp())
              and ${MAY_WRITE}
            on conflict (name) do update set holder = excluded.holder, until = excluded.until
              where leases.until < clock_timestamp() and ${replaces}
            returning 1
          )
          select exists (select from taken) as "isAcquired",
            exists (select from leases where name = ${name} and until >= clock_timestamp()) as "isHeld"
        `.execute(leaseConnection);
        const [found] = rows;
        if (found?.isAcquired === true) return 'us';
        return found?.isHeld === true ? 'another' : 'nobody';
      }),
    release: (holder) =>
      attempt(async () => {
        await sql`update leases set until = '-infinity' where holder = ${holder}`.execute(leaseConnection);
      }),
    drop: (name, holder) =>
      attempt(async () => {
        await sql`delete from leases where name = ${name} and holder = ${holder}`.execute(leaseConnection);
      }),
    write: (run, parts, replaceAll) =>
      attempt(async () => {
        const leads = sql`exists (select from leases where name = ${POLLING_LEASE} and holder = ${run})`;
        if (replaceAll) await sql`delete from live where ${leads}`.execute(live);
        const [clusters, names, bodies] = (['cluster', 'part', 'body'] as const).map((column) =>
          parts.map((part) => part[column]),
        );
        await sql`
          insert into live (cluster, part, body)
          select * from unnest(${clusters}::text[], ${names}::text[], ${bodies}::text[]) where ${leads}
          on conflict (cluster, part) do update set number = excluded.number, body = excluded.body
        `.execute(live);
      }),
    read: (after) =>
      attempt(async () => {
        const { rows } = await sql<LivePart>`
          select cluster, part, number, body from live where number > ${after} order by number`.execute(live);
        return rows;
      }),
    register: ({ id, name, run, nowMs }) =>
      attempt(async () => {
        const ahead = sql`${nowMs}::bigint - (extract(epoch from clock_timestamp()) * 1000)::bigint`;
        await sql`delete from proxies where seen < clock_timestamp() - interval '1 min'`.execute(live);
        await sql`
          insert into proxies (id, name, run, seen, ahead_ms)
          values (${id}, ${name}, ${run}, clock_timestamp(), ${ahead})
          on conflict (id) do update
            set run = excluded.run, seen = excluded.seen, ahead_ms = excluded.ahead_ms`.execute(live);
      }),
    sessionKeys: {
      read: () =>
        attempt(async () => {
          const { rows } = await sql<{ id: string; key: string }>`select id, key from session_keys`.execute(
            live,
          );
          return rows.map(({ id, key }) => ({ id, key: Buffer.from(key, 'base64url') }));
        }),
      add: ({ id, key }, maxAgeMs) =>
        attempt(async () => {
          const oldest = sql`now() - make_interval(secs => ${maxAgeMs / 1000})`;
          await sql`delete from session_keys where made < ${oldest}`.execute(live);
          await sql`insert into session_keys (id, key) values (${id}, ${key.toString('base64url')})
            on conflict do nothing`.execute(live);
        }),
    },
    async close() {
      await Promise.all([leaseConnection.destroy(), live.destroy()]);
    },
  };
}
