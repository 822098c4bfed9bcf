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
  /** The ID of the last entity processed. */
  let after = 0;

  return async (fromMs, nowMs) => {
    if (nowMs - doneAtMs < INTERVAL_MS) return false;
    const rows = await db
      .selectFrom('entities')
      .select(['id', 'gone_ms'])
      .where('id', '>', after)
      .orderBy('id')
      .limit(BATCH_SIZE)
      .execute();
    const last = rows.at(-1);
    if (last === undefined) {
      [doneAtMs, after] = [nowMs, 0];
      await finish(db, fromMs);
      await expireRecords(db, fromMs, nowMs);
      return false;
    }
    after = last.id;
    const isGone = (row: { gone_ms: number | null }): boolean => row.gone_ms !== null && row.gone_ms < fromMs;
    await deleteOld(
      db,
      rows.filter((row) => !isGone(row)).map(({ id }) => id),
      fromMs,
    );
    await deleteGone(
      db,
      rows.filter(isGone).map(({ id }) => id),
    );
    return true;
  };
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

async function deleteGone(db: Sql, entities: readonly number[]): Promise<void> {
  if (entities.length === 0) return;
  await db.transaction().execute(async (trx) => {
    await trx.deleteFrom('facts').where('entity', 'in', entities).execute();
    await trx.deleteFrom('entities').where('id', 'in', entities).execute();
  });
}

/** Moves the start of the history to the cutoff and deletes series that have no samples left. */
async function finish(db: Sql, fromMs: number): Promise<void> {
  await db.updateTable('recorded').set({ first_ms: fromMs }).where('first_ms', '<', fromMs).execute();
  await db
    .deleteFrom('series')
    .where(({ not, exists, selectFrom }) =>
      not(exists(selectFrom('samples').select('samples.id').whereRef('samples.series', '=', 'series.id'))),
    )
    .execute();
}
