import { sql } from 'kysely';
import type { PostgresLocation } from './location/location.ts';
import { readHistory } from './open.ts';
import { POLLING_LEASE } from './sql/postgres/peers.ts';
import { attempt } from './sql/store-error.ts';
import type { StoreResult } from './store.ts';

/** `aheadMs` is the proxy's clock offset from the database clock. It is negative if the proxy is behind. */
export type RegisteredProxy = { name: string; polls: boolean; aheadMs: number };

/** A proxy without a heartbeat for this long is considered stopped. */
const SEEN_WITHIN = sql.lit('30 s');

export const readProxies = (location: PostgresLocation): StoreResult<RegisteredProxy[]> =>
  attempt(() =>
    readHistory(location, async (db) => {
      const { rows } = await sql<RegisteredProxy>`
        select proxies.name, ahead_ms as "aheadMs", leases.holder is not null as polls
        from proxies left join leases
          on leases.name = ${POLLING_LEASE} and holder = run and until >= clock_timestamp()
        where seen > clock_timestamp() - ${SEEN_WITHIN}::interval order by proxies.name`.execute(db);
      return rows;
    }),
  );
