import { reportDamagedRow } from '#core/history/upkeep/damaged-rows.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { slices } from '../slices.ts';
import type { Sql } from '../tables.ts';
import { isStorable, pack, unpack, unpackLast } from './packing.ts';
import type { Point } from './points.ts';
import type { Tier } from './tiers.ts';

export type Chunk = { series: number; fromMs: number; points: Point[] };

type Row = { series: number; from_ms: number; data: Uint8Array };

/** Returns the points of a chunk, or the reason why it is damaged. */
export function decodeChunk(data: Uint8Array, fromMs: number, tier: Tier): Result<Point[], string> {
  try {
    const points = unpack(data, fromMs, tier.stepMs);
    return isValidChunk(points, fromMs, tier) ? ok(points) : err('invalid sample values');
  } catch (error) {
    if (error instanceof RangeError) return err(error.message);
    throw error;
  }
}

const isValidPoint = ({ count, min, sum, max }: Point): boolean =>
  count >= 1 &&
  sum >= min * count &&
  sum <= max * count &&
  Number.isSafeInteger(count) &&
  Number.isSafeInteger(sum) &&
  Number.isSafeInteger(max - min);

function isValidChunk(points: readonly Point[], fromMs: number, { stepMs, chunkMs }: Tier): boolean {
  let lastMs = fromMs - stepMs;
  for (const point of points) {
    if (point.atMs <= lastMs || point.atMs >= fromMs + chunkMs || !isValidPoint(point)) return false;
    lastMs = point.atMs;
  }
  return fromMs % chunkMs === 0;
}

/** Reports a damaged chunk and returns no points for it. */
function pointsOf({ series, from_ms, data }: Row, tier: Tier): Point[] {
  const points = decodeChunk(data, from_ms, tier);
  if (points.ok) return points.value;
  reportDamagedRow({ kind: 'samples', name: `${series} ${tier.stepMs} ${from_ms}`, problem: points.error });
  return [];
}

/** Decodes the whole chunk only if the fast path finds damage. */
function lastPointOf(row: Row, tier: Tier, untilMs: number): Point | undefined {
  try {
    const point = unpackLast(row.data, row.from_ms, tier.stepMs, untilMs);
    if (point === undefined || isValidPoint(point)) return point;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return pointsOf(row, tier).findLast(({ atMs }) => atMs <= untilMs);
}

/**
 * Returns the chunks that start within the range, in time order for each series. A damaged chunk has no
 * points, so the next write replaces it.
 */
export async function readChunks(
  db: Sql,
  tier: Tier,
  series: readonly number[],
  fromMs: number,
  toMs: number,
): Promise<Chunk[]> {
  const rows = await readRows(db, tier, series, fromMs, toMs);
  return rows.map((row) => ({
    series: row.series,
    fromMs: row.from_ms,
    points: pointsOf(row, tier),
  }));
}

/** For each series, returns the last point at or before `untilMs` in the chunk that starts at `fromMs`. */
export async function readLastPoints(
  db: Sql,
  tier: Tier,
  series: readonly number[],
  fromMs: number,
  untilMs: number,
): Promise<{ series: number; point: Point }[]> {
  const rows = await readRows(db, tier, series, fromMs, fromMs + 1);
  return rows.flatMap((row) => {
    const point = lastPointOf(row, tier, untilMs);
    return point === undefined ? [] : [{ series: row.series, point }];
  });
}

async function readRows(
  db: Sql,
  { stepMs }: Tier,
  series: readonly number[],
  fromMs: number,
  toMs: number,
): Promise<Row[]> {
  const all: Row[] = [];
  for (const ids of slices(series)) {
    const rows = await db
      .selectFrom('samples')
      .select(['series', 'from_ms', 'data'])
      .where('step_ms', '=', stepMs)
      .where('series', 'in', ids)
      .where('from_ms', '>=', fromMs)
      .where('from_ms', '<', toMs)
      .orderBy('series')
      .orderBy('from_ms')
      .execute();
    for (const row of rows) all.push(row);
  }
  return all;
}

const isStorablePoint = (point: Point): boolean =>
  isValidPoint(point) && [point.min * point.count, point.min, point.sum, point.max].every(isStorable);

/** Omits a point that cannot be stored, because it would fail every retry of the write, or damage its chunk. */
export async function writeChunks(db: Sql, { stepMs }: Tier, chunks: readonly Chunk[]): Promise<void> {
  const rows = chunks.flatMap(({ series, fromMs, points }) => {
    const data = pack(points.filter(isStorablePoint), fromMs, stepMs);
    return data.length === 0 ? [] : { series, step_ms: stepMs, from_ms: fromMs, data };
  });
  for (const values of slices(rows))
    await db
      .insertInto('samples')
      .values(values)
      .onConflict((on) =>
        on.columns(['series', 'step_ms', 'from_ms']).doUpdateSet((eb) => ({ data: eb.ref('excluded.data') })),
      )
      .execute();
}

/** Schedules these sample chunks to be rebuilt from the next higher resolution. */
export async function markDue(
  db: Sql,
  { stepMs }: Tier,
  chunks: readonly { series: number; fromMs: number }[],
): Promise<void> {
  const rows = chunks.map(({ series, fromMs }) => ({ step_ms: stepMs, from_ms: fromMs, series }));
  for (const values of slices(rows))
    await db
      .insertInto('due')
      .values(values)
      .onConflict((on) => on.doNothing())
      .execute();
}

/**
 * Returns a function that gives each tier's retention cutoff. A tier has all samples from its cutoff onward.
 */
export async function readTierCutoffs(db: Sql): Promise<(tier: Tier) => number> {
  const rows = await db.selectFrom('kept').selectAll().execute();
  return ({ stepMs }) => rows.find(({ step_ms }) => step_ms === stepMs)?.from_ms ?? Number.MIN_SAFE_INTEGER;
}

/** Returns when the oldest row with one of these values of `step_ms` begins, or Infinity. */
export async function oldestSampleMs(db: Sql, stepsMs: readonly number[]): Promise<number> {
  let oldestMs = Infinity;
  for (const stepMs of stepsMs) {
    const oldest = await db
      .selectFrom('samples')
      .select('from_ms')
      .where('step_ms', '=', stepMs)
      .orderBy('from_ms')
      .limit(1)
      .executeTakeFirst();
    oldestMs = Math.min(oldestMs, oldest?.from_ms ?? Infinity);
  }
  return oldestMs;
}
