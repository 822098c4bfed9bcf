import type { ChangeKind } from '#core/wire/change.ts';
import { distinctValues } from '../distinct.ts';
import type { Sql } from '../tables.ts';

const DELETE_BATCH_SIZE = 1000;

type List = 'changes' | 'occurrences';

/** Deletes one batch of expired changes and events. Returns true if more remain. */
export async function expireLists(
  db: Sql,
  fromMs: number,
  keptKinds: readonly ChangeKind[] = [],
): Promise<boolean> {
  const changes = await drop(db, 'changes', fromMs, keptKinds);
  const occurrences = await drop(db, 'occurrences', fromMs);
  return changes >= DELETE_BATCH_SIZE || occurrences >= DELETE_BATCH_SIZE;
}

async function drop(
  db: Sql,
  list: List,
  beforeMs: number,
  keptKinds: readonly ChangeKind[] = [],
): Promise<number> {
  // Always keep the last row, because new IDs continue from its ID.
  const last = await db
    .selectFrom(list)
    .select((eb) => eb.fn.max('id').as('id'))
    .executeTakeFirst();
  const old: { id: number; at_ms: number }[] = [];
  // The index on the time begins with the cluster. Without that condition, every row would be read.
  for (const cluster of await distinctValues(db, list, 'cluster')) {
    let rows = db.selectFrom(list).select(['id', 'at_ms']).where('cluster', '=', cluster);
    if (keptKinds.length > 0) rows = rows.where('kind', 'not in', keptKinds);
    old.push(
      ...(await rows
        .where('at_ms', '<', beforeMs)
        .orderBy('at_ms')
        .limit(DELETE_BATCH_SIZE + 1)
        .execute()),
    );
  }
  const ids = old
    .filter(({ id }) => id !== last?.id)
    .toSorted((a, b) => a.at_ms - b.at_ms)
    .slice(0, DELETE_BATCH_SIZE)
    .map(({ id }) => id);
  if (ids.length > 0) await db.deleteFrom(list).where('id', 'in', ids).execute();
  return ids.length;
}

/**
 * Deletes the duplicate-detection rows of proxy runs that are too old to resend a batch. The latest run of
 * each cluster is kept.
 */
export async function expireRuns(db: Sql, fromMs: number): Promise<void> {
  await db
    .deleteFrom('writers')
    .where('at_ms', '<', fromMs)
    .where('at_ms', '<', (eb) =>
      eb.selectFrom('recorded').select('recorded.at_ms').whereRef('recorded.cluster', '=', 'writers.cluster'),
    )
    .execute();
}
