/**
 * Deletes expired samples. The cutoff is aligned to the chunks of the next coarser tier, so a rollup is never
 * rebuilt from partial data.
 */
import type { Retention } from '../store.ts';
import { keptFrom } from './sample-chunks.ts';
import type { Sql } from './tables.ts';
import { MINUTE, QUARTER, RAW, TIERS, type Tier, coarserThan, floorTo } from './tiers.ts';

const CHUNKS = 2000;

/** Returns true if more remain. */
export async function expireSamples(db: Sql, retention: Retention, nowMs: number): Promise<boolean> {
  const lengths: readonly (readonly [Tier, number])[] = [
    [RAW, retention.rawMs],
    [MINUTE, retention.minuteMs],
    [QUARTER, retention.quarterMs],
  ];
  for (const [tier, lengthMs] of lengths) await keepFrom(db, tier, nowMs - lengthMs);
  const kept = await keptFrom(db);
  let more = false;
  for (const tier of TIERS) more = (await deleteBefore(db, tier, kept(tier))) || more;
  return more;
}

/**
 * Advances the tier's retention cutoff toward `atMs`, but not past samples that still need to be rolled up.
 */
export async function keepFrom(db: Sql, tier: Tier, atMs: number): Promise<void> {
  await db.transaction().execute(async (trx) => {
    const fromMs = await limitOf(trx, tier, atMs);
    if (fromMs <= (await keptFrom(trx))(tier)) return;
    await trx
      .insertInto('kept')
      .values({ step_ms: tier.stepMs, from_ms: fromMs })
      .onConflict((on) => on.column('step_ms').doUpdateSet({ from_ms: fromMs }))
      .execute();
  });
}

async function limitOf(db: Sql, tier: Tier, atMs: number): Promise<number> {
  const [coarser] = coarserThan(tier);
  const wanted = floorTo(atMs, (coarser ?? tier).chunkMs);
  if (coarser === undefined) return wanted;
  const due = await db
    .selectFrom('due')
    .select((eb) => eb.fn.min('from_ms').as('from_ms'))
    .where('step_ms', '=', coarser.stepMs)
    .executeTakeFirst();
  return Math.min(wanted, due?.from_ms ?? wanted);
}

async function deleteBefore(db: Sql, { stepMs }: Tier, fromMs: number): Promise<boolean> {
  const old = db
    .selectFrom('samples')
    .select('id')
    .where('step_ms', '=', stepMs)
    .where('from_ms', '<', fromMs)
    .orderBy('from_ms')
    .limit(CHUNKS);
  const { numDeletedRows } = await db.deleteFrom('samples').where('id', 'in', old).executeTakeFirst();
  return numDeletedRows >= CHUNKS;
}

/**
 * Returns the oldest chunk that may be deleted early and the cutoff that would delete it, or undefined if
 * there is none.
 */
export async function oldestChunk(db: Sql): Promise<{ tier: Tier; untilMs: number } | undefined> {
  const found: { tier: Tier; fromMs: number; untilMs: number }[] = [];
  for (const tier of TIERS) {
    const row = await db
      .selectFrom('samples')
      .select((eb) => eb.fn.min('from_ms').as('from_ms'))
      .where('step_ms', '=', tier.stepMs)
      .executeTakeFirst();
    const fromMs = row?.from_ms;
    if (fromMs === undefined || fromMs === null) continue;
    const untilMs = await limitOf(db, tier, fromMs + (coarserThan(tier)[0] ?? tier).chunkMs);
    if (untilMs > fromMs) found.push({ tier, fromMs, untilMs });
  }
  return found.toSorted((a, b) => a.fromMs - b.fromMs)[0];
}
