/**
 * Keeps the summaries of whole hours and days, so that a read costs about as much as it shows. They only save time: a
 * period without one is summarized when it is read.
 */

import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import { deflate, inflateSync } from 'node:zlib';
import { type SqlBool, sql } from 'kysely';
import { ENTRY_REACH_MS } from '#core/domain/activity/entries/build.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { stringifyActivitySummary } from '#core/history/activity-summary.ts';
import { memberOfInstanceKind } from '#core/history/facts.ts';
import type { ActivityQuery, Batch, Retention, UsageSummaryQuery } from '#core/history/store.ts';
import { stringifySummary } from '#core/history/usage-summary.ts';
import { findFirstRowMs } from '../lists.ts';
import { oldestSampleMs } from '../samples/sample-chunks.ts';
import { floorTo } from '../samples/tiers.ts';
import { USAGE_CHUNKS_MS } from '../samples/usage-format.ts';
import type { Sql } from '../tables.ts';
import { ACTIVITY, LEVELS, type Level, USAGE, USAGE_LEVELS } from './levels.ts';
import { ACTIVITY_SLICE_MS, summarizeActivity } from './summarize-activity.ts';
import { summarize } from './summarize.ts';

const isOfLevel = ({ kind, stepMs, periodMs }: Level) =>
  sql<SqlBool>`kind = ${kind} and step_ms = ${stepMs} and to_ms - from_ms = ${periodMs}`;

const summariesOf = (db: Sql, cluster: string) =>
  db.selectFrom('summaries').where('cluster', '=', cluster).where('builder', 'is', null);

/** Returns the JSON of a summary that begins at `fromMs`. It can end before `toMs`, and have shorter steps. */
export async function readSummary(db: Sql, query: UsageSummaryQuery): Promise<string> {
  const { cluster, fromMs, stepMs } = query;
  const toMs = Math.min(query.toMs, floorTo(fromMs, DAY_MS) + DAY_MS);
  const stepsMs = USAGE_LEVELS.flatMap((level) => (stepMs % level.stepMs === 0 ? level.stepMs : []));
  const next =
    stepsMs.length === 0
      ? undefined
      : await summariesOf(db, cluster)
          .select(['id', 'from_ms'])
          .where('kind', '=', USAGE)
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

/** Returns the text of a summary whose period contains the first row from `fromMs` on. */
export async function readActivitySummary(db: Sql, query: ActivityQuery): Promise<string> {
  const { cluster, withRoutine } = query;
  const fromMs = await findFirstRowMs(db, query);
  const toMs = Math.min(query.toMs, fromMs + ACTIVITY_SLICE_MS);
  const next = withRoutine
    ? undefined
    : await summariesOf(db, cluster)
        .select(['id', 'from_ms'])
        .where('kind', '=', ACTIVITY)
        .where('to_ms', '>', fromMs)
        .where('to_ms', '<=', toMs + DAY_MS)
        .where('from_ms', '<', toMs)
        .orderBy('from_ms')
        .orderBy('to_ms', 'desc')
        .limit(1)
        .executeTakeFirst();
  const isStored = next !== undefined && next.from_ms <= fromMs;
  const stored = isStored ? await readStored(db, cluster, next.id) : undefined;
  const untilMs = next !== undefined && !isStored ? next.from_ms : toMs;
  return stored ?? stringifyActivitySummary(await summarizeActivity(db, { ...query, fromMs, toMs: untilMs }));
}

/** A damaged summary is deleted, so that it is built again. */
async function readStored(db: Sql, cluster: string, id: number): Promise<string | undefined> {
  const row = await summariesOf(db, cluster).select('data').where('id', '=', id).executeTakeFirst();
  try {
    return row && inflateSync(row.data).toString();
  } catch {
    await db.deleteFrom('summaries').where('id', '=', id).execute();
    return undefined;
  }
}

/** Deletes the summaries that overlap a range in which rows have changed. Without `kind`, it deletes all kinds. */
export async function discardSummaries(
  db: Sql,
  cluster: string,
  { fromMs, toMs = Number.MAX_SAFE_INTEGER }: { fromMs: number; toMs?: number },
  kind?: string,
): Promise<void> {
  if (fromMs === Infinity) return;
  await db
    .deleteFrom('summaries')
    .where('cluster', '=', cluster)
    .where('kind', 'in', kind === undefined ? [USAGE, ACTIVITY] : [kind])
    .where('to_ms', '>', fromMs)
    .where('from_ms', '<=', toMs)
    .execute();
}

const earliest = (times: readonly number[]): number => times.reduce((a, b) => Math.min(a, b), Infinity);

/** A record is valid until the next one, so it can change every later summary. */
export async function discardSummariesAfter(db: Sql, batch: Batch): Promise<void> {
  const { cluster, facts, usage = [], changes, occurrences } = batch;
  const records = facts.filter(({ kind }) => kind === 'volume' || memberOfInstanceKind(kind) !== null);
  const usageMs = earliest([...usage.map(({ atMs }) => atMs), ...records.map(({ fromMs }) => fromMs)]);
  await discardSummaries(db, cluster, { fromMs: usageMs }, USAGE);
  const activityMs = earliest([...changes, ...occurrences].map(({ atMs }) => atMs));
  await discardSummaries(db, cluster, { fromMs: activityMs - ENTRY_REACH_MS }, ACTIVITY);
}

const DROPPED_AT_ONCE = 16;

export async function readSummaryBytes(db: Sql): Promise<number> {
  const bytes = sql<number | string | null>`sum(length(data))`.as('bytes');
  return Number((await db.selectFrom('summaries').select(bytes).executeTakeFirstOrThrow()).bytes ?? 0);
}

/** Makes room for records. Returns false if the summaries take at most `keptBytes`. */
export async function dropOldestSummaries(db: Sql, keptBytes: number): Promise<boolean> {
  if ((await readSummaryBytes(db)) <= keptBytes) return false;
  const oldest = db.selectFrom('summaries').select('id').orderBy('to_ms').limit(DROPPED_AT_ONCE);
  await db.deleteFrom('summaries').where('id', 'in', oldest).execute();
  return true;
}

const readRecorded = (db: Sql) => db.selectFrom('recorded').selectAll().orderBy('cluster').execute();

/** The size limit and the retention of records both move `firstMs`, the start of the history. */
const keptFromMs = (level: Level, firstMs: number, retention: Retention, nowMs: number): number =>
  Math.max(firstMs, nowMs - level.keptMs(retention));

export async function expireSummaries(db: Sql, retention: Retention, nowMs: number): Promise<void> {
  // Other rules have built these.
  await db.deleteFrom('summaries').where('kind', 'not in', [USAGE, ACTIVITY]).execute();
  for (const { cluster, first_ms: firstMs } of await readRecorded(db))
    for (const level of LEVELS)
      await db
        .deleteFrom('summaries')
        .where('cluster', '=', cluster)
        .where(isOfLevel(level))
        .where('from_ms', '<', keptFromMs(level, firstMs, retention, nowMs))
        .execute();
}

type Period = { cluster: string; kind: string; fromMs: number; toMs: number; stepMs: number };

/** Returns the missing summary that ends last, because recent ranges are viewed most. */
async function findMissing(db: Sql, retention: Retention, nowMs: number): Promise<Period | undefined> {
  const usageFromMs = await oldestSampleMs(db, USAGE_CHUNKS_MS);
  let newest: Period | undefined;
  for (const { cluster, first_ms: firstMs, at_ms: lastMs } of await readRecorded(db)) {
    for (const level of LEVELS) {
      const { kind, stepMs, periodMs, delayMs } = level;
      const rows = await summariesOf(db, cluster).select('from_ms').where(isOfLevel(level)).execute();
      const built = new Set(rows.map((row) => row.from_ms));
      let fromMs = floorTo(Math.min(lastMs, nowMs) - delayMs, periodMs) - periodMs;
      while (built.has(fromMs)) fromMs -= periodMs;
      const toMs = fromMs + periodMs;
      const hasData = kind === ACTIVITY || toMs > usageFromMs;
      const isWanted = hasData && fromMs >= keptFromMs(level, firstMs, retention, nowMs);
      if (isWanted && toMs > (newest?.toMs ?? 0)) newest = { cluster, kind, fromMs, toMs, stepMs };
    }
  }
  return newest;
}

/** Builds one missing summary. Returns false if none is missing. */
export async function buildMissingSummary(db: Sql, retention: Retention, nowMs: number): Promise<boolean> {
  const period = await findMissing(db, retention, nowMs);
  if (period === undefined) return false;
  const { cluster, kind, fromMs, toMs, stepMs } = period;
  // Writes continue meanwhile. One that concerns the period deletes this row, and the result is then not stored.
  // Another proxy can be building the same summary, so an existing row keeps its `builder`, and the first result counts.
  const row = { cluster, kind, from_ms: fromMs, to_ms: toMs, step_ms: stepMs };
  const { id, builder } = await db.transaction().execute((trx) =>
    trx
      .insertInto('summaries')
      .values({ ...row, builder: randomUUID(), data: new Uint8Array() })
      .onConflict((on) =>
        on.columns(['cluster', 'kind', 'to_ms', 'from_ms', 'step_ms']).doUpdateSet({ cluster }),
      )
      .returning(['id', 'builder'])
      .executeTakeFirstOrThrow(),
  );
  if (builder === null) return true;
  const text =
    kind === USAGE
      ? stringifySummary(await summarize(db, period))
      : stringifyActivitySummary(await summarizeActivity(db, period));
  const data = await promisify(deflate)(text);
  await db
    .updateTable('summaries')
    .set({ builder: null, data })
    .where('id', '=', id)
    .where('builder', '=', builder)
    .execute();
  return true;
}
