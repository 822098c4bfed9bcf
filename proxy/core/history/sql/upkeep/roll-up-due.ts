/**
 * Aggregates samples into the lower-resolution tiers. A row is always rebuilt from all its higher-resolution
 * rows, so rollups are idempotent and tolerate late samples.
 */

import { reportDamagedRow } from '#core/history/upkeep/damaged-rows.ts';
import type { Point } from '../samples/points.ts';
import { rollUp } from '../samples/points.ts';
import { readChunks, writeChunks } from '../samples/sample-chunks.ts';
import { TIERS, type Tier, finerThan, floorTo } from '../samples/tiers.ts';
import type { Sql } from '../tables.ts';

/**
 * How long a rollup waits for late samples after its time range has ended, so that most ranges are rolled up
 * only once.
 */
const GRACE_MS = 5 * 60 * 1000;
/** A batch of this size takes tens of milliseconds. */
const SERIES_PER_BATCH = 150;

/** Runs one batch of pending rollups. Returns true if more may remain. */
export async function rollUpDue(db: Sql, nowMs: number): Promise<boolean> {
  for (const tier of TIERS) {
    const finer = finerThan(tier);
    if (finer !== undefined && (await rollUpSome(db, finer, tier, nowMs))) return true;
  }
  return false;
}

async function rollUpSome(db: Sql, finer: Tier, tier: Tier, nowMs: number): Promise<boolean> {
  return db.transaction().execute(async (trx) => {
    const { fromMs, series } = await nextDue(trx, finer, tier, nowMs);
    if (series.length === 0) return false;
    const points = new Map<number, Point[]>();
    for (const chunk of await readChunks(trx, finer, series, fromMs, fromMs + tier.chunkMs)) {
      points.getOrInsert(chunk.series, []).push(...chunk.points);
    }
    const chunks = [...points].map(([id, all]) => ({
      series: id,
      fromMs,
      points: rollUp(all, tier.stepMs),
    }));
    if (fromMs % tier.chunkMs === 0) await writeChunks(trx, tier, chunks);
    else reportDamagedRow({ kind: 'due', name: `${tier.stepMs} ${fromMs}`, problem: 'invalid rollup range' });
    await trx
      .deleteFrom('due')
      .where('step_ms', '=', tier.stepMs)
      .where('from_ms', '=', fromMs)
      .where('series', 'in', series)
      .execute();
    return true;
  });
}

/** Finds the oldest complete chunk that is due and has no pending rollup in the finer tier. */
async function nextDue(
  db: Sql,
  finer: Tier,
  tier: Tier,
  nowMs: number,
): Promise<{ fromMs: number; series: number[] }> {
  const [rows, unready] = [
    await db
      .selectFrom('due')
      .select(['from_ms', 'series'])
      .where('step_ms', '=', tier.stepMs)
      .where('from_ms', '<=', nowMs - tier.chunkMs - GRACE_MS)
      .orderBy('from_ms')
      .orderBy('series')
      .limit(SERIES_PER_BATCH)
      .execute(),
    await db.selectFrom('due').select(['from_ms']).where('step_ms', '=', finer.stepMs).distinct().execute(),
  ];
  const blocked = new Set(unready.map((row) => floorTo(row.from_ms, tier.chunkMs)));
  const fromMs = rows.find((row) => !blocked.has(row.from_ms))?.from_ms;
  const series = rows.filter((row) => row.from_ms === fromMs).map((row) => row.series);
  return { fromMs: fromMs ?? 0, series };
}
