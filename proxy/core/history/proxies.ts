import { sql } from 'kysely';
import type { PostgresLocation } from './location/location.ts';
import { readHistory } from './open.ts';
import { POLLING_LEASE } from './sql/postgres/peers.ts';
import { attempt } from './sql/store-error.ts';
import type { StoreResult } from './store.ts';

/** `aheadMs` is the proxy's clock offset from the database clock. It is negative if the proxy is behind. */
export type RegisteredProxy = { name: string; polls: boolean; aheadMs: number };

/**
 * The lease can be held although no proxy has `polls`. Proxies register only every few seconds, so their rows lag
 * behind a takeover, and a failover of the database deletes them.
 */
export type ProxyRegistry = { proxies: readonly RegisteredProxy[]; isLeaseHeld: boolean };

/** A proxy without a heartbeat for this long is considered stopped. */
const SEEN_WITHIN = sql.lit('30 s');

export const readProxies = (location: PostgresLocation): StoreResult<ProxyRegistry> =>
  attempt(() =>
    readHistory(location, async (db) => {
      const { rows } = await sql<RegisteredProxy>`
        select proxies.name, ahead_ms as "aheadMs", leases.holder is not null as polls
        from proxies left join leases
          on leases.name = ${POLLING_LEASE} and holder = run and until >= clock_timestamp()
        where seen > clock_timestamp() - ${SEEN_WITHIN}::interval order by proxies.name`.execute(db);
      const lease = await sql`
        select from leases where name = ${POLLING_LEASE} and until >= clock_timestamp()`.execute(db);
      return { proxies: rows, isLeaseHeld: lease.rows.length > 0 };
    }),
  );
