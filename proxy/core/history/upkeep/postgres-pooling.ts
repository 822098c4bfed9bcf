/** Detects a pooler that shares server sessions between clients, without changing any session. */

import type { Client } from 'pg';
import { codeOf } from '../sql/postgres/errors.ts';

/** The server process that ran a query, and its count of transactions. Null if the count is not readable. */
export type Backend = { pid: number; transactions: number | null };

/** PostgreSQL occasionally runs a transaction of its own in an idle session, to refresh its caches. */
const ROUNDS = 3;
const INSUFFICIENT_PRIVILEGE = '42501';

/**
 * Each argument runs one query on its own connection.
 *
 * A pooler hands out the most or the least recently used idle process. Either way, the turns below move a
 * connection to another process, unless other clients take the right process at the right time. Their queries
 * then show in the transaction count, so only dedicated sessions complete an undisturbed round.
 */
export async function sharesSessions(
  first: () => Promise<Backend>,
  second: () => Promise<Backend>,
): Promise<boolean> {
  for (let round = 0; round < ROUNDS; round += 1) {
    const previous = new Map<typeof first, Backend>();
    let isDisturbed = false;
    for (const query of [first, second, second, first, second]) {
      const { pid, transactions } = await query();
      const before = previous.get(query);
      previous.set(query, { pid, transactions });
      if (before === undefined) continue;
      if (pid !== before.pid) return true;
      if (before.transactions !== null && transactions !== before.transactions + 1) isDisturbed = true;
    }
    if (previous.get(first)?.pid === previous.get(second)?.pid) return true;
    if (!isDisturbed) return false;
  }
  return true;
}

export async function backendOf(client: Client): Promise<Backend> {
  // The second part of a virtual transaction ID counts the transactions of a process, including read-only ones.
  const { rows } = await client
    .query<Backend>(
      `select pid, split_part(virtualtransaction, '/', 2)::bigint as transactions
      from pg_locks where pid = pg_backend_pid() limit 1`,
    )
    .catch((error: unknown) => {
      if (codeOf(error) !== INSUFFICIENT_PRIVILEGE) throw error;
      return client.query<Backend>('select pg_backend_pid() as pid, null as transactions');
    });
  const [backend] = rows;
  if (backend === undefined) throw new Error('the database did not report its server process');
  return backend;
}
