/** Lists the creations, deletions, renames and edits of a range, and only counts the short-lived instances. */

import { type SqlBool, sql } from 'kysely';
import { shortLives } from '#core/domain/activity/short-lived.ts';
import type { LastingEvents, ListQuery } from '../store.ts';
import { conditions, readOccurrenceRows } from './lists.ts';
import type { Sql } from './tables.ts';

const ACTIONS = [
  'instance-created',
  'instance-deleted',
  'instance-renamed',
  'instance-updated',
  'profile-updated',
];

export async function listLastingEvents(
  db: Sql,
  range: Pick<ListQuery, 'cluster' | 'fromMs' | 'toMs'>,
): Promise<LastingEvents> {
  const rows = await db
    .selectFrom('occurrences')
    .select(['id', 'at_ms', 'kind', 'member', 'body'])
    .where((eb) => eb.and(conditions({ ...range, kinds: ['lifecycle'] })))
    .where((eb) => eb.or(ACTIONS.map((action) => sql<SqlBool>`shown like ${`%${action} %`}`)))
    .orderBy('at_ms', 'desc')
    .orderBy('id', 'desc')
    .execute();
  const { items, unreadable } = readOccurrenceRows(rows);
  const lives = shortLives(
    items.toReversed().flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])),
  );
  const omitted = new Set(lives.flat());
  return {
    items: items.filter((each) => each.kind === 'lifecycle' && !omitted.has(each.event)),
    shortLived: lives.length,
    unreadable,
  };
}
