/**
 * Deletes expired history records. Each entity keeps the record that is valid at the retention cutoff and all
 * later ones. Entities that were deleted before the cutoff are removed entirely.
 */

import { sql } from 'kysely';
import { expireRecords } from '../records.ts';
import type { Sql } from '../tables.ts';

const BATCH_SIZE = 300;
const INTERVAL_MS = 60 * 60 * 1000;

/** The returned function processes one batch and returns true if more remain. */
export function createPruner(db: Sql): (fromMs: number, nowMs: number) => Promise<boolean> {
  let doneAtMs = Number.NEGATIVE_INFINITY;
  let batches: AsyncGenerator<void> | null = null;

  return async (fromMs, nowMs) => {
    if (nowMs - doneAtMs < INTERVAL_MS) return false;
    batches ??= pruneFacts(db, fromMs);
    if (!(await batches.next()).done) return true;
    [doneAtMs, batches] = [nowMs, null];
    await deleteEmptySeries(db);
    await expireRecords(db, fromMs, nowMs);
    return false;
  };
}

/** Moves the start of the history to `fromMs`, and deletes the records before it. Yields between batches. */
export async function* pruneFacts(db: Sql, fromMs: number): AsyncGenerator<void> {
  // The start moves first, so that a partly deleted time never reads as recorded.
  await db.updateTable('recorded').set({ first_ms: fromMs }).where('first_ms', '<', fromMs).execute();
  for (let after = 0; ;) {
    const rows = await db
      .selectFrom('entities')
      .select('id')
      .where('id', '>', after)
      .where('first_ms', '<', fromMs)
      .where((eb) => eb.or([eb('last_ms', '>', eb.ref('first_ms')), eb('gone_ms', 'is not', null)]))
      .orderBy('id')
      .limit(BATCH_SIZE)
      .execute();
    const ids = rows.map(({ id }) => id);
    await deleteGone(db, ids, fromMs);
    await deleteOld(db, ids, fromMs);
    if (ids.length < BATCH_SIZE) return;
    after = Math.max(...ids);
    yield;
  }
}

async function deleteOld(db: Sql, entities: readonly number[], fromMs: number): Promise<void> {
  if (entities.length === 0) return;
  await db
    .deleteFrom('facts')
    .where('entity', 'in', entities)
    // The next condition implies this one, but cannot limit the range of the index.
    .where('from_ms', '<', fromMs)
    .where(
      'from_ms',
      '<',
      sql<number>`(select max(holding.from_ms) from facts as holding
        where holding.entity = facts.entity and holding.from_ms <= ${fromMs})`,
    )
    .execute();
}

async function deleteGone(db: Sql, entities: readonly number[], fromMs: number): Promise<void> {
  if (entities.length === 0) return;
  await db.transaction().execute(async (trx) => {
    const gone = await trx
      .deleteFrom('entities')
      .where('id', 'in', entities)
      .where('gone_ms', '<', fromMs)
      .returning('id')
      .execute();
    const ids = gone.map(({ id }) => id);
    if (ids.length > 0) await trx.deleteFrom('facts').where('entity', 'in', ids).execute();
  });
}

async function deleteEmptySeries(db: Sql): Promise<void> {
  await db
    .deleteFrom('series')
    .where(({ not, exists, selectFrom }) =>
      not(exists(selectFrom('samples').select('samples.id').whereRef('samples.series', '=', 'series.id'))),
    )
    .execute();
}
