/**
 * Deletes expired samples. The cutoff is aligned to the chunks of the next coarser tier, so a rollup is never
 * rebuilt from partial data.
 */

import type { Retention } from '#core/history/store.ts';
import { readTierCutoffs } from '../samples/sample-chunks.ts';
import { MINUTE, QUARTER, RAW, TIERS, type Tier, coarserThan, floorTo } from '../samples/tiers.ts';
import type { Sql } from '../tables.ts';

const DELETE_BATCH_SIZE = 2000;

/** Deletes one batch of expired samples. Returns true if more remain. */
export async function expireSamples(db: Sql, retention: Retention, nowMs: number): Promise<boolean> {
  const lengths: readonly (readonly [Tier, number])[] = [
    [RAW, retention.rawMs],
    [MINUTE, retention.minuteMs],
    [QUARTER, retention.quarterMs],
  ];
  for (const [tier, lengthMs] of lengths) await advanceCutoff(db, tier, nowMs - lengthMs);
  return deleteExpired(db);
}

/** Deletes one batch of the samples before `atMs`, in all tiers. Returns true if more remain. */
export async function dropSamplesBefore(db: Sql, atMs: number): Promise<boolean> {
  for (const tier of TIERS) await advanceCutoff(db, tier, atMs);
  return deleteExpired(db);
}

async function deleteExpired(db: Sql): Promise<boolean> {
  const tierStart = await readTierCutoffs(db);
  let more = false;
  for (const tier of TIERS) more = (await deleteBefore(db, tier, tierStart(tier))) || more;
  return more;
}

/**
 * Advances the tier's retention cutoff toward `atMs`, but not past samples that still need to be rolled up.
 */
async function advanceCutoff(db: Sql, tier: Tier, atMs: number): Promise<void> {
  await db.transaction().execute(async (trx) => {
    const fromMs = await safeCutoff(trx, tier, atMs);
    if (fromMs <= (await readTierCutoffs(trx))(tier)) return;
    await trx
      .insertInto('kept')
      .values({ step_ms: tier.stepMs, from_ms: fromMs })
      .onConflict((on) => on.column('step_ms').doUpdateSet({ from_ms: fromMs }))
      .execute();
  });
}

async function safeCutoff(db: Sql, tier: Tier, atMs: number): Promise<number> {
  const [coarser] = coarserThan(tier);
  const aligned = floorTo(atMs, (coarser ?? tier).chunkMs);
  if (coarser === undefined) return aligned;
  const due = await db
    .selectFrom('due')
    .select((eb) => eb.fn.min('from_ms').as('from_ms'))
    .where('step_ms', '=', coarser.stepMs)
    .executeTakeFirst();
  return Math.min(aligned, due?.from_ms ?? aligned);
}

async function deleteBefore(db: Sql, { stepMs }: Tier, fromMs: number): Promise<boolean> {
  const old = db
    .selectFrom('samples')
    .select('id')
    .where('step_ms', '=', stepMs)
    .where('from_ms', '<', fromMs)
    .orderBy('from_ms')
    .limit(DELETE_BATCH_SIZE);
  const { numDeletedRows } = await db.deleteFrom('samples').where('id', 'in', old).executeTakeFirst();
  return numDeletedRows >= DELETE_BATCH_SIZE;
}
