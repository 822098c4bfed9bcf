import type { Sql } from '../tables.ts';

const DELETE_BATCH_SIZE = 1000;

type List = 'changes' | 'occurrences';

/** Deletes one batch of expired changes and events. Returns true if more remain. */
export async function expireLists(db: Sql, fromMs: number): Promise<boolean> {
  const changes = await drop(db, 'changes', fromMs);
  const occurrences = await drop(db, 'occurrences', fromMs);
  return changes >= DELETE_BATCH_SIZE || occurrences >= DELETE_BATCH_SIZE;
}

/** Deletes the oldest rows regardless of age. Returns true if any were deleted. */
export const dropOldest = async (db: Sql, list: List): Promise<boolean> =>
  (await drop(db, list, Number.MAX_SAFE_INTEGER)) > 0;

async function drop(db: Sql, list: List, beforeMs: number): Promise<number> {
  // Always keep the last row, because new IDs continue from its ID.
  const last = await db
    .selectFrom(list)
    .select((eb) => eb.fn.max('id').as('id'))
    .executeTakeFirst();
  const old = db
    .selectFrom(list)
    .select('id')
    .where('at_ms', '<', beforeMs)
    .where('id', '<', last?.id ?? 0)
    .orderBy('at_ms')
    .limit(DELETE_BATCH_SIZE);
  const { numDeletedRows } = await db.deleteFrom(list).where('id', 'in', old).executeTakeFirst();
  return Number(numDeletedRows);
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
