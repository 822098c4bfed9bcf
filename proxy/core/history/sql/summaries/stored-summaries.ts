/**
 * Keeps the usage summaries of whole hours and days, so that a chart reads about as many values as it has steps. They
 * only save time: a period without one is summarized when it is read.
 */

import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { deflate, inflateSync } from 'node:zlib';
import { type SqlBool, sql } from 'kysely';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { memberOfInstanceKind } from '#core/history/facts.ts';
import type { Batch, Retention, UsageSummaryQuery } from '#core/history/store.ts';
import { stringifySummary } from '#core/history/usage-summary.ts';
import { oldestSampleMs } from '../samples/sample-chunks.ts';
import { floorTo } from '../samples/tiers.ts';
import { USAGE_CHUNKS_MS } from '../samples/usage-format.ts';
import type { Sql } from '../tables.ts';
import { summarize } from './summarize.ts';

type Level = { stepMs: number; periodMs: number; keptMs(retention: Retention): number };

const keptUpTo =
  (maxMs: number) =>
  ({ minuteMs }: Retention): number =>
    Math.min(minuteMs, maxMs);

/**
 * For the charts of a month, a week and a day. The shorter periods also fill the ends of a range. None outlasts the
 * stored usage that has its resolution.
 */
export const SUMMARY_LEVELS: readonly Level[] = [
  { stepMs: 2 * HOUR_MS, periodMs: DAY_MS, keptMs: ({ quarterMs }) => quarterMs },
  { stepMs: 30 * MINUTE_MS, periodMs: DAY_MS, keptMs: keptUpTo(30 * DAY_MS) },
  { stepMs: 10 * MINUTE_MS, periodMs: 6 * HOUR_MS, keptMs: keptUpTo(30 * DAY_MS) },
  { stepMs: 10 * MINUTE_MS, periodMs: HOUR_MS, keptMs: keptUpTo(2 * DAY_MS) },
];

/** The final reading of an instance arrives after its minute, so an earlier summary would often be built twice. */
const GRACE_MS = 3 * MINUTE_MS;

const isOfLevel = ({ stepMs, periodMs }: Level) =>
  sql<SqlBool>`step_ms = ${stepMs} and to_ms - from_ms = ${periodMs}`;

const summariesOf = (db: Sql, cluster: string) =>
  db.selectFrom('usage_summaries').where('cluster', '=', cluster).where('builder', 'is', null);

/** Returns the JSON of a summary that begins at `fromMs`. It can end before `toMs`, and have shorter steps. */
export async function readSummary(db: Sql, query: UsageSummaryQuery): Promise<string> {
  const { cluster, fromMs, stepMs } = query;
  const toMs = Math.min(query.toMs, floorTo(fromMs, DAY_MS) + DAY_MS);
  const stepsMs = SUMMARY_LEVELS.flatMap((level) => (stepMs % level.stepMs === 0 ? level.stepMs : []));
  const next =
    stepsMs.length === 0
      ? undefined
      : await summariesOf(db, cluster)
          .select(['id', 'from_ms'])
          .where('step_ms', 'in', stepsMs)
          .where('from_ms', '>=', fromMs)
          .where('to_ms', '>', fromMs)
          .where('to_ms', '<=', toMs)
          .orderBy('from_ms')
          .orderBy('to_ms', 'desc')
          .orderBy('step_ms', 'desc')
          .limit(1)
          .executeTakeFirst();
  const stored = next?.from_ms === fromMs ? await readStored(db, cluster, next.id) : undefined;
  const untilMs = next !== undefined && next.from_ms > fromMs ? next.from_ms : toMs;
  return stored ?? stringifySummary(await summarize(db, { ...query, toMs: untilMs }));
}

/** A damaged summary is deleted, so that it is built again. */
async function readStored(db: Sql, cluster: string, id: number): Promise<string | undefined> {
  const row = await summariesOf(db, cluster).select('data').where('id', '=', id).executeTakeFirst();
  try {
    return row && inflateSync(row.data).toString();
  } catch {
    await db.deleteFrom('usage_summaries').where('id', '=', id).execute();
    return undefined;
  }
}

/** Deletes the summaries that overlap a range in which records or usage have changed. */
export async function discardSummaries(
  db: Sql,
  cluster: string,
  { fromMs, toMs = Number.MAX_SAFE_INTEGER }: { fromMs: number; toMs?: number },
): Promise<void> {
  await db
    .deleteFrom('usage_summaries')
    .where('cluster', '=', cluster)
    .where('to_ms', '>', fromMs)
    .where('from_ms', '<=', toMs)
    .execute();
}

/** A record is valid until the next one, so it can change every later summary. */
export async function discardSummariesAfter(db: Sql, { cluster, facts, usage = [] }: Batch): Promise<void> {
  let fromMs = Infinity;
  for (const { atMs } of usage) fromMs = Math.min(fromMs, atMs);
  for (const fact of facts)
    if (fact.kind === 'volume' || memberOfInstanceKind(fact.kind) !== null)
      fromMs = Math.min(fromMs, fact.fromMs);
  if (fromMs !== Infinity) await discardSummaries(db, cluster, { fromMs });
}

const DROPPED_AT_ONCE = 16;

/** Makes room for records. Returns false if no summary is left. */
export async function dropOldestSummaries(db: Sql): Promise<boolean> {
  const oldest = db.selectFrom('usage_summaries').select('id').orderBy('to_ms').limit(DROPPED_AT_ONCE);
  const deleted = await db.deleteFrom('usage_summaries').where('id', 'in', oldest).returning('id').execute();
  return deleted.length > 0;
}

const readRecorded = (db: Sql) => db.selectFrom('recorded').selectAll().orderBy('cluster').execute();

/** The size limit and the retention of records both move `firstMs`, the start of the history. */
const keptFromMs = (level: Level, firstMs: number, retention: Retention, nowMs: number): number =>
  Math.max(firstMs, nowMs - level.keptMs(retention));

export async function expireSummaries(db: Sql, retention: Retention, nowMs: number): Promise<void> {
  for (const { cluster, first_ms: firstMs } of await readRecorded(db))
    for (const level of SUMMARY_LEVELS)
      await db
        .deleteFrom('usage_summaries')
        .where('cluster', '=', cluster)
        .where(isOfLevel(level))
        .where('from_ms', '<', keptFromMs(level, firstMs, retention, nowMs))
        .execute();
}

type Period = { cluster: string; fromMs: number; toMs: number; stepMs: number };

/** Returns the missing summary that ends last, because recent ranges are viewed most. */
async function findMissing(db: Sql, retention: Retention, nowMs: number): Promise<Period | undefined> {
  const usageFromMs = await oldestSampleMs(db, USAGE_CHUNKS_MS);
  let newest: Period | undefined;
  for (const { cluster, first_ms: firstMs, at_ms: lastMs } of await readRecorded(db)) {
    for (const level of SUMMARY_LEVELS) {
      const { stepMs, periodMs } = level;
      const rows = await summariesOf(db, cluster).select('from_ms').where(isOfLevel(level)).execute();
      const built = new Set(rows.map((row) => row.from_ms));
      let fromMs = floorTo(Math.min(lastMs, nowMs) - GRACE_MS, periodMs) - periodMs;
      while (built.has(fromMs)) fromMs -= periodMs;
      const toMs = fromMs + periodMs;
      const isWanted = toMs > usageFromMs && fromMs >= keptFromMs(level, firstMs, retention, nowMs);
      if (isWanted && toMs > (newest?.toMs ?? 0)) newest = { cluster, fromMs, toMs, stepMs };
    }
  }
  return newest;
}

/** Builds one missing summary. Returns false if none is missing. */
export async function buildMissingSummary(db: Sql, retention: Retention, nowMs: number): Promise<boolean> {
  const period = await findMissing(db, retention, nowMs);
  if (period === undefined) return false;
  const { cluster, fromMs, toMs, stepMs } = period;
  // Writes continue meanwhile. One that concerns the period deletes this row, and the result is then not stored.
  // Another proxy can be building the same summary, so an existing row keeps its `builder`, and the first result counts.
  const row = { cluster, from_ms: fromMs, to_ms: toMs, step_ms: stepMs };
  const { id, builder } = await db.transaction().execute((trx) =>
    trx
      .insertInto('usage_summaries')
      .values({ ...row, builder: randomUUID(), data: new Uint8Array() })
      .onConflict((on) => on.columns(['cluster', 'to_ms', 'from_ms', 'step_ms']).doUpdateSet({ cluster }))
      .returning(['id', 'builder'])
      .executeTakeFirstOrThrow(),
  );
  if (builder === null) return true;
  const data = await promisify(deflate)(stringifySummary(await summarize(db, period)));
  await db
    .updateTable('usage_summaries')
    .set({ builder: null, data })
    .where('id', '=', id)
    .where('builder', '=', builder)
    .execute();
  return true;
}
