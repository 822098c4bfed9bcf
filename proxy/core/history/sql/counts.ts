/** Counts the events of a time range without loading them. */

import { sql } from 'kysely';
import type { EventCategory, EventCount } from '../../domain/summary/event-counts.ts';
import type { ListQuery } from '../store.ts';
import { conditions } from './lists.ts';
import type { Sql } from './tables.ts';

/**
 * SQLite and PostgreSQL share no JSON function, so this matches the serialized body. Text from a cluster
 * cannot imitate a key, because its quotes are escaped. LXD 5.0 ends a move by renaming a temporary copy.
 */
const CATEGORY = sql<EventCategory>`case
  when kind = 'action' then 'action'
  when kind = 'warning' and body like '%"phase":"began"%' then 'warning-began'
  when kind = 'warning' then 'warning-ended'
  when kind = 'operation' and body like '%"status_code":401%' then 'operation-canceled'
  when kind = 'operation' and body like '%"status_code":4__%' then 'operation-failed'
  when kind = 'operation' then 'operation-ended'
  when body like '%"action":"instance-migrated"%'
    or body like '%"previousName":"move-of-%'
    or body like '%"previousName":"lxd-move-of-%' then 'move'
  else 'lifecycle' end`;

export async function countOccurrences(db: Sql, query: Omit<ListQuery, 'limit'>): Promise<EventCount[]> {
  const rows = await db
    .selectFrom('occurrences')
    .select((eb) => [CATEGORY.as('category'), eb.fn.countAll().as('count')])
    .where((eb) => eb.and(conditions(query)))
    .groupBy('category')
    .orderBy('category')
    .execute();
  return rows.map(({ category, count }) => ({ category, count: Number(count) }));
}
