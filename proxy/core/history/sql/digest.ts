/** Loads the events that a summary describes, and counts the others without loading them. */

import { type RawBuilder, type SqlBool, sql } from 'kysely';
import type { EventCategory, EventCount } from '#core/domain/summary/event-counts.ts';
import type { DigestQuery, OccurrenceDigest } from '../store.ts';
import { formatCursor } from './cursor.ts';
import { type OccurrenceRow, conditions, readOccurrenceRows } from './lists.ts';
import { slices } from './slices.ts';
import type { Sql } from './tables.ts';

type Condition = RawBuilder<SqlBool>;
type Part = { rows: OccurrenceRow[]; counts: EventCount[] };

/** Rollcall's own comparisons of readings are stored among the server's events, but do not count as events. */
const IS_COMPARISON: Condition = sql`(kind = 'check' or (kind = 'lifecycle' and body like '%"sinceMs":%'))`;

/**
 * SQLite and PostgreSQL share no JSON function, so this matches the serialized body. Text from a cluster
 * cannot imitate a key, because its quotes are escaped. LXD 5.0 ends a move by renaming a temporary copy.
 */
const CATEGORY = sql<EventCategory | 'comparison'>`case
  when kind = 'action' then 'action'
  when kind = 'warning' and body like '%"phase":"began"%' then 'warning-began'
  when kind = 'warning' then 'warning-ended'
  when kind = 'operation' and body like '%"status_code":401%' then 'operation-canceled'
  when kind = 'operation' and body like '%"status_code":4__%' then 'operation-failed'
  when kind = 'operation' then 'operation-ended'
  when ${IS_COMPARISON} then 'comparison'
  when body like '%"action":"instance-migrated"%'
    or body like '%"previousName":"move-of-%'
    or body like '%"previousName":"lxd-move-of-%' then 'move'
  else 'lifecycle' end`;

/**
 * A cheaper test than `CATEGORY`, for every row. What fails it is a successful operation or a lifecycle event that is no
 * part of a move.
 */
const MAY_BE_NOTABLE: Condition = sql`case kind
  when 'operation' then body like '%"status_code":4%'
  when 'lifecycle' then body like '%migrated%' or body like '%move-of-%'
  else 1 = 1 end`;

const MAY_BE_FREEZE: Condition = sql`kind = 'lifecycle' and (body like '%paused"%' or body like '%resumed"%')`;

const selectRows = (db: Sql, where: Condition[]): Promise<OccurrenceRow[]> =>
  db
    .selectFrom('occurrences')
    .select(['id', 'at_ms', 'kind', 'member', 'body'])
    .where((eb) => eb.and(where))
    .execute();

async function digestNewest(db: Sql, range: Condition[]): Promise<Part> {
  const where: Condition[] = [...range, sql`not ${IS_COMPARISON}`];
  const isNotable: Condition = sql`(${MAY_BE_NOTABLE} or ${MAY_BE_FREEZE})`;
  const isRoutine: Condition = sql`not ${isNotable}`;
  const notable = await selectRows(db, [...where, isNotable]);
  // `foldMoves` needs the ordinary events around a move or a freeze.
  const needsFolding = notable.some(({ kind }) => kind === 'lifecycle');
  const ordinary = needsFolding ? await selectRows(db, [...where, sql`kind = 'lifecycle'`, isRoutine]) : [];
  const groups = await db
    .selectFrom('occurrences')
    .select((eb) => ['kind', 'member', eb.fn.countAll().as('count')])
    .where((eb) => eb.and(where))
    .where('kind', 'in', needsFolding ? ['operation'] : ['operation', 'lifecycle'])
    .where(isRoutine)
    .groupBy(['kind', 'member'])
    .orderBy(sql`min(at_ms)`)
    .orderBy(sql`min(id)`)
    .execute();
  const counts = groups.map(({ kind, member, count }): EventCount => ({
    category: kind === 'operation' ? 'operation-ended' : 'lifecycle',
    member,
    count: Number(count),
  }));
  return { rows: [...notable, ...ordinary], counts };
}

/** Reads each row once, and sorts only the notable ones. The others are counted in the index. */
async function digestOlder(db: Sql, where: Condition[]): Promise<Part> {
  // The index lacks the kind, but only operations have `since_ms`.
  const counting = db
    .selectFrom('occurrences')
    .select((eb) => [eb.fn.countAll().as('count'), eb.fn.count('since_ms').as('withSince')])
    .where((eb) => eb.and(where));
  const total = await counting.executeTakeFirstOrThrow();
  const groups = await counting
    .select([CATEGORY.as('category'), sql<number | null>`case when kind = 'action' then id end`.as('action')])
    .where(sql<SqlBool>`((kind = 'operation' and since_ms is null) or ${MAY_BE_NOTABLE} or ${IS_COMPARISON})`)
    .groupBy(['category', 'action'])
    .execute();
  const rest = (field: 'count' | 'withSince'): number =>
    groups.reduce((left, group) => left - Number(group[field]), Number(total[field]));
  const rows: OccurrenceRow[] = [];
  for (const ids of slices(groups.flatMap(({ action }) => action ?? [])))
    rows.push(...(await selectRows(db, [sql`id in (${sql.join(ids)})`])));
  const counts: EventCount[] = [
    ...groups.flatMap(({ category, count }) =>
      category === 'comparison' ? [] : { category, count: Number(count) },
    ),
    { category: 'operation-ended', count: rest('withSince') },
    { category: 'lifecycle', count: rest('count') - rest('withSince') },
  ];
  return { rows, counts: counts.filter(({ category, count }) => category !== 'action' && count > 0) };
}

/** `db` must be a snapshot, because the counts of several statements are combined. */
export async function digestOccurrences(db: Sql, query: DigestQuery): Promise<OccurrenceDigest> {
  const parts = query.limit === 0 ? [await digestOlder(db, conditions(query))] : await digestBoth(db, query);
  const rows = parts.flatMap((part) => part.rows).toSorted((a, b) => b.at_ms - a.at_ms || b.id - a.id);
  return { ...readOccurrenceRows(rows), counts: parts.flatMap((part) => part.counts) };
}

async function digestBoth(db: Sql, query: DigestQuery): Promise<Part[]> {
  const where = conditions(query);
  const last = await db
    .selectFrom('occurrences')
    .select(['at_ms as atMs', 'id'])
    .where((eb) => eb.and(where))
    .orderBy('at_ms', 'desc')
    .orderBy('id', 'desc')
    .limit(1)
    .offset(query.limit - 1)
    .executeTakeFirst();
  if (last === undefined) return [await digestNewest(db, where)];
  // An index range has one bound at each end, so the narrower ones replace those of the query.
  const newest = conditions({ ...query, fromMs: last.atMs });
  return [
    await digestNewest(db, [...newest, sql`(at_ms > ${last.atMs} or id >= ${last.id})`]),
    await digestOlder(db, conditions({ ...query, toMs: last.atMs + 1, cursor: formatCursor(last) })),
  ];
}
