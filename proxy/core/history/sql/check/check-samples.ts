/** Checks that each rollup matches the finer samples it was built from. */

import { type Point, rollUp } from '../samples/points.ts';
import { readTierCutoffs, readChunks } from '../samples/sample-chunks.ts';
import { TIERS, type Tier, finerThan, floorTo } from '../samples/tiers.ts';
import type { Sql } from '../tables.ts';

type Series = { id: number; cluster: string; member: string; metric: string };

export async function checkSamples(db: Sql): Promise<string[]> {
  const problems: string[] = [];
  const tierStart = await readTierCutoffs(db);
  for (const series of await db.selectFrom('series').selectAll().orderBy('id').execute())
    problems.push(...(await checkSeries(db, series, tierStart)));
  return problems;
}

async function checkSeries(db: Sql, series: Series, tierStart: (tier: Tier) => number): Promise<string[]> {
  const { id, member, metric, cluster } = series;
  const problems: string[] = [];
  const report = (problem: string, atMs: number): void => {
    problems.push(`${cluster}, ${member}, ${metric}, ${new Date(atMs).toISOString()}: ${problem}`);
  };
  const due = await dueOf(db, id);
  const read = new Map<Tier, Point[]>();
  for (const tier of TIERS) {
    const chunks = await readChunks(db, tier, [id], Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
    const points = chunks.flatMap((chunk) => chunk.points);
    read.set(tier, points);
    const finer = finerThan(tier);
    if (finer === undefined) continue;
    const atMs = firstMismatch(tier, points, read.get(finer) ?? [], tierStart(finer), due);
    if (atMs !== undefined)
      report(`the ${tier.stepMs / 1000} s rollup does not match the finer samples`, atMs);
  }
  return problems;
}

/**
 * Returns the time of the first point that differs from the aggregate of its higher-resolution samples. Skips
 * points whose source samples have expired or whose rollup is pending.
 */
function firstMismatch(
  { stepMs, chunkMs }: Tier,
  points: readonly Point[],
  finer: readonly Point[],
  finerStartMs: number,
  due: ReadonlySet<string>,
): number | undefined {
  const isComparable = ({ atMs }: Point): boolean =>
    atMs >= finerStartMs && !due.has(dueKey(stepMs, floorTo(atMs, chunkMs)));
  const expected = rollUp(finer, stepMs).filter(isComparable);
  const actual = points.filter(isComparable);
  const index = expected.findIndex((point, at) => !isSame(point, actual[at]));
  if (index >= 0) return expected[index]?.atMs;
  return actual[expected.length]?.atMs;
}

const isSame = (a: Point, b: Point | undefined): boolean =>
  b !== undefined &&
  a.atMs === b.atMs &&
  a.count === b.count &&
  a.min === b.min &&
  a.sum === b.sum &&
  a.max === b.max;

const dueKey = (stepMs: number, fromMs: number): string => `${stepMs} ${fromMs}`;

async function dueOf(db: Sql, series: number): Promise<Set<string>> {
  const rows = await db
    .selectFrom('due')
    .select(['step_ms', 'from_ms'])
    .where('series', '=', series)
    .execute();
  return new Set(rows.map(({ step_ms, from_ms }) => dueKey(step_ms, from_ms)));
}
